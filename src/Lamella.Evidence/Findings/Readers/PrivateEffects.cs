using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>Reads a private study's risk groups, and its test whether the slides add.</summary>
internal static class PrivateEffects
{
    private static readonly string[] GroupNames = ["Low risk", "High risk"];

    /// <summary>Adds the cut-off, and the curves of a held-out group that has enough events.</summary>
    public static EffectFindings AddRiskGroups(EffectFindings effects, PrivateFigures figures)
    {
        if (figures.RiskCut is not { } cut)
            return effects;

        effects = effects with { RiskCuts = [cut] };
        if (figures.Details?.Survival is not { } survival || !figures.HasEnoughForCurves())
            return effects;

        var noise = figures.GetNoise(PrivateSurvival.TableName);
        return effects with { Curves = [.. GroupNames.Select(ReadCurve)] };

        RiskCurve ReadCurve(string name, int group)
        {
            var counts = PrivateSurvival.ReadCounts(figures.Totals, group);
            ImmutableArray<double> missed = [.. new double[survival.Times.Length]];
            var points = LifeTable.Read(survival.Times, counts, missed, noise, varianceFactor: 1, RiskGroups.MinHeldOutAtRisk);
            var patients = (int)Math.Max(0, Math.Round(points[0].AtRisk));
            var events = Math.Clamp((int)Math.Round(counts.Sum(count => count.Events)), 0, patients);
            return new RiskCurve(name, new GroupSize(patients, events), points) { Place = group };
        }
    }

    /// <returns>Null if the group has no such test, or too few patients for it.</returns>
    public static SlideTest? ReadSlideTest(StudyProtocol model, PrivateFigures figures)
    {
        if (figures.Details?.SlideTest is not { } test || !figures.HasEnoughForCurves())
            return null;

        // A partial correlation of 2.8 standard errors is found in four studies of five.
        const double ErrorsForPower = 2.8;
        var result = test.Read(figures.Totals, figures.GetNoise, figures.Hospitals);
        var gain = EstimateGain(model.Task, figures, ErrorsForPower * result.CorrelationError);
        return new SlideTest(figures.Patients, Math.Round(result.Z, 2), Math.Ceiling(100 * gain) / 100);
    }

    /// <summary>Estimates what a partial correlation adds to the figure of a model that is as good as the study's.</summary>
    private static double EstimateGain(TaskSpec task, PrivateFigures figures, double correlation)
    {
        var figure = figures.Overall!.Value;
        if (task is RegressionTask)
            return Math.Min(1, correlation * correlation) * (1 - Math.Clamp(figure, 0, 1));

        // For normal scores, AUC = Φ(d / √2). An independent score adds its squared coefficient to d².
        var share = figures.Rarest / figures.Patients;
        var variance = task is SurvivalTask ? share : share * (1 - share);
        var known = Math.Clamp(figure, 0.5, 0.99);
        var distance = Math.Sqrt(2) * Normal.InvCDF(0, 1, known);
        var raised = Math.Sqrt((distance * distance) + (correlation * correlation / variance));
        return Normal.CDF(0, 1, raised / Math.Sqrt(2)) - known;
    }
}
