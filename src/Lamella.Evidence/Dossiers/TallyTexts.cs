namespace Lamella.Evidence;

/// <summary>Describes the totals from which a report's figures follow, and what they can reveal.</summary>
internal static class TallyTexts
{
    /// <summary>Lists what a patient adds, and the noise.</summary>
    public static string Describe(DossierSubject subject) => DescribeSender(subject) + DescribeContent(subject.Protocol);

    /// <summary>Gets whether a study sends totals that no guarantee covers.</summary>
    public static bool AreRevealing(StudyProtocol protocol) => protocol.Analyses is not null && !protocol.Plan.CoversTests;

    /// <summary>Says briefly how results reveal a patient: first the ordinary totals, then the special cases.</summary>
    /// <param name="site">The hospital that reads it; null for a general dossier.</param>
    public static string SummariseRisk(StudyProtocol protocol, SiteId? site)
    {
        if (protocol.Plan.CoversAll)
            return CoveredTexts.Results;
        var special = $"In special cases, {AuditTexts.RevealingResults}";
        if (!AreRevealing(protocol))
            return special;
        if (!HeldOutTexts.IsAlone(protocol, site))
            return $"Whoever knows all other patients in a total can read a patient's outcome from it. {special}";
        return "All members can read the hospital's totals. Despite their noise, whoever knows its other patients can read a patient's "
            + $"outcome from them. {special}";
    }

    private static string DescribeSender(DossierSubject subject)
    {
        var plan = subject.Protocol.Plan;
        if (!plan.HasTotals)
            return "With its accuracy figures, each hospital signs totals for the report under its own name and without masks. It adds ";
        var rounds = plan.Methods.Max(m => m.Tally!.Rounds);
        if (HeldOutTexts.IsAlone(subject))
            return $"For each model, up to {rounds} sums give the report's figures. All members can read them. The hospital adds ";
        return $"For each model, up to {rounds} masked sums give the report's figures. Half of the hospitals together add ";
    }

    private static string DescribeContent(StudyProtocol protocol) =>
        (protocol.Plan.CoversTests ? "the noise that the study's epsilon requires. "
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
        if (protocol.Plan.CoversAll)
            yield break;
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

    public static string DescribeRisk(DossierSubject subject) =>
        "The totals stay in every copy of the ledger. Whoever knows a patient's predictors guesses the outcome somewhat better with them, "
        + "and whoever also knows all other patients can read it. Each further model or study on the same patients averages some noise "
        + "away." + (!ListAnalyses(subject.Protocol).Any() ? ""
        : " The regressions behind ratios tell most: from them, whoever knows all other patients can probably "
            + "read a patient's outcome and values.")
        + DescribeHeldOut(subject);

    private static string DescribeHeldOut(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        if (HeldOutTexts.OnlyTallies(subject) && HeldOutTexts.IsAlone(subject))
        {
            return " No other hospital's patients are in this hospital's totals, so all members can read them, with the noise. They count "
                + $"its patients exactly; with fewer than {Tally.MinGroup} patients they contain nothing else. A policy's "
                + "updates.minimumSites does not apply to these totals.";
        }

        if (!protocol.Plan.Groups.HeldOut.IsEmpty)
        {
            return " A test set and the hospitals that only test have totals of their own, which count their patients exactly. "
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
