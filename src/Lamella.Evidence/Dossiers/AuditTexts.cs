namespace Lamella.Evidence;

/// <summary>Describes what the trial attacks found, in the same words for checks, reviews and dossiers.</summary>
internal static class AuditTexts
{
    /// <summary>What follows the words that an attack on rows was not tried.</summary>
    internal const string UntriedReason = "It needs models whose inputs all enter a shared linear layer unchanged, and whose training "
        + "does not diverge. Assume that the updates can reveal patients' data.";

    /// <summary>The percentage of recognised patients from which a remedy is offered.</summary>
    private const int High = 30;

    /// <summary>The percentage points above guessing from which outcomes count as revealed.</summary>
    private const int HighGain = 20;

    /// <summary>Gets the clause that says what an attack on membership finds by chance.</summary>
    internal static string Guessing => $"guessing finds {100 * PrivacyAccountant.FalseAlarms:0} %";

    /// <summary>Describes the attack on a hospital's own rows; null if nothing is trained.</summary>
    public static string? DescribeRebuilt(StudyProtocol protocol, UpdateLeak? leak) => protocol.Texts.DescribeRebuilt(leak);

    /// <summary>Gets the cases in which results reveal a patient.</summary>
    public static string RevealingResults => "results from before and after a withdrawal of consent, or of a model that was made for this "
        + "purpose, can reveal a test patient's outcome.";

    /// <summary>Describes what all members see of each hospital.</summary>
    public static string DescribeUnmasked(StudyProtocol protocol) => protocol.Texts.DescribeSigned();

    /// <summary>Names the ratios, subgroups and risk groups that follow from a study's totals, and their risk; null without any.</summary>
    public static string? DescribeAnalyses(StudyProtocol protocol) =>
        TallyTexts.ListAnalyses(protocol).ToList() is not [_, ..] analyses ? null
        : $"these sums also give: {string.Join("; ", analyses)}. Whoever knows all other patients can read a patient's outcome from them";

    /// <summary>Describes what the attack on rows was given, and its limit.</summary>
    public static string DescribeAttacked(StudyProtocol protocol)
    {
        const string Limit = "A better attack may find more.";
        if (!protocol.Plan.Sum.HidesHospitals)
            return Limit;
        var perturbed = protocol.Plan.PerturbsGradients ? " (for regressions, perturbed)" : "";
        var readers = IsHiddenFromAll(protocol) ? "others get only sums over hospitals" : "the other training hospital can read them too";
        return $"It had the updates before masking{perturbed}; {readers}. {Limit}";
    }

    /// <summary>Describes who can be recognised as a training patient, one or two sentences a line; empty if nothing is trained.</summary>
    /// <param name="risk">What was measured; null for nothing.</param>
    /// <param name="isOneHospital">Whether it was measured on one hospital's patients alone.</param>
    public static IEnumerable<string> DescribeMembership(StudyProtocol protocol, MembershipRisk? risk, bool isOneHospital) =>
        protocol.Texts.DescribeMembership(risk, isOneHospital);

    /// <summary>Describes what the attack on a hospital's own rows found.</summary>
    internal static string DescribeTrial(StudyProtocol protocol, UpdateLeak found)
    {
        var text = $"{found.Description} {DescribeAttacked(protocol)}";
        if (!IsHiddenFromAll(protocol) || found.Patients >= TallyRules.MinOwnPatients)
            return text;
        return $"{text} With so few patients, assume that the update alone reveals them: only the other hospitals in the sum hide it.";
    }

    /// <summary>Describes what the attack on membership found, or why there was none.</summary>
    internal static IEnumerable<string> DescribeTrial(StudyProtocol protocol, MembershipRisk? risk, bool isOneHospital)
    {
        if (protocol.IsEvaluation)
            return [];
        const string Assume = "Assume that whoever holds patients' data can tell who took part.";
        const string Untried = $"The trial attack was not tried on a network that diverges or does not learn. {Assume}";
        return risk switch
        {
            { HasUntriedModel: true, FromSums: not null } => [Untried, .. DescribeMeasured(protocol, risk, isOneHospital)],
            { HasUntriedModel: true } => [Untried],
            null => ["Whoever holds patients' data may be able to tell who took part. A training "
                + "hospital measures this on its own patients (site check)."],
            { FromSums: not null } => DescribeMeasured(protocol, risk, isOneHospital),
            _ => [$"{risk.Patients} training patients are too few to measure who can be recognised; that needs "
                + $"{MembershipRisk.MinPatients}. {Assume}"],
        };
    }

    /// <summary>Says whether outcomes can be read from the sums or the weights of any model; null if that was not measured.</summary>
    public static string? DescribeOutcomes(MembershipRisk? risk)
    {
        if (risk?.WorstOutcomes is not { } read)
            return null;
        var opening = IsRevealing(read) ? "The sums reveal outcomes: in" : "In";
        var ofSums = $"{opening} a trial, an attacker who holds a patient's predictors read the outcome from the sums for "
            + $"{read.OfMembers} % of the training patients, and guessed it for {read.OfOthers} % of patients who did not take part. "
            + $"That is {read.GetRevealed()} in 100 beyond ordinary prediction, for the model that reveals most.";
        if (risk.ModelOutcomes is not { } ofModel)
            return ofSums;
        return $"{ofSums} The final model alone gave the outcome for {ofModel.OfMembers} % of the training patients, and for "
            + $"{ofModel.OfOthers} % of the others.";
    }

    /// <summary>Gets whether the sums count as revealing outcomes.</summary>
    internal static bool IsRevealing(OutcomeRisk read) => read.GetRevealed() >= HighGain;

    /// <summary>Gets whether neither the coordinator nor a single other hospital can read a hospital's updates.</summary>
    internal static bool IsHiddenFromAll(StudyProtocol protocol) => protocol.Plan.Sum.MinSites >= SecureAggregationSpec.UsualMinSites;

    /// <summary>Says that the attack on rows was not tried; null if nothing is trained.</summary>
    internal static string? DescribeUntried(StudyProtocol protocol) =>
        protocol.IsEvaluation ? null : $"{UpdateLeak.NotTried.Description} {UntriedReason}";

    private static IEnumerable<string> DescribeMeasured(StudyProtocol protocol, MembershipRisk risk, bool isOneHospital)
    {
        var sums = risk.FromSums;
        var alarms = $"{100 * PrivacyAccountant.FalseAlarms:0} %";
        var fromModel = risk.FromModel is { } model ? $"and {model} % from the final model, " : "";
        yield return $"In a trial, an attacker who holds patients' data recognised {sums} % of the training patients from the sums, "
            + $"{fromModel}at {alarms} false alarms (outsiders taken for them). Guessing finds {alarms}.";
        if (risk.FromModel is null)
            yield return ModelRiskTexts.SummariseTrial(risk);

        var hasPartners = isOneHospital && protocol.MainSites.Length > 1;
        var patients = hasPartners ? $"this hospital's {risk.Patients:N0} patients alone" : $"{risk.Patients:N0} patients";
        yield return $"Measured on {patients}. Each figure is what one attack found; a better attack may find more.";
        if (risk.Patients > MembershipRisk.MaxSolvedPatients && protocol.Plan.HasRegression)
            yield return $"A regression's weights are tried on a sample of about {MembershipRisk.MaxSolvedPatients:N0} patients.";
        if (protocol.Plan.HasNetwork)
            yield return "A network is tried in a short training, on a small sample of these patients. Its whole training can differ.";
        if (sums >= High)
            yield return "That is high. To lower it, the researcher can use fewer columns"
                + (protocol.Split is CrossValidation ? ", fewer seeds" : "")
                + " or more patients.";

        // A hospital is told separately whether the study is large enough for a guarantee.
        if (sums >= High && !isOneHospital)
            yield return "This check also measures what differential privacy would cost, if you add to the protocol: privacy: {epsilon: 8}";
    }
}
