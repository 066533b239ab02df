namespace Lamella.Worker.Tests;

/// <summary>A worker never sends less protected numbers than the plan declares.</summary>
public sealed class TrainingWorkTests
{
    [Theory]
    [InlineData("steps", nameof(LocalStepsWork))]
    [InlineData("steps-masked", nameof(LocalStepsWork))]
    [InlineData("exact", nameof(MeanGradientWork))]
    [InlineData("exact-masked", nameof(ExactGradientWork))]
    [InlineData("perturbed", nameof(PerturbedGradientWork))]
    [InlineData("private-alone", nameof(PrivateGradientWork))]
    [InlineData("private-steps", nameof(PrivateGradientWork))]
    [InlineData("drafted", nameof(FoldStepsWork))]
    public void Each_method_has_its_work(string way, string work) =>
        Assert.Equal(work, Choose(TrainingWays.Of(way).Plan.Methods[^1]).GetType().Name);

    [Theory]
    [InlineData("exact")]
    [InlineData("perturbed")]
    public void An_unknown_method_is_refused(string way)
    {
        var study = TrainingWays.Of(way);

        var refusal = Assert.Throws<NotSupportedException>(() => Choose(new UnknownMethod(study.Plan, study.Strategies[0])));

        Assert.Contains(nameof(UnknownMethod), refusal.Message);
    }

    [Fact]
    public void A_guarantee_without_masks_is_refused()
    {
        var study = TrainingWays.Of("private") with { SecureAggregation = null };

        Assert.Throws<NotSupportedException>(() => Choose(study.Plan.Methods[0]));
    }

    private static IRoundWork Choose(TrainingMethod method) =>
        TrainingWork.Choose(new LocalStatistics(method, data: null!), method.Strategy);

    private sealed class UnknownMethod(TrainingPlan plan, StrategySpec spec) : TrainingMethod(plan, spec)
    {
        public override Protection Protection => Protection.Perturbation;

        public override FitPlan CreateFits() => new MaskedRegression(this, noise: 1);
    }
}
