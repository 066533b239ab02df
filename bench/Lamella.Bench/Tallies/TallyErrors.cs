namespace Lamella.Bench;

/// <summary>By how much the figures of a binary tally differ from the exact ones: 95th percentiles over draws of the noise.</summary>
/// <param name="Roc">The largest error of a rate on the ROC curve.</param>
/// <param name="Calibration">The largest error of the share of positive patients in a fifth of the bins.</param>
internal sealed record TallyErrors(double Auc, double Roc, double Calibration, double Sensitivity)
{
    public static TallyErrors Measure(IReadOnlyList<PredictionRow> rows, int draws)
    {
        static ScoredPatients Join(IEnumerable<PredictionRow> some) =>
            new([.. some.Select(r => r.Outcome)], [.. some.Select(r => r.Scores[0])]);
        var hospitals = rows.GroupBy(row => row.Site).Select(own => Describe(Join(own))).ToList();
        var (all, auc) = (Join(rows), PairMetric.Compute(rows)!.Value);
        var errors = Enumerable.Range(1, draws).Select(draw => Compare(TallyTrial.Run(TallyTrial.Binary, hospitals, draw), all, auc))
            .ToList();
        double GetPercentile(Func<TallyErrors, double> error) => errors.Select(error).Order().ElementAt((int)(0.95 * draws));
        return new(GetPercentile(e => e.Auc), GetPercentile(e => e.Roc), GetPercentile(e => e.Calibration),
            GetPercentile(e => e.Sensitivity));
    }

    private static TallyErrors Compare(TalliedFigures figures, ScoredPatients all, double auc)
    {
        var (bins, totals) = (figures.Plan.Bins, figures.Totals);
        var (table, places, calls) = (bins.ReadTable(totals, totals, 0), bins.Place(all, totals, 0).ToList(), totals[ConfusionCounts.Name]);
        double GetRate(bool isEvent, int from) => places.Where(p => p.IsEvent == isEvent).Average(p => p.Score >= from ? 1.0 : 0);
        var roc = new TalliedCurves(figures).Points.GetRoc(0).Select((point, i) =>
            Math.Max(Math.Abs(point.X - GetRate(false, table.Bins - i)), Math.Abs(point.Y - GetRate(true, table.Bins - i))));
        var calibration = Enumerable.Range(0, table.Bins).Chunk(table.Bins / 5).Select(fifth =>
            Math.Abs((fifth.Sum(bin => table[0, true, bin]) / fifth.Sum(bin => table[0, true, bin] + table[0, false, bin]))
                - places.Where(p => fifth.Contains((int)p.Score)).Select(p => p.IsEvent ? 1.0 : 0).DefaultIfEmpty().Average()));
        var sensitivity = all.Scores.Where((_, i) => all.Outcome[i] == 1).Average(score => score >= 0.5 ? 1.0 : 0);
        return new(Math.Abs(figures.Overall!.Value - auc), roc.Max(), calibration.Max(),
            Math.Abs((calls[3] / (calls[2] + calls[3])) - sensitivity));
    }

    /// <summary>The curves take the sizes of the classes from the patients' table, so it needs their outcomes.</summary>
    private static TalliedPatients Describe(ScoredPatients patients) =>
        new(patients) { Rows = [.. patients.Outcome.Select(outcome => new double[] { outcome })] };
}
