namespace Lamella.Evidence;

/// <summary>The answer in plain language: do the slides add to the clinical data?</summary>
internal static class SlidesVerdict
{
    /// <summary>Gets the answer in one line.</summary>
    /// <param name="gain">The model on slides minus the one on clinical variables alone; null if unknown.</param>
    public static string GetHeadline(ArmComparison? gain, HospitalShare share) => gain?.Verdict switch
    {
        VerdictKind.Better => share.Answer("Yes", "the slides add to the clinical data."),
        VerdictKind.Worse => share.Answer("No", "with the slides this model predicts worse than the clinical data alone."),
        null => "This study cannot say whether the slides add to the clinical data.",
        _ => share.Answer(null, "This study does not show that the slides add to the clinical data."),
    };

    /// <summary>Gets the answer in one line, from the adjusted ratio.</summary>
    public static string GetHeadline(SlideEffect effect) =>
        (effect.Verdict == VerdictKind.Better ? "Yes: " : "This study does not show that ")
        + $"the slide score is associated with the outcome beyond {ReportFormat.List(effect.AdjustedFor)}.";

    /// <summary>Gets the adjusted ratio as a sentence.</summary>
    public static string GetEvidence(SlideEffect effect, TaskSpec task) =>
        $"Its adjusted {(task is SurvivalTask ? "hazard" : "odds")} ratio is {ReportFormat.Ratio(effect.Ratio)} per standard deviation "
        + $"({100 * effect.Level:0.#} % interval {ReportFormat.Ratio(effect.Low)} to {ReportFormat.Ratio(effect.High)}), among about "
        + $"{effect.Patients:#,0} patients.";

    /// <summary>Gets the figures behind the answer.</summary>
    public static string GetEvidence(ArmComparison? gain, string metric, HospitalShare share) => gain is null
        ? "No hospital has results for both models under every seed: they are pending, or withheld because it tested too few patients."
        : $"On the same test patients, the {metric} of the federated model with slides minus that on clinical data alone is "
            + $"{ReportFormat.Difference(gain.Mean)}{StudyVerdict.DescribeInterval(gain)}, averaged over "
            + $"{share} and {ReportFormat.Count(gain.PerSeed.Length, "seed")}."
            + (gain.Verdict != VerdictKind.NotShown ? ""
                : gain.PerSeed.Length < MeanDifference.MinSeeds ? $" An answer needs at least {MeanDifference.MinSeeds} seeds."
                : gain.IsAtChance is true ? " The model with slides may be no better than chance."
                : gain.IsUnfinished is true ? " The training of one of the two had not come to its end; its report says what helps."
                : " " + StudyVerdict.DescribePower(gain));
}
