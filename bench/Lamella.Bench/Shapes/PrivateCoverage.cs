namespace Lamella.Bench;

/// <summary>
/// The interval of a private figure, and its true value. That is the mean figure of the same predictions over new draws of the outcomes.
/// </summary>
internal sealed record PrivateCoverage(StudyShape Shape, double Low, double High, double Truth)
{
    private const int Redraws = 30;
    private const double MaxMissedPercent = 8;

    /// <summary>Fewer intervals cannot show a coverage.</summary>
    private const int MinJudged = 100;

    public bool IsCovered => Low <= Truth && Truth <= High;

    public static IEnumerable<PrivateCoverage> Read(StudyTrail trail)
    {
        if (!trail.Shape.Has(Trait.Privacy) || trail.ReadResults() is not { } results || results.ReadFindings() is not { } findings)
            yield break;
        foreach (var figure in findings.ListFigures().Where(figure => StatedFigure.Groups.Contains(figure.Scope)))
        {
            if (FindTruth(trail, results, results.SelectPatients(figure)) is { } truth)
                yield return new(trail.Shape, figure.Low!.Value, figure.High!.Value, truth);
        }
    }

    public static IEnumerable<BenchmarkRow> Summarise(List<PrivateCoverage> all)
    {
        if (all.Count == 0)
            yield break;
        var missed = 100.0 * all.Count(interval => !interval.IsCovered) / all.Count;
        var limit = all.Count < MinJudged ? 100 : MaxMissedPercent;
        yield return BenchmarkRow.AtMost("shapes/private intervals/missed", missed, $"% of {all.Count}", limit);
        foreach (var ofMetric in all.GroupBy(interval => interval.Shape.Has(Trait.Number) ? "R2" : "AUC or C-index"))
        {
            var widths = ofMetric.Select(interval => interval.High - interval.Low).Order().ToList();
            yield return BenchmarkRow.Plain($"shapes/private intervals/median width of {ofMetric.Key}", widths[widths.Count / 2],
                $"of {widths.Count}");
        }
    }

    private static double? FindTruth(StudyTrail trail, ResultFolder results, List<TestedPatient> rows)
    {
        var known = trail.Patients.ToDictionary(patient => patient.Id);

        // A class has the number that the predictions give to a patient who has it.
        var classes = rows.DistinctBy(row => known[row.Id].Cells["outcome"])
            .ToDictionary(row => known[row.Id].Cells["outcome"], row => row.Outcome);
        var random = new RandomStream(trail.Shape.Seed, "truth", Purposes.Synthetic, 0);
        var figures = Enumerable.Range(0, Redraws).Select(_ => results.Measure(rows.ConvertAll(Redraw), isWithinHospitals: false));
        return figures.Average();

        TestedPatient Redraw(TestedPatient row)
        {
            var truth = known[row.Id].Truth!;
            if (trail.Shape.Has(Trait.Survival))
            {
                var (months, hasEvent) = truth.GetSurvival(random.NextDouble(), random.NextDouble());
                return row with { Outcome = hasEvent ? 1 : 0, Time = months };
            }

            var latent = truth.GetLatent(random.NextDouble());
            if (trail.Shape.Has(Trait.Number))
                return row with { Outcome = TrueOutcome.ToNumber(latent) };
            if (trail.Shape.Has(Trait.Binary))
                return row with { Outcome = latent < truth.HighCut ? 0 : 1 };
            return row with { Outcome = classes.GetValueOrDefault(truth.NameClass(latent), -1) };
        }
    }
}
