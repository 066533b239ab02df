namespace Lamella.Bench;

/// <summary>The starting policies of this release and of earlier ones, to which hospitals add only the totals when they upgrade.</summary>
internal static class ShapedPolicy
{
    private const string Loopback = "127.0.0.1:*";

    private const string Shared = $$"""
        coordinators: ["{{Loopback}}"]
        studies: ["*"]
        purposes: ["*"]
        approval: {names: ["*"], accounts: ["*"], persons: 1}
        metrics: [training-loss, holdout-loss, column-sums, test-metrics, analyses, exact-totals]
        smallestCell: 5
        tellCounts: false
        updates:
          minimumPatients: 10
          maximumParameters: 10000000
          roundBytes: 100000000
          studyBytes: 10000000000
          minimumSites: 1
        """;

    private const string First = $"""
        {Shared}
          minimumSamples: 50
        """;

    private const string Second = $"""
        {Shared}
          minBatch: 16
          maxWidth: 0
          maxDropout: 0.25
          maxRebuilt: 0
          maxSeeds: 20
        confinement: required
        """;

    private const string Third = $$"""
        {{Second}}
        privacy: {budget: 10}
        """;

    /// <summary>Gets the policy with the consortium's agreement, unless the study and all that follows it are private.</summary>
    public static string GetText(StudyShape shape)
    {
        var text = GetWithoutAgreement(shape);
        if (shape.Has(Trait.Privacy) && !shape.Has(Trait.LaterValidation))
            return text;
        return DocumentEditor.Set(text, PrivacyChoices.AgreementKey, YamlText.Quote("Made-up agreement"))!;
    }

    private static string GetWithoutAgreement(StudyShape shape)
    {
        if (shape.Has(Trait.FirstPolicy))
            return First;
        if (shape.Has(Trait.SecondPolicy))
            return Second;
        if (shape.Has(Trait.ThirdPolicy))
            return Third;

        return DefaultPolicy.CreateText(Loopback);
    }
}
