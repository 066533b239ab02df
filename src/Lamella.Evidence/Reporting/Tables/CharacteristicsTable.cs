namespace Lamella.Evidence;

/// <summary>Shows the first table of a paper from the totals, with a column for each group of patients.</summary>
internal sealed class CharacteristicsTable(ReportView view)
{
    public const string FileName = "patients.csv";

    /// <summary>The head of a file with one column, which is the same in every study, for scripts.</summary>
    private const string OnlyHead = "All hospitals";

    private readonly List<GroupFindings> heldOut = [.. view.Findings.Groups.Skip(1).Where(group => !group.Characteristics.IsEmpty)];
    private readonly ImmutableArray<OutcomeColumn> byOutcome = view.Findings.Groups[0].CharacteristicsByOutcome ?? [];

    /// <summary>Gets the exact rows of each column; null for a group whose totals have noise.</summary>
    private IEnumerable<ImmutableArray<CharacteristicRow>?> Counted =>
    [
        .. heldOut.Prepend(view.Findings.Groups[0]).Select(group => group.CountedCharacteristics),
        .. byOutcome.Select(column => column.Rows),
    ];

    private bool HidesCounts => view.Findings.Clearance is { HidesCounts: true };

    /// <summary>Gets whether the totals describe the patients. Those of a private study do not.</summary>
    public bool Exists => !view.Findings.Groups[0].Characteristics.IsEmpty;

    public XElement Build() => Exists
        ? Table(GetCaption(), ListHeads(view.IsOneCohort ? "All patients" : OnlyHead), [.. ListRows()])
        : El("p", "This report has no table of patients\u2019 characteristics and missing values, because these stay at the hospitals.");

    public void Write(string folder)
    {
        if (Exists)
            StudyTables.Write(Path.Combine(folder, FileName), ListHeads(OnlyHead), ListRows());
        else
            File.Delete(Path.Combine(folder, FileName));
    }

    private string GetCaption()
    {
        var whose = heldOut.Count == 0 && view.Setting is { IsJoint: true, IsTest: false } ? " of the training hospitals" : "";
        var cell = Math.Max(1, view.Protocol.Reporting.MinimumCell);
        if (Counted.Any(rows => rows is not null))
            return DescribeCounted(whose, cell);
        return $"Patients{whose}, from one masked sum. The figures are approximate: each sum carries noise. Withheld: a group has "
            + $"fewer than {cell} patients, or the others would reveal one. patients.csv has the same table.";
    }

    private IEnumerable<string[]> ListRows()
    {
        var columns = heldOut.Prepend(view.Findings.Groups[0]).Select(group => group.Characteristics).ToList();
        columns.AddRange(byOutcome.Select(column => column.Rows.Select(row => row.Summary).ToImmutableArray()));
        foreach (var label in MergeLabels(columns))
        {
            var cells = columns.ConvertAll(column => column.FirstOrDefault(row => row.Label == label));
            // A retraining keeps the rows of a number that it withholds.
            var isWithheldNumber = HidesCounts && view.Protocol.Dictionary.Any(v => v.Name == label);
            var head = isWithheldNumber || cells.Exists(cell => cell?.Mean is not null) ? $"{label}, mean (SD)" : label;
            yield return [head, .. cells.Zip(Counted, (cell, rows) => rows is null ? Show(cell) : ShowExact(Find(rows, label)))];

            var quartiles = Counted.Select(rows => Find(rows, label)?.Quartiles).ToList();
            if (isWithheldNumber || quartiles.Exists(known => known is not null))
                yield return [$"{label}, median (quartiles)", .. quartiles.Select(ShowQuartiles)];
        }
    }

    private string[] ListHeads(string ofOnlyGroup)
    {
        if (heldOut.Count == 0)
            return ["", ofOnlyGroup, .. byOutcome.Select(column => column.Outcome)];

        var groups = heldOut.Select(group => GroupWords.Of(group)).Prepend(GroupWords.Development);
        var outcomes = byOutcome.Select(column => $"Training, {column.Outcome}");
        return ["", .. groups.Select(words => ReportFormat.Capital(words.Name)), .. outcomes];
    }

    private static CharacteristicRow? Find(ImmutableArray<CharacteristicRow>? rows, string label) =>
        rows?.FirstOrDefault(row => row.Summary.Label == label);

    private static string ShowQuartiles(ImmutableArray<double>? quartiles) =>
        quartiles is [var lower, var median, var upper] ? $"{median} ({lower} to {upper})" : ReportFormat.Dash;

    public static string ShowExact(CharacteristicRow? row) => row switch
    {
        null or { Patients.Value: 0 } => "0",
        { Patients: null } => Show(row.Summary),
        { Patients.Value: null } => $"{row.Patients}",
        _ => $"{row.Patients} ({Show(row.Summary)})",
    };

    private string DescribeCounted(string whose, int smallestCell)
    {
        var rows = Counted.SelectMany(column => column ?? []).ToList();
        var caption = $"Patients{whose}, as counts with percentages.";
        if (!view.IsLocal && rows.Exists(row => row.Quartiles is not null))
            caption += " Medians and quartiles are interpolated in narrow ranges.";
        if (rows.Exists(row => row.Patients is { Value: null }))
            caption += $" A range hides a count below {smallestCell}, or one that would give it away.";
        if (HidesCounts)
            caption += $" {PublicGroup.Reason}";
        if (Counted.Any(column => column is null))
            caption += " A column without counts carries noise.";

        // The file of a local study is the public one.
        return view.HasPublicTwin ? caption : $"{caption} patients.csv has the same table.";
    }

    /// <summary>Only a group with missing values has a row for them, which keeps its place after the variable.</summary>
    public static List<string> MergeLabels(List<ImmutableArray<TableRowSummary>> columns)
    {
        var labels = new List<string>();
        foreach (var column in columns)
        {
            var next = 0;
            foreach (var row in column)
            {
                if (!labels.Contains(row.Label))
                    labels.Insert(next, row.Label);
                next = labels.IndexOf(row.Label) + 1;
            }
        }

        return labels;
    }

    private static string Show(TableRowSummary? row) => row switch
    {
        null => "none or a few",
        { Mean: { } mean } => $"{mean} ({row.Deviation})",
        { Percent: null } => "withheld",
        { Percent: 0 } => "under 1 %",
        _ => $"{row.Percent} %",
    };
}
