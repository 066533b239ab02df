namespace Lamella.Evidence;

/// <summary>Writes the figures of a study as CSV tables, for spreadsheets and scripts.</summary>
internal static class StudyTables
{
    /// <summary>The file with the totals of a tally.</summary>
    public const string TotalsName = "totals.csv";

    public const string SummaryName = "summary.csv", ComparisonsName = "comparisons.csv", CurvesName = "curves.csv";

    /// <summary>Writes every metric of every arm, averaged over seeds. Only the first metric has intervals of means.</summary>
    public static void WriteSummary(string folder, ReportModel model) => Write(
        Path.Combine(folder, SummaryName),
        ["arm", "strategy", "scope", "metric", "mean", "sd", "low", "high", "seeds", "patients", "withheld", "level"],
        from arm in model.Comparisons.Summaries
        let runs = model.Results.Runs.Where(r => r.Arm == arm.Arm && r.Strategy == arm.Strategy).ToList()
        from metric in MetricSet.For(model.Protocol.Task).Metrics.Select(m => m.Name)
        let values = runs.SelectMany(r => r.Metrics).Where(m => m.Scope == arm.Scope && m.Name == metric).ToList()
        let spread = Spread.Of(values.Select(v => v.Value))
        let isFirst = metric == model.Comparisons.Metric
        where isFirst || values.Count > 0
        let only = values.Count == 1 ? values[0] : null
        let level = (isFirst ? arm.Level : null) ?? ReportFormat.UsualLevel
        let low = isFirst ? arm.Low : only?.Low
        select (object?[])[
            arm.Arm, arm.Strategy, arm.Scope, metric, isFirst ? arm.Mean : spread.Mean, isFirst ? arm.Sd : spread.Deviation,
            low, isFirst ? arm.High : only?.High, isFirst ? arm.Seeds : spread.Count, arm.N, arm.Withheld, low is null ? null : level]);

    /// <summary>Writes the differences between federated and other arms, with the verdicts.</summary>
    public static void WriteComparisons(string folder, StudyComparisons comparisons) => Write(
        Path.Combine(folder, ComparisonsName),
        ["strategy", "against", "arm", "scope", "metric", "mean", "sd", "low", "high", "level", "verdict", "detectable", "unfinished",
            "atChance", "seeds", "patients"],
        comparisons.Comparisons.Select(c => (object?[])[
            c.Strategy, c.Against, c.Arm, c.Scope ?? ScopeNames.Pooled, comparisons.Metric, c.Mean, c.Sd, c.Low, c.High,
            c.Low is null ? null : c.Level ?? 0.95,
            c.Verdict is { } verdict ? JsonNamingPolicy.KebabCaseLower.ConvertName($"{verdict}") : null,
            c.Detectable, c.IsUnfinished is true ? "true" : null, c.IsAtChance is true ? "true" : null,
            c.PerSeed.Count(s => s.Difference is not null), c.N]));

    /// <summary>Writes the learning curves.</summary>
    public static void WriteCurves(string folder, ReportModel model) => Write(
        Path.Combine(folder, CurvesName), ["arm", "strategy", "seed", "round", "loss", "validationLoss"],
        model.Curves.Select(p => (object?[])[p.Arm, p.Strategy, p.Seed, p.Round, p.Loss, p.ValidationLoss]));

    /// <summary>Writes a table; null becomes an empty cell.</summary>
    public static void Write(string path, IEnumerable<string> head, IEnumerable<object?[]> rows) => DurableFile.Replace(path, stream =>
    {
        using var writer = new StreamWriter(stream, new UTF8Encoding(false), leaveOpen: true) { NewLine = "\n" };
        foreach (var row in rows.Prepend([.. head]))
            writer.WriteLine(string.Join(',', row.Select(cell => CsvCell.Write($"{cell}"))));
    });

    /// <summary>Writes the totals of the tally, if the study has one. Those that a hospital signed alone have its id.</summary>
    public static void WriteTotals(string folder, ReportModel model)
    {
        if (model.Tally is not { } tally)
            return;
        Write(Path.Combine(folder, TotalsName), ["site", "tally", "cell", "total"],
            from part in tally.Hospitals.Concat(tally.External).Select(h => (Site: h.Site.Value, h.Totals))
                .Prepend((Site: "", Totals: model.Protocol.Plan.Methods[0].Tally!.SelectSent(tally.Totals)))
            from total in part.Totals
            from cell in total.Cells.Index()
            select (string[])[part.Site, total.Name, $"{cell.Index}", $"{cell.Item}"]);
    }
}
