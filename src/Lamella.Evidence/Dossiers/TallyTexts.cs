namespace Lamella.Evidence;

/// <summary>Describes the totals from which a report's figures follow, and what they can reveal.</summary>
internal static class TallyTexts
{
    /// <summary>Lists what a patient adds, and the noise.</summary>
    public static string Describe(StudyProtocol protocol) =>
        $"After each model's training, {TallyPlan.Rounds} masked sums give the report's figures. Half of the hospitals together add "
        + $"noise of {Tally.CountNoise} to each count and {Tally.SumNoise} to each other sum. A patient adds: "
        + string.Join("; ", protocol.Plan.Methods.SelectMany(m => m.Tally!.All).Select(tally => tally.Words).Where(w => w.Length > 0)
        .Distinct())
        + $". Hospitals that have such a figure are counted without noise. A hospital that does not approve '{SiteMetrics.Analyses}' sends "
        + "only its noise.";

    public static string DescribeRisk(StudyProtocol protocol) =>
        "The totals stay in every copy of the ledger. Whoever knows a patient's predictors guesses the outcome somewhat better with them, "
        + "and whoever also knows all other patients can read it. Each further model or study on the same patients averages some noise "
        + "away."
        + (protocol.Sites.All(s => s.Role == SiteRole.Train) ? "" : " A hospital that only tests sends its totals under its own name, with "
            + "the full noise and without masks, unless it has fewer patients than the smallest cell.");
}
