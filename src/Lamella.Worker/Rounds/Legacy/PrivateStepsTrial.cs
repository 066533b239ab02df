namespace Lamella.Worker;

/// <summary>
/// Trains a regression by the steps of a study with differential privacy, with and without the noise. Each fifth of the training patients
/// is scored by a fit on the others.
/// </summary>
internal static class PrivateStepsTrial
{
    /// <summary>How often the noise is drawn for each fit.</summary>
    private const int Draws = 3;

    public static NoiseForecast Forecast(AuditedRegression regression, NoiseForecast unknown)
    {
        var metric = MetricSet.For(regression.Model.Task).Primary;
        var parts = regression.Assign(AuditedRegression.Parts, 0);
        try
        {
            var values = Enumerable.Range(0, AuditedRegression.Parts).Select(part => TryPart(regression, parts, part, metric)).ToList();
            var means = Enumerable.Range(0, 1 + Draws).Select(draw => values.Average(part => part[draw])).OfType<double>().ToList();
            return means.Count <= Draws ? unknown : unknown with { WithoutNoise = means[0], WithNoise = [.. means.Skip(1)] };
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.TrainingDiverged)
        {
            return unknown;
        }
    }

    /// <summary>Gets the metric on one part: first without noise, then for each draw.</summary>
    private static double?[] TryPart(AuditedRegression regression, int[][] parts, int heldOut, Metric metric)
    {
        var method = (PrivateGradient)regression.Method;
        var task = regression.Model.Task;
        var sites = regression.Model.MainSites.Length;
        List<Example> tested = [.. regression.Select(parts, part => part == heldOut).SelectMany(h => h)];
        var scored = regression.GradientOf(tested);
        var fits = method.Layout.Fits!;
        var clipped = regression.GradientOf([.. regression.Select(parts, part => part != heldOut).SelectMany(h => h)])
            .Clipped(fits, method);
        var reported = regression.Hospitals.Sum(h => PrivacySpec.RoundUp(h.Count))
            * (AuditedRegression.Parts - 1) / AuditedRegression.Parts;
        return [.. Enumerable.Range(0, 1 + Draws).Select(draw =>
        {
            var source = draw == 0 ? clipped : clipped.WithNoise(method.GetNoise(sites) * Math.Sqrt(sites), round =>
                new RandomStream((ulong)draw, method.Name, Purposes.Audit, (ulong)((heldOut * PrivacySpec.Steps) + round)));
            var weights = fits.Run(source, regression.Model.Seeds[0], PrivacySpec.Steps, reported).Weights;
            return metric.Compute(new ScoredPatients([.. tested.Select(p => p.Outcome.Value)], OutputScores.Of(task, scored.Score(weights)),
                task.Outputs, task is SurvivalTask ? [.. tested.Select(p => p.Outcome.Time)] : null));
        })];
    }
}
