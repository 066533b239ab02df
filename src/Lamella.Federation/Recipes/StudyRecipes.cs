namespace Lamella.Federation;

/// <summary>The one place where a protocol's keys decide its recipe (ADR 44).</summary>
internal static class StudyRecipes
{
    public static StudyRecipe Choose(TrainingPlan plan) => plan.Study.Privacy is null ? new MaskedRecipe(plan) : new GuaranteeRecipe(plan);
}
