namespace Lamella.Learning.Tests;

public sealed class MaskedGradientTests
{
    private const int Width = 4;

    private static readonly TaskSpec[] Tasks =
        [new BinaryTask("y", "1"), new MulticlassTask("y", ["a", "b", "c"]), new SurvivalTask("t", "e"), new RegressionTask("y")];

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void A_weight_of_two_is_the_patient_twice_and_one_of_nought_leaves_the_patient_out(int task)
    {
        var (shape, patients) = (ShapeOf(task, "linear"), Draw(20));
        var (weights, times) = (shape.Manifest.InitialWeights(3), patients.Select((_, i) => i % 3).ToArray());
        List<Example> repeated = [.. patients.SelectMany((p, i) => Enumerable.Repeat(p, times[i]))];

        var weighted = new RegressionGradient(shape, Tasks[task], [], patients).SumWeighted(weights, [.. times.Select(t => (double)t)]);

        Assert.All(new RegressionGradient(shape, Tasks[task], [], repeated).At(weights, 0).Gradient.Zip(weighted),
            pair => Assert.Equal(pair.First * repeated.Count, pair.Second, 1e-4));
    }

    [Theory]
    [InlineData(0, "linear")]
    [InlineData(1, "linear")]
    [InlineData(2, "linear")]
    [InlineData(3, "linear")]
    [InlineData(0, "mlp")]
    public void One_more_patient_moves_a_clipped_sum_by_the_clip_at_most(int task, string head)
    {
        var (shape, patients) = (ShapeOf(task, head), Draw(12));
        ImmutableArray<double>? cuts = Tasks[task] is SurvivalTask ? [1, 3] : null;
        float[] weights = [.. shape.Manifest.InitialWeights(3), .. new float[cuts?.Length + 1 ?? 0]];
        using var trainer = new LocalTrainer(shape, Tasks[task], SampleStudy.Of("any", []).Training);
        double[] Sum(int count) => head == "linear" ? trainer.RegressionOf(patients[..count]).SumClipped(weights, 1, cuts)
            : trainer.SumClipped(weights, patients[..count], "site", 1, 1, CancellationToken.None);

        var moves = Enumerable.Range(1, patients.Count - 1).Select(n =>
            Math.Sqrt(Sum(n + 1).Zip(Sum(n), (a, b) => (a - b) * (a - b)).Sum()));

        Assert.Equal(PrivacySpec.Clip, moves.Max(), 1e-5);
    }

    private static ModelShape ShapeOf(int task, string head) =>
        ModelShape.Create(HeadPresets.Create(head), new InputSpec { Clinical = ["x"] }, Tasks[task], Width);

    /// <summary>Some patients have extreme values, and times are tied.</summary>
    private static List<Example> Draw(int count)
    {
        var random = new RandomStream(1, "gradients", Purposes.Synthetic, 0);
        return [.. Enumerable.Range(0, count).Select(i => new Example($"p{i}",
            Enumerable.Range(0, Width).Select(_ => (float)(random.NextGaussian() * (i % 5 == 4 ? 9 : 1))).ToArray(), null,
            new Outcome(i % 2, 1 + random.NextInt(5))))];
    }
}
