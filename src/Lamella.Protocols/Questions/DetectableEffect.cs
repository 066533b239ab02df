namespace Lamella.Protocols;

/// <summary>Says what a study of the answered size could detect, with 80 % power in a two-sided test at 5 %.</summary>
internal static class DetectableEffect
{
    /// <summary>The sum of the normal quantiles of that level and power.</summary>
    private const double Errors = 2.8;

    private const double AssumedAuc = 0.75;

    public static string Describe(Feasibility found)
    {
        // A cross-validation tests everybody with twice the variance.
        const double Share = 0.5;
        var task = found.Question.Task;
        var all = Share * found.Eligible;
        var rarer = Share * (task is SurvivalTask ? found.Outcomes[1] : found.Outcomes.Min());
        if (rarer < StratifiedFit.EventsPerTerm)
            return "These patients are too few to show any but a very large effect.";
        return "With 80 % power at the 5 % level, a study of this size can detect " + task switch
        {
            SurvivalTask => $"a hazard ratio of {Math.Exp(Errors / Math.Sqrt(rarer)):0.00} for one standard deviation of a model's score.",
            RegressionTask => $"a correlation of {Math.Tanh(Errors / Math.Sqrt(all - 3)):0.00} between prediction and outcome.",
            _ => $"a difference of {Errors * GetAucError(rarer, all - rarer):0.00} in AUC between two models"
                + $"{(task is MulticlassTask ? ", for the rarest class" : "")}. This assumes AUCs near {AssumedAuc}, whose estimates "
                + "have a correlation of 0.5.",
        };
    }

    /// <summary>Gets Hanley and McNeil's standard error. At a correlation of 0.5, it is also that of a difference.</summary>
    private static double GetAucError(double positive, double negative)
    {
        const double A = AssumedAuc, OfPositive = (A / (2 - A)) - (A * A), OfNegative = (2 * A * A / (1 + A)) - (A * A);
        return Math.Sqrt(((A * (1 - A)) + ((positive - 1) * OfPositive) + ((negative - 1) * OfNegative)) / (positive * negative));
    }
}
