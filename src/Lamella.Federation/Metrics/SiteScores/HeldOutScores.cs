namespace Lamella.Federation;

/// <summary>
/// Limits what a hospital signs about patients who only test to the task's first metric, with noise (<see cref="HiddenOutcomes"/>). In
/// four decimals, the exact metrics of a few models would have more digits than the outcomes themselves.
/// </summary>
internal static class HeldOutScores
{
    /// <summary>Gets what a small hospital signs in place of its figure.</summary>
    public static string TooFew { get; } = $"fewer than {HiddenOutcomes.MinForOwnFigures} patients, who only test";

    /// <summary>Gets the standard deviation of the noise on the metric. The mean over the seeds must still have it.</summary>
    public static double GetNoise(StudyProtocol model, HospitalPart part) =>
        HiddenOutcomes.Of(model.Task).Figure * Math.Sqrt(model.Seeds.Length) / part.Weight;

    /// <inheritdoc cref="GetNoise"/>
    public static double GetVarianceNoise(StudyProtocol model, HospitalPart part) =>
        HiddenOutcomes.Of(model.Task).Squares * Math.Sqrt(model.Seeds.Length) / (part.Weight * part.Weight);

    /// <param name="draws">The hospital's secret draws for this model.</param>
    public static ScopeScores Limit(StudyProtocol model, ScopeScores exact, ScoredPatients patients, DrawSource draws)
    {
        var hidden = exact.Metrics.Select(metric => new ScoredMetric(metric.Name, null, null, null)).ToImmutableArray();
        if (exact.Withheld is null && patients.Count < HiddenOutcomes.MinForOwnFigures)
            return exact with { Withheld = TooFew, Metrics = hidden };
        return exact with { Metrics = hidden.SetItem(0, AddNoise(model, exact.Metrics[0], patients, draws) ?? hidden[0]) };
    }

    private static ScoredMetric? AddNoise(StudyProtocol model, ScoredMetric exact, ScoredPatients patients, DrawSource draws)
    {
        if (exact.Value is not { } value || PatientMetric.Measure(model.Task, patients) is not { } measured)
            return null;
        var part = model.Plan.Methods[0].Tally!.Stratified.GetPart(patients);
        if (part.Weight <= 0)
            return null;

        // The same figure gets the same noise, so that asking again averages nothing away.
        var random = draws.Open(0, $"{Purposes.TallyNoise}:{BitConverter.DoubleToInt64Bits(value)}");
        var noise = GetNoise(model, part);
        var noisy = Math.Min(1, value + (noise * random.NextGaussian()));
        if (model.Task is not RegressionTask)
        {
            var share = Math.Max(0, noisy);
            var limits = AucInterval.OfNoisy(share, noise, measured.ClassSizes);
            return new ScoredMetric(exact.Name, share, limits.Low, limits.High);
        }

        // The variance of R2 is an equation too.
        var varianceNoise = GetVarianceNoise(model, part);
        var variance = Math.Max(varianceNoise, measured.SamplingVariance + (varianceNoise * random.NextGaussian()));
        var interval = new Estimate(noisy, variance, noise * noise).GetMetricInterval();
        return new ScoredMetric(exact.Name, noisy, interval.Low, interval.High);
    }
}
