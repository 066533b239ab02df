namespace Lamella.Worker.Tests;

/// <summary>A worker never sends less protected numbers than the plan declares.</summary>
public sealed class TrainingWorkTests
{
    [Theory]
    [InlineData("steps", nameof(LocalStepsWork))]
    [InlineData("steps-stopped", nameof(LocalStepsWork))]
    [InlineData("exact", nameof(ExactGradientWork))]
    [InlineData("perturbed", nameof(PerturbedGradientWork))]
    [InlineData("private-alone", nameof(PrivateWork))]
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

    private static IRoundWork Choose(TrainingMethod method) => TrainingWork.Choose(new LocalStatistics(method, data: null!));

    private sealed class UnknownMethod(TrainingPlan plan, StrategySpec spec) : TrainingMethod(plan, spec)
    {
        public override Protection Protection => Protection.Perturbation;

        public override FitPlan CreateFits() => new MaskedRegression(this, noise: 1);
    }
}
