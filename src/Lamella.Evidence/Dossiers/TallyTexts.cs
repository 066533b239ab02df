namespace Lamella.Evidence;

/// <summary>Describes the totals from which a report's figures follow, and what they can reveal.</summary>
internal static class TallyTexts
{
    /// <summary>Lists what a patient adds, and the noise.</summary>
    public static string Describe(StudyProtocol protocol) =>
        (protocol.Plan.HasTotals ? $"For each model, up to {protocol.Plan.Methods.Max(m => m.Tally!.Rounds)} masked sums give "
            + "the report's figures. Half of the hospitals together add "
            : "With its accuracy figures, each hospital signs totals for the report under its own name and without masks. It adds ")
        + (protocol.Plan.CoversTests ? "the noise that the study's epsilon requires. "
        : $"noise of {Tally.CountNoise} to each count and {Tally.SumNoise} to each other sum. ")
        + string.Concat(ListAnalyses(protocol).Select(analysis => $"{ReportFormat.Capital(analysis)}. ")) + "A patient adds: "
        + string.Join("; ", protocol.Plan.Methods.SelectMany(m => m.Tally!.All).Select(tally => tally.Words).Where(w => w.Length > 0)
        .Distinct())
        + (protocol.Plan is { HasTotals: true, CoversTests: false } ? ". Hospitals that have such a figure are counted without noise" : "")
        + $". A hospital that does not approve '{SiteMetrics.Analyses}' sends "
        + $"{(protocol.Plan.HasTotals ? "only its noise" : "no totals")}.";

    /// <summary>Names the ratios, subgroups and risk groups of a study.</summary>
    public static IEnumerable<string> ListAnalyses(StudyProtocol protocol)
    {
        var analyses = protocol.Analyses!;
        if (analyses.AdjustFor is { } terms && (terms.Length > 0 || protocol.Inputs.Bags is not null))
            yield return $"{(protocol.Task is SurvivalTask ? "hazard" : "odds")} ratios of "
                + ReportFormat.List([.. protocol.Inputs.Bags is null ? [] : (string[])["the slide score"], .. terms]);
        if (protocol.Plan.Methods.Any(method => method.Tally!.SlideGain is not null))
            yield return "what the slide score adds to all clinical data";
        if (analyses.Subgroups is { } groups)
            yield return $"subgroups by {ReportFormat.List([.. groups.Select(group => group.Variable)])}";
        if (protocol.Plan.Methods[0].Tally!.Effects.RiskGroups is { } risks)
            yield return $"survival of {risks.Count} risk groups at the times {string.Join(", ", risks.Times)}";
    }

    public static string DescribeRisk(StudyProtocol protocol) =>
        "The totals stay in every copy of the ledger. Whoever knows a patient's predictors guesses the outcome somewhat better with them, "
        + "and whoever also knows all other patients can read it. Each further model or study on the same patients averages some noise "
        + "away." + (!ListAnalyses(protocol).Any() ? ""
        : " The regressions behind ratios tell most: from them, whoever knows all other patients can probably "
            + "read a patient's outcome and values.")
        + DescribeHeldOut(protocol);

    private static string DescribeHeldOut(StudyProtocol protocol)
    {
        if (!protocol.Plan.Groups.HeldOut.IsEmpty)
        {
            return " A test set and the hospitals that only test have masked totals of their own, which count their patients exactly. "
                + $"A group of fewer than {Tally.MinGroup} patients sends nothing else. If only one hospital has such patients, masks do "
                + "not hide its totals; if two have, each can read the other's, with the noise. A hospital with fewer patients than the "
                + "smallest cell then adds only their number. A policy's updates.minimumSites does not apply to these totals.";
        }

        if (protocol.Sites.All(s => s.Role == SiteRole.Train))
            return "";
        return " A hospital that only tests sends its totals under its own name, with the full noise and without masks, unless it has "
            + "fewer patients than the smallest cell.";
    }
}
