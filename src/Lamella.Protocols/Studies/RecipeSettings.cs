namespace Lamella.Protocols;

/// <summary>Writes out what a protocol's recipe implies, so that one line turns any draft into a study with a guarantee.</summary>
internal static class RecipeSettings
{
    public static StudyProtocol Apply(StudyProtocol study, DocumentNode root) => study.Plan.Recipe switch
    {
        GuaranteeRecipe => GuaranteeSettings.Apply(study),
        PrivateStepsRecipe => NoiseSettings.Apply(study, study.Privacy!, root),

        // Only the guarantee counts outliers. Elsewhere, the key would hold back sites of 0.4.0 for nothing.
        _ when study.Analyses is { CountOutliers: not null } analyses => study with { Analyses = analyses with { CountOutliers = null } },
        _ => study,
    };
}
