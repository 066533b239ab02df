using TorchSharp.Modules;
using static TorchSharp.torch;

namespace Lamella.Learning.Tests;

/// <summary>Compares our optimisers with the engine's own, step by step.</summary>
public sealed class OptimiserTests
{
    [Theory]
    [InlineData(OptimiserKind.Sgd, 0, 0)]
    [InlineData(OptimiserKind.Sgd, 0.9, 0.01)]
    [InlineData(OptimiserKind.Adam, 0, 0)]
    [InlineData(OptimiserKind.Adam, 0, 0.01)]
    [InlineData(OptimiserKind.AdamW, 0, 0.01)]
    public void Fifty_steps_follow_the_engines_optimiser(OptimiserKind kind, double momentum, double decay)
    {
        TorchEngine.UseThreads(1);
        const int count = 21;
        var spec = new OptimiserSpec { Kind = kind, LearningRate = 0.05, Momentum = momentum, WeightDecay = decay };
        float[] start = [.. Enumerable.Range(0, count).Select(i => MathF.Sin(i))];
        float[] ours = [.. start];
        using var theirs = new Parameter(tensor(start), true);
        using var reference = Published(kind, theirs, momentum, decay);
        var optimiser = OptimiserFactory.Create(spec, count, null);
        for (var step = 0; step < 50; step++)
        {
            float[] gradient = [.. Enumerable.Range(0, count).Select(i => MathF.Cos(0.7f * i + step) * (i + 1))];
            theirs.grad = tensor(gradient);
            reference.step();
            optimiser.Step(ours, gradient, spec.LearningRate, decay);
        }

        var expected = theirs.data<float>().ToArray();
        for (var i = 0; i < count; i++)
            Assert.Equal(expected[i], ours[i], 2e-5 * Math.Max(1, Math.Abs(expected[i])));
    }

    [Fact]
    public void Adam_by_hand()
    {
        // g = 2, first step: m = .2, v = .004; corrected 2 and 4; w = 1 - .1 * 2 / (2 + 1e-8) = .9.
        float[] weights = [1];
        var adam = OptimiserFactory.Create(new OptimiserSpec { LearningRate = 0.1 }, 1, null);
        adam.Step(weights, [2f], 0.1, weightDecay: 0);
        Assert.Equal(0.9, weights[0], 1e-6);
        var state = adam.State();
        Assert.Equal((1L, 0.2f), (state.Steps, MathF.Round(state.First[0], 6)));
        Assert.Equal(0.004, state.Second[0], 1e-8);
    }

    [Fact]
    public void The_clinical_penalty_shrinks_a_small_weight_and_spares_a_large_one_and_the_bias()
    {
        var model = HeadPresets.Create("attention") with { ClinicalPenalty = 0.5 };
        var shape = ModelShape.Create(model, Fixtures.Tiles(3, Fusion.Late), Fixtures.Binary, 2);
        var spec = new OptimiserSpec { Kind = OptimiserKind.Sgd, LearningRate = 1 };
        var count = shape.Manifest.TotalCount;
        float[] weights = [.. Enumerable.Repeat(0.2f, count - 1), -2];

        OutputOptimiser.Around(OptimiserFactory.Create(spec, count, null), spec, shape, 0).Step(weights, new float[count], 1, 0);

        // The slope is .5 w / (1 + 25 w^2).
        Fixtures.AssertClose([0.2, 0.15, -2 + (1.0 / 101)], weights[^3..]);
    }

    [Fact]
    public void A_rising_decay_follows_the_steps_of_the_whole_run()
    {
        var spec = new OptimiserSpec { Kind = OptimiserKind.AdamW, LearningRate = 0.1, WeightDecay = 2, RisingDecay = true };
        var shape = ModelShape.Create(HeadPresets.Create("logistic"), Fixtures.Table, Fixtures.Binary, 1);
        using var trainer = new LocalTrainer(shape, Fixtures.Binary, Fixtures.Training(optimiser: spec));
        Example[] withoutGradient = [new("P1", new float[1], null, new Outcome(1, 0))];
        var job = Fixtures.Job(shape, withoutGradient, steps: 2) with { Weights = new float[] { 1, 0 }, FirstStep = 5, TotalSteps = 10 };

        Assert.Equal((1 - (0.2 * 0.5)) * (1 - (0.2 * 0.6)), trainer.Train(job).Weights[0], 1e-6);
    }

    [Fact]
    public void State_of_another_model_is_refused() =>
        Assert.ThrowsCode(ErrorCodes.ManifestMismatch,
            () => OptimiserFactory.Create(new OptimiserSpec { LearningRate = 1 }, 3, new OptimiserState(1, new float[2], new float[2])));

    private static optim.Optimizer Published(OptimiserKind kind, Parameter weights, double momentum, double decay) => kind switch
    {
        OptimiserKind.Sgd => optim.SGD([weights], 0.05, momentum, weight_decay: decay),
        OptimiserKind.Adam => optim.Adam([weights], 0.05, weight_decay: decay),
        _ => optim.AdamW([weights], 0.05, weight_decay: decay),
    };
}
