namespace Lamella.Evidence;

/// <summary>Writes the figures of a study as CSV tables, for spreadsheets and scripts.</summary>
internal static class StudyTables
{
    /// <summary>The file with the totals of a tally.</summary>
    public const string TotalsName = "totals.csv";

    public const string SummaryName = "summary.csv", CurvesName = "curves.csv";

    /// <summary>Writes every metric of every arm, averaged over seeds. Only the first metric has intervals of means.</summary>
    public static void WriteSummary(string folder, ReportModel model) => Write(
        Path.Combine(folder, SummaryName),
        ["arm", "strategy", "scope", "metric", "mean", "sd", "low", "high", "seeds", "patients", "withheld", "level"],
        model.Figures.Arms.SelectMany(arm => ListSummaryRows(model, arm)));

    /// <summary>Writes the learning curves.</summary>
    public static void WriteCurves(string folder, ReportModel model) => Write(
        Path.Combine(folder, CurvesName), ["arm", "strategy", "seed", "round", "loss", "validationLoss"],
        model.Course.Curves.Select(p => (object?[])[p.Arm, p.Strategy, p.Seed, p.Round, p.Loss, p.ValidationLoss]));

    /// <summary>Writes a table; null becomes an empty cell.</summary>
    public static void Write(string path, IEnumerable<string> head, IEnumerable<object?[]> rows) => DurableFile.Replace(path, stream =>
    {
        using var writer = new StreamWriter(stream, new UTF8Encoding(false), leaveOpen: true) { NewLine = "\n" };
        foreach (var row in rows.Prepend([.. head]))
            writer.WriteLine(string.Join(',', row.Select(cell => CsvCell.Write($"{cell}"))));
    });

    /// <summary>Writes the totals that have any sum. They are about all hospitals together, so their first column is empty.</summary>
    public static void WriteTotals(string folder, ReportModel model) => Write(
        Path.Combine(folder, TotalsName),
        ["site", "tally", "cell", "total"],
        from total in model.Tally!.Totals
        where total.Cells.Any(cell => cell != 0)
        from cell in total.Cells.Index()
        select (object?[])[null, total.Name, cell.Index, cell.Item]);

    private static IEnumerable<object?[]> ListSummaryRows(ReportModel model, ArmFigure arm)
    {
        var runs = model.Results.Runs.Where(run => run.ArmId == arm.Arm);
        var scope = RowNames.Of(arm.Scope);
        var measured = runs.SelectMany(run => run.Metrics).Where(value => value.Scope == scope).ToLookup(value => value.Name);
        foreach (var metric in MetricSet.For(model.Protocol.Task).Metrics.Select(metric => metric.Name))
        {
            if (metric == model.Figures.Metric)
            {
                yield return BuildSummaryRow(metric, arm);
                continue;
            }

            var values = measured[metric].ToList();
            if (values.Count == 0)
                continue;

            // Only the figure of a single run has an interval.
            var only = values.Count == 1 ? values[0] : null;
            var overRuns = arm.OverSeeds(Spread.Of(values.Select(value => value.Value)));
            yield return BuildSummaryRow(metric, overRuns with { Low = only?.Low, High = only?.High, Level = null });
        }
    }

    private static object?[] BuildSummaryRow(string metric, ArmFigure arm)
    {
        double? level = arm.Low is null ? null : arm.Level ?? ReportFormat.UsualLevel;
        object?[] figure = [arm.Value, arm.SeedDeviation, arm.Low, arm.High];
        return [arm.ArmName, arm.Strategy, RowNames.Of(arm.Scope), metric, .. figure, arm.Seeds, arm.Patients, arm.Withheld, level];
    }
}
