namespace Lamella.Federation;

/// <summary>The one place where a protocol's keys decide its recipe (ADR 44).</summary>
internal static class StudyRecipes
{
    public static StudyRecipe Choose(TrainingPlan plan) => plan.Study switch
    {
        { Analyses.IsFull: true, Privacy: null } => new MaskedRecipe(plan),
        { Analyses.IsFull: true, IsEvaluation: false } => new GuaranteeRecipe(plan),
        { Privacy: not null } => plan.HasTotals ? new PrivateCountsRecipe(plan) : new PrivateStepsRecipe(plan),
        _ => plan.HasTotals ? new FirstTotalsRecipe(plan) : new SignedFiguresRecipe(plan),
    };
}
