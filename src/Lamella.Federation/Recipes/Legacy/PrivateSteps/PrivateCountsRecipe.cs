namespace Lamella.Federation;

/// <summary>Private steps with analyses. The training hospitals' test patients are covered too, and are only counted.</summary>
internal sealed class PrivateCountsRecipe(TrainingPlan plan) : PrivateStepsRecipe(plan)
{
    public override TallyPlan CreateTally(StudyProtocol model) => new CountedTallyPlan(model);

    public override ImmutableArray<T> SelectBooked<T>(ImmutableArray<T> training, ImmutableArray<T> eligible, ImmutableArray<T> heldOut) =>
        eligible;

    public override bool HasOwnModel(IReadOnlyCollection<float> outcomes) => TallyRules.HasOwnModel(Study, outcomes);

    public override bool WithholdsScores(bool trains) => trains;

    public override bool NeedsOwnScores(bool trains) => !trains;

    protected override string DescribeTestPatients()
    {
        const string Covered = "The guarantee also covers the test patients of the training hospitals";
        var hasExternal = Study.MainSites.Length < Study.Sites.Length;
        return hasExternal ? $"{Covered}, but not the patients of hospitals that only test" : Covered;
    }
}
