namespace Lamella.Worker;

/// <summary>
/// Trains a regression by the steps of a study with differential privacy, with and without the noise. Each fifth of the training patients
/// is scored by a fit on the others.
/// </summary>
internal static class NoiseTrial
{
    /// <summary>How often the noise is drawn for each fit.</summary>
    private const int Draws = 3;

    public static NoiseForecast Run(AuditedRegression regression)
    {
        var (metric, parts) = (MetricSet.For(regression.Model.Task).Primary, regression.Deal(AuditedRegression.Parts, 0));
        var unknown = new NoiseForecast(regression.Spec.Name, metric.Name, regression.PatientCount, null, []);
        if (regression.PatientCount < MembershipRisk.MinPatients)
            return unknown;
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
        var (task, sites) = (regression.Model.Task, regression.Study.MainSites.Length);
        List<Example> tested = [.. regression.Select(parts, part => part == heldOut).SelectMany(h => h)];
        var trained = regression.GradientOf([.. regression.Select(parts, part => part != heldOut).SelectMany(h => h)]);
        var (scored, deviation) = (regression.GradientOf(tested), regression.Study.Privacy!.GetDeviation(sites) * Math.Sqrt(sites));
        return [.. Enumerable.Range(0, 1 + Draws).Select(draw =>
        {
            var noise = new RandomStream((ulong)draw, regression.Spec.Name, Purposes.Audit, 1 + (ulong)heldOut);
            var scores = OutputScores.Of(task, scored.Score(Fit(regression, trained, draw == 0 ? 0 : deviation, noise)));
            return metric.Compute(new ScoredPatients([.. tested.Select(p => p.Outcome.Value)], scores, task.Outputs,
                task is SurvivalTask ? [.. tested.Select(p => p.Outcome.Time)] : null));
        })];
    }

    /// <param name="deviation">The standard deviation of the noise of all hospitals together.</param>
    private static float[] Fit(AuditedRegression regression, RegressionGradient patients, double deviation, RandomStream noise)
    {
        var plan = MaskedLayout.Of(regression.Study, regression.Spec.Name)!.Fits!;
        var reported = regression.Hospitals.Sum(h => PrivacySpec.RoundUp(h.Count))
            * (AuditedRegression.Parts - 1) / AuditedRegression.Parts;
        var state = plan.Start(regression.Study.Seeds[0]);
        for (var round = 1; round <= PrivacySpec.Steps; round++)
        {
            var sums = patients.SumClipped(state.Weights, plan.Unit, regression.Study.Privacy!.Cuts);
            foreach (ref var sum in sums.AsSpan())
                sum += deviation * noise.NextGaussian();
            plan.Step(state, sums, round, reported, []);
        }

        return state.Weights;
    }
}
