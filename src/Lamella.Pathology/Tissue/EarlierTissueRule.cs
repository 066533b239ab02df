namespace Lamella.Pathology;

/// <summary>Tells the users of an existing store that new contracts find tissue better. Its bags stay as they are.</summary>
internal static class EarlierTissueRule
{
    public const string Advice = "These bags have an earlier rule for tissue, which keeps black and red pen, haze and the edges of glass. "
        + "New contracts have a better rule ('tissue: structure'). For a new study, extract into a new store with --reuse OLD_STORE.";

    /// <param name="contract">The contract of bags that Lamella has extracted.</param>
    public static bool IsIn(FeatureContract contract) =>
        !contract.Preprocessing.Contains($"tissue {StudyExtraction.BuiltIn.Tissue}", StringComparison.Ordinal);
}
