namespace Lamella.Evidence;

/// <summary>Shows the first table of a study from sums with noise, with a column for each group of patients.</summary>
internal sealed class SummedPatientTable(ReportView view)
{
    private readonly List<GroupFindings> heldOut = [.. view.Findings.Groups.Skip(1).Where(group => !group.Characteristics.IsEmpty)];

    public string[] Heads
    {
        get
        {
            if (heldOut.Count == 0)
                return ["", "All hospitals"];
            var groups = heldOut.Select(group => GroupWords.Of(group.Group)).Prepend(GroupWords.Development);
            return ["", .. groups.Select(words => ReportFormat.Capital(words.Name))];
        }
    }

    public string Caption
    {
        get
        {
            var protocol = view.Protocol;
            var whose = heldOut.Count == 0 && !protocol.IsEvaluation ? " of the training hospitals" : "";
            var cell = Math.Max(1, protocol.Reporting.MinimumCell);
            return $"{protocol.Texts.Findings.CaptionPatients(whose)} Withheld: a group has fewer than {cell} patients, or the others "
                + "would reveal one. patients.csv has the same table.";
        }
    }

    public IEnumerable<string[]> ListRows()
    {
        List<ImmutableArray<TableRowSummary>> columns = [view.Model.SummedPatients, .. heldOut.Select(group => group.Characteristics)];
        foreach (var label in MergeLabels(columns))
        {
            var cells = columns.ConvertAll(column => column.FirstOrDefault(row => row.Label == label));
            var head = cells.Exists(cell => cell?.Mean is not null) ? $"{label}, mean (SD)" : label;
            yield return [head, .. cells.Select(Show)];
        }
    }

    /// <summary>Only a group with missing values has a row for them, which keeps its place after the variable.</summary>
    private static List<string> MergeLabels(List<ImmutableArray<TableRowSummary>> columns)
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
