namespace Lamella.Evidence;

/// <summary>
/// Writes the passport of a model that was trained for outsiders. It is made from the protocol and the weights alone, and so has no
/// count, result, warning or seed of the pilot.
/// </summary>
internal static class GivenPassport
{
    public const string Scope = "The guarantee covers this folder. It does not cover the pilot\u2019s exact report, or choices made after "
        + "seeing that, such as the outcome, its classes, the predictors, how the table was read, and who was included.";

    /// <summary>Says what the guarantee bounds.</summary>
    public static string DescribeGuarantee(double epsilon)
    {
        var cost = PrivacyAccountant.GetCost(epsilon, PrivacySpec.Delta);
        return $"The model was trained with differential privacy (epsilon {epsilon:0.##}, delta 0.00001), from secret noise. Whoever holds "
            + $"it and patients\u2019 data can recognise at most {100 * PrivacyAccountant.GetMembersFound(cost):0} % of those who took "
            + $"part, at {100 * PrivacyAccountant.FalseAlarms:0} % false alarms.";
    }

    public static void Write(string folder, StudyProtocol protocol, float[] weights, FeatureContract? features)
    {
        var guarantee = protocol.Plan.Guarantee!;
        var passport = new ModelPassport
        {
            Study = protocol.Study,
            Title = protocol.Title,
            Predicts = ModelPassport.DescribeOutput(protocol.Task),
            ProtocolSha256 = ProtocolEncoding.Hash(protocol),
            Strategy = protocol.Strategies[0].Name,
            Seed = protocol.Seeds[0],
            Federation = "",
            IsSimulated = true,
            IsGiven = true,
            Ledger = Lamella.Federation.Head.Empty,
            Hospitals = [],
            Rounds = [],
            Results = [],
            Answer = "This folder states no accuracy, because an exact figure would lie outside its guarantee. Test the model on your own "
                + "patients.",
            Privacy =
            [
                DescribeGuarantee(guarantee.Epsilon),
                Disclosure.DescribeEpsilon(guarantee.GetCost()),
                Scope,
                "Further such models of the same patients add to these risks.",
            ],
            Limits = ["The noise costs accuracy, most of all if few patients trained the model.", StudyLimits.Research],
            Written = "",
            Features = features,
        };

        using var file = new MemoryStream();
        Safetensors.Write(file, UpdateLayout.ShapeOf(protocol).Finished, weights);
        file.Position = 0;
        var signer = SimulatedSignatures.SignerOf(protocol.Study);
        PassportFolder.Write(folder, passport, protocol, file, totals: null, signer, SimulatedSignatures.SchemeName);
    }
}
