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
