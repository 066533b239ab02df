namespace Lamella.Testing;

/// <summary>A policy under which a test's approvals are all that counts.</summary>
internal static class OpenPolicy
{
    private const string Text = """
        coordinators: ["*"]
        studies: ["*"]
        purposes: ["*"]
        approval: {names: ["*"], accounts: ["*"]}
        metrics: [training-loss, holdout-loss, column-sums, test-metrics, test-calibration, tile-counts, analyses, feasibility,
          exact-totals]
        smallestCell: 1
        confinement: optional
        privacy: {agreement: Made-up agreement}
        updates: {minimumPatients: 1, maximumParameters: 100000000, roundBytes: 1000000000, studyBytes: 1000000000000}
        """;

    /// <summary>The starting policy for any coordinator, with the consortium's agreement.</summary>
    public static string Agreed { get; } = Site.DefaultPolicy.CreateText("*", "Made-up agreement");

    /// <summary>Writes it, and what a test adds.</summary>
    public static void Write(string path, string more = "") => File.WriteAllText(path, $"{Text}\n{more}\n");
}
