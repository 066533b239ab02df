namespace Lamella.Bench;

/// <summary>Decides whether a report's headline is true of the patients who were tested.</summary>
internal static class AgreementRule
{
    /// <summary>One unit of the last digit that a report prints.</summary>
    private const double MaxRoundingError = 0.001;

    /// <summary>What the noise of a tally may change in its figure.</summary>
    private const double MaxNoise = 0.01;

    /// <summary>
    /// The difference that drafted protocols call unimportant. Some difference is expected: a mean over hospitals compares no patients of
    /// different hospitals, and gives each hospital the same weight.
    /// </summary>
    private const double MaxDifference = 0.05;

    /// <summary>Trials customarily count a result as doubtful if it leaves out more than a fifth of the patients.</summary>
    private const double MinPatientShare = 0.8;

    /// <summary>What the primary model may lose to the pooled baseline on held-out patients.</summary>
    private const double MaxLoss = 0.02;

    public static bool IsSameFigure(double? recomputed, double? printed) =>
        recomputed - printed is >= -MaxRoundingError and <= MaxRoundingError;

    /// <summary>Lists the reasons why the headline disagrees with the predictions; empty if it agrees.</summary>
    public static IEnumerable<string> FindDisagreements(ReportCheck check)
    {
        if (check is not { Headline: { } headline, Recomputed: { } all })
        {
            yield return check.Headline is null ? "The report's answer has no figure." : "The predictions give no figure.";
            yield break;
        }

        // The benchmark `held-out` judges the noise that hides outcomes. Here only the next limit applies to it.
        var isWithinNoise = check.HidesOutcomes || Math.Abs(headline.Value - all.Value) <= MaxNoise;
        if (check.IsTallied ? !isWithinNoise : !IsSameFigure(check.Reproduced, headline.Value))
            yield return $"The predictions for the headline's own hospitals give {check.Reproduced:0.000}.";
        if (Math.Round(Math.Abs(headline.Value - all.Value), 3) is > MaxDifference and var difference)
            yield return $"The figures differ by {difference:0.000}; the limit is {MaxDifference:0.00}.";
        if ((double)headline.Group.Patients / all.Group.Patients is < MinPatientShare and var share)
            yield return $"The headline rests on {Math.Floor(100 * share)} % of the tested patients; the minimum is {MinPatientShare:P0}.";
    }

    /// <summary>Lists the models that predict worse than a study's targets.</summary>
    public static IEnumerable<string> FindMisses(ReportCheck check, StudyTargets? targets)
    {
        if (Math.Round(check.Recomputed?.Value ?? 0, 3) < targets?.Primary)
            yield return $"The primary model has {check.Recomputed?.Value:0.000}; the target is {targets.Primary:0.000}.";
        if (Math.Round(check.Network ?? 0, 3) < targets?.Network)
            yield return $"The network has {check.Network:0.000}; the target is {targets.Network:0.000}.";
        if (check is not { Baseline: { } baseline, Recomputed: { } own })
            yield break;
        if (baseline.Group != own.Group)
            yield return $"The table holds out {baseline.Group}, but the study {own.Group}.";
        if (Math.Round(baseline.Value - own.Value, 3) > MaxLoss)
            yield return $"The primary model loses {baseline.Value - own.Value:0.000} to the pooled baseline; the limit is {MaxLoss}.";
    }
}
