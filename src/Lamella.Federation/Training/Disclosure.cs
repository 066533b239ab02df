namespace Lamella.Federation;

/// <summary>Describes what the coordinator sees of hospitals' updates, in the same words everywhere.</summary>
public static class Disclosure
{
    /// <summary>For a hospital, in a study without masks.</summary>
    public const string ForHospital = "the coordinator sees this hospital's model updates individually";

    /// <summary>For everyone else, in a study without masks.</summary>
    public const string ForEveryone = "the coordinator sees each hospital's model updates individually";

    /// <summary>Describes what others see of the updates of a study.</summary>
    /// <param name="unmasked">The words for a study without masks.</param>
    public static string Describe(StudyProtocol protocol, string unmasked) =>
        !protocol.Plan.Sum.IsMasked ? unmasked : protocol.Plan.Sum.MinSites switch
        {
            1 => "the coordinator sees the one hospital's model updates, with noise",
            2 => "the coordinator sees only sums over both hospitals; each hospital can subtract its own part and read the other's updates",
            var sites => $"updates are masked: the coordinator and the hospitals see only sums over at least {sites} hospitals",
        };

    /// <summary>Describes what the differential privacy of a study promises, and what it leaves out.</summary>
    public static string DescribeGuarantee(StudyProtocol protocol)
    {
        // A changed record moves a clipped sum twice as far as an added one.
        var cost = protocol.Privacy!.GetCost();
        return $"Whoever holds patients' data can recognise at most {100 * PrivacyAccountant.GetMembersFound(cost):0} % of the training "
            + $"patients, at {100 * PrivacyAccountant.FalseAlarms:0} % false alarms, if half of the study's hospitals are real and honest. "
            + "Epsilon compares the study with and without one patient; for a changed record of a known participant it is "
            + $"{PrivacyAccountant.GetEpsilon(4 * cost, PrivacySpec.Delta):0.#}. "
            + (!protocol.Plan.CoversTests ? "The guarantee does not cover the results on test patients"
                : "The guarantee also covers the test patients of the training hospitals"
                    + (protocol.MainSites.Length < protocol.Sites.Length ? ", but not the patients of hospitals that only test" : ""))
            + (protocol.NeedsSums ? ", nor the exact sums that scale inputs, from which patients can be recognised." : ".");
    }

    /// <summary>Describes what hid the hospitals' numbers of training patients in a study with differential privacy.</summary>
    internal static string DescribeCounts(StudyProtocol protocol)
    {
        // The ledger does not record the sites' versions. But every release that reads this format adds the noise.
        const int FormatWithNoisyCounts = 4;
        var names = WrittenNames.OfProtocol(Encoding.UTF8.GetString(ProtocolEncoding.Encode(protocol)));
        if (names.Any(name => FormatNames.FormatOf(name) >= FormatWithNoisyCounts))
            return "The numbers of training patients have noise, and are rounded up.";
        return "The numbers of training patients are rounded up. The guarantee covers the number of a hospital only if it trained with "
            + "Lamella 0.3.0 or later, which also adds noise to it.";
    }
}
