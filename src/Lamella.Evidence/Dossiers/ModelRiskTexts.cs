namespace Lamella.Evidence;

/// <summary>Says what a finished model reveals to whoever holds it, and who may have it.</summary>
internal static class ModelRiskTexts
{
    public const string SlideModel = "A slide model without differential privacy is not anonymous. Whoever has it and a patient's "
        + "slides can often tell whether she was in the study, and her outcome.";

    public const string Recipients = $"{OnlyMembers} of the consortium.";

    public const string WithGuarantee = "Differential privacy also covers the model, so the limits above apply to whoever has it.";

    public const string OnlyMembers = "Give it only to members";

    /// <summary>Says what a model without differential privacy reveals, and who may have it.</summary>
    public static string Warn(StudyProtocol protocol) => $"{DescribeExposure(protocol)} {Recipients}";

    /// <summary>Says the same to a researcher who works without a consortium.</summary>
    public static string WarnResearcher(StudyProtocol protocol) => $"{DescribeExposure(protocol)} {OnlyMembers} of your project.";

    /// <summary>Describes a model without differential privacy.</summary>
    public static string DescribeExposure(StudyProtocol protocol)
    {
        if (protocol.Inputs.Bags is null)
            return "Without differential privacy, nothing guarantees that the model is anonymous. The risk grows with its predictors.";
        return SlideModel;
    }

    /// <summary>Says in a sentence what the attack on the final weights found.</summary>
    public static string SummariseTrial(MembershipRisk? risk)
    {
        if (risk is null)
            return "A hospital's check measures the risk on its own patients.";
        if (risk.FromModel is not { } recognised)
        {
            var reason = risk.Patients < MembershipRisk.MinPatients
                ? $"Below {MembershipRisk.MinPatients} training patients, no trial attack can measure this"
                : "The trial's training failed, so an attack was not tried";
            return $"{reason}. Assume that the model reveals who took part.";
        }

        var members = $"One trial attack on its weights recognised {recognised} % of the patients ({AuditTexts.Guessing})";
        if (risk.ModelOutcomes is not { } read)
            return $"{members}.";
        return $"{members}, and read {read.OfMembers} % of their outcomes ({read.OfOthers} % for others).";
    }
}
