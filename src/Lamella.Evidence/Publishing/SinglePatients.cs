namespace Lamella.Evidence;

/// <summary>Shows a researcher what describes single patients in the report of her own study, which withholds nothing.</summary>
internal static class SinglePatients
{
    public const string Mark = "\u2020";

    /// <summary>The smallest cell of a draft, which journals and registries commonly ask for.</summary>
    public const int MinPatients = 5;

    public static bool IsFew(double? patients) => ShownCount.IsSmall(patients ?? 0, MinPatients);

    /// <summary>Lists a sentence for each such part.</summary>
    public static IEnumerable<string> List(ReportView view)
    {
        var parts = view.Findings.Groups.SelectMany(ListCounts).Concat(ListSubgroups(view.Findings)).Distinct().ToList();
        if (view.Findings.ByHospital.Notes.Any(note => note.CountsFew(MinPatients)))
            parts.Add("the notes on the data");
        if (parts.Count > 0)
            yield return $"These parts count fewer than {MinPatients} patients: {string.Join("; ", parts)}.";
        yield return view.Protocol.Task switch
        {
            SurvivalTask => "A step of a survival curve, like its row in survival.csv, can give one patient\u2019s time and outcome.",
            RegressionTask => "Each point in the plot of predicted against measured values, like those in findings.json, is one patient.",
            _ => "A step of a ROC curve can give one patient\u2019s outcome.",
        };
    }

    private static IEnumerable<string> ListCounts(GroupFindings group)
    {
        foreach (var row in (group.CountedCharacteristics ?? []).Where(row => IsFew(row.Patients?.Value)))
            yield return $"the row {ReportFormat.Quote(row.Summary.Label)} in the table of patients";
        foreach (var column in (group.CharacteristicsByOutcome ?? []).Where(DescribesFew))
            yield return $"the column {ReportFormat.Quote(column.Outcome)} in the table of patients";
        if (group.Flow is { } flow && flow.Excluded.Select(reason => reason.Patients).Concat(flow.Slides?.Values ?? []).Any(IsFew))
            yield return "the flow of patients";

        var tables = group.Curves.Rates.Select(rates => rates.Counts).OfType<Calls>();
        var cells = tables.SelectMany(one => new[] { one.TruePositives, one.FalsePositives, one.FalseNegatives, one.TrueNegatives });
        if (cells.Any(count => IsFew(count)) || group.Curves.Confusion.SelectMany(row => row).Any(count => IsFew(count)))
            yield return "the tables of predicted against true outcomes";
    }

    /// <summary>The mean and the quartiles of a number describe those who are not counted as missing.</summary>
    private static bool DescribesFew(OutcomeColumn column) =>
        column.Rows.Select(row => row.Patients?.Value).Any(count => IsFew(count) || IsFew(column.Patients - count));

    private static IEnumerable<string> ListSubgroups(ReportFindings findings)
    {
        foreach (var level in findings.Effects.SelectMany(effects => effects.Subgroups))
        {
            if (level.Score.Size is { Patients: > 0, Events: { } events } size && Math.Min(events, size.Patients - events) < MinPatients)
                yield return $"the outcomes of the subgroup {ReportFormat.Quote($"{level.Variable}: {level.Label}")}";
        }
    }
}
