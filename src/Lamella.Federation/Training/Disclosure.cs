namespace Lamella.Federation;

/// <summary>Describes what the coordinator sees of hospitals' updates, in the same words everywhere.</summary>
internal static class Disclosure
{
    /// <summary>What a data steward reads wherever she can record the consortium's agreement.</summary>
    public const string WhatAgreementGivesUp = "An agreement admits studies without differential privacy. A member who holds a patient's "
        + "slides, or whoever gets the model, can then usually tell that she took part, and read her outcome. "
        + "Only the contract forbids it.";

    /// <summary>Describes what others see of the updates of a study.</summary>
    public static string Describe(StudyProtocol protocol)
    {
        if (protocol.IsEvaluation)
            return DescribeTesting(protocol, protocol.Sites[0].Id);
        return protocol.Plan.Recipe.DescribeReaders();
    }

    /// <summary>Describes what others see of one hospital, which may train, test or do both.</summary>
    internal static string DescribeAt(StudyProtocol protocol, SiteId site)
    {
        if (!protocol.MainSites.Contains(site))
            return DescribeTesting(protocol, site);
        var updates = Describe(protocol);
        if (protocol.Split is CrossValidation { TestSet: true })
            return $"{updates}; {DescribeHeldOut(protocol, PatientGroup.TestSet)}";
        return updates;
    }

    /// <summary>Describes who can read a hospital's totals of a held-out group.</summary>
    internal static string DescribeHeldOut(StudyProtocol protocol, PatientGroup group)
    {
        var totals = group == PatientGroup.TestSet ? "the totals of the test set" : "the totals of the external validation";
        var noise = NameNoise(protocol, group);
        return protocol.Plan.Groups.ListSites(group).Length switch
        {
            1 => $"{totals} come from one hospital, so all members can read them, with {noise}",
            2 => $"{totals} have {noise}, and masks hide a hospital's part from the coordinator, but not from the other hospital",
            var sites => $"{totals} have {noise} and masks: members see only their sum over up to {sites} hospitals",
        };
    }

    /// <summary>Names the noise on a group's totals.</summary>
    internal static string NameNoise(StudyProtocol protocol, PatientGroup group = PatientGroup.Development) =>
        protocol.Plan.Groups.FindGuarantee(group) is null ? "exact counts" : "noise";

    /// <summary>Describes what the differential privacy of a study promises, and what it leaves out.</summary>
    public static string DescribeGuarantee(StudyProtocol protocol) => protocol.Plan.Recipe.DescribeGuarantee();

    /// <summary>Describes what the guarantee of the hospitals that only test promises.</summary>
    internal static string DescribeGuaranteeOfTesters(PrivacySpec privacy)
    {
        var cost = privacy.GetCost();
        return $"Whoever holds patients' data can recognise at most {100 * PrivacyAccountant.GetMembersFound(cost):0} % of the external "
            + $"patients, at {100 * PrivacyAccountant.FalseAlarms:0} % false alarms, if half of the external hospitals are real and "
            + "honest. "
            + $"{DescribeEpsilon(cost)} It covers all their figures and counts, whichever model they test.";
    }

    /// <summary>Says what a guarantee leaves to learn about a patient who is known to take part.</summary>
    internal static string DescribeOutcomes(double cost)
    {
        var detected = PrivacyAccountant.GetMembersFound(GetCostOfChange(cost));
        return "Whoever knows that a patient took part, and all her other data, detects her outcome from the study in at most "
            + $"{100 * detected:0} % of the cases, at {100 * PrivacyAccountant.FalseAlarms:0} % false alarms.";
    }

    /// <summary>Names the two studies that epsilon compares, and then says the same about outcomes in words.</summary>
    internal static string DescribeEpsilon(double cost) =>
        "Epsilon compares the study with and without one patient; for a changed record of a known participant it is "
        + $"{PrivacyAccountant.GetEpsilon(GetCostOfChange(cost), PrivacySpec.Delta):0.#}. {DescribeOutcomes(cost)}";

    /// <summary>A changed record moves a clipped sum twice as far as an added one, and the cost is the square.</summary>
    private static double GetCostOfChange(double cost) => 4 * cost;

    private static string DescribeTesting(StudyProtocol protocol, SiteId site)
    {
        var role = protocol.IsEvaluation ? "nothing is trained" : "this hospital does not train";
        var hospital = protocol.Sites.FirstOrDefault(spec => spec.Id == site);
        var group = hospital is null ? null : protocol.Plan.Recipe.FindHeldOut(hospital);
        return group is null ? $"{role}; only test results leave" : $"{role}; {DescribeHeldOut(protocol, group.Value)}";
    }
}
