namespace Lamella.Pathology;

/// <summary>Tells the users of an existing store that new contracts find tissue better. Its bags stay as they are.</summary>
internal static class EarlierTissueRule
{
    public const string Advice = "These bags have an earlier rule for tissue, which keeps black and red pen, haze and the edges of glass. "
        + "New contracts have a better rule ('tissue: gaps'). For a new study, extract into a new store with --reuse OLD_STORE.";

    /// <summary>The rules that leave out pen of any colour.</summary>
    private static readonly string[] RulesWithoutPen = ["structure", "gaps"];

    /// <param name="contract">The contract of bags that Lamella has extracted.</param>
    public static bool IsIn(FeatureContract contract) =>
        !RulesWithoutPen.Any(rule => contract.Preprocessing.Contains($"tissue {rule}", StringComparison.Ordinal));
}
