namespace Lamella.Federation;

/// <summary>A protocol without masks or without analyses. Each hospital signs its own figures, and the report takes their mean.</summary>
internal class SignedFiguresRecipe(TrainingPlan plan) : FirstTotalsRecipe(plan)
{
    public override TallyPlan? CreateTally(StudyProtocol model) => model.Analyses is null ? null : new SignedTallyPlan(model);

    public override int DrawFirstFold(int folds, RandomStream draws) => 0;

    public override bool HasOwnModel(IReadOnlyCollection<float> outcomes) => true;

    public override bool NeedsOwnScores(bool trains) => true;
}
