namespace Lamella.Protocols;

/// <summary>Writes out what a protocol's recipe implies, so that one line turns any draft into a study with a guarantee.</summary>
internal static class RecipeSettings
{
    public static StudyProtocol Apply(StudyProtocol study, DocumentNode root) => study.Plan.Recipe switch
    {
        GuaranteeRecipe => GuaranteeSettings.Apply(study),
        PrivateStepsRecipe => NoiseSettings.Apply(study, study.Privacy!, root),
        _ when study.Analyses is { } analyses => study with { Analyses = WithoutIdleKeys(study, analyses) },
        _ => study,
    };

    /// <summary>A key without effect would hold back sites of 0.4.0 for nothing. Only the guarantee counts outliers.</summary>
    private static AnalysesSpec WithoutIdleKeys(StudyProtocol study, AnalysesSpec analyses) =>
        analyses with { CountOutliers = null, Exact = study.Plan.Recipe.PermitsExactTotals ? true : null };
}
