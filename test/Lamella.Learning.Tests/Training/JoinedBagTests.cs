namespace Lamella.Learning.Tests;

public sealed class JoinedBagTests
{
    [Fact]
    public void Bags_of_any_size_in_one_pass_train_as_they_do_one_by_one()
    {
        var random = new RandomStream(1, "site", Purposes.Synthetic, 0);
        float[] Draw(int count) => [.. Enumerable.Range(0, count).Select(_ => (float)random.NextGaussian())];
        Example[] patients =
            [.. Enumerable.Range(1, 9)
                .Select(tiles => new Example($"{tiles}", Draw(2), new MemoryBag(Draw(tiles * 4), 4), new(tiles % 2)))];
        var head = HeadPresets.Create("attention");

        var (joined, single) = (Train(head), Train(head with { Head = "composed" }));

        Assert.Equal(single.MeanLoss, joined.MeanLoss, 1e-5);
        Assert.All(single.Weights.Zip(joined.Weights), pair => Assert.Equal(pair.First, pair.Second, 1e-5));

        TrainingResult Train(ModelSpec model)
        {
            var task = new BinaryTask("y", "1");
            var shape = ModelShape.Create(model, new InputSpec { Bags = new() { Dimension = 4 }, Fusion = Fusion.Late }, task, 2);
            var descent = new OptimiserSpec { Kind = OptimiserKind.Sgd, LearningRate = 0.5 };
            using var trainer = new LocalTrainer(shape, task, new() { Rounds = 1, Batch = 5, TilesPerStep = 6, Optimiser = descent });
            return trainer.Train(new TrainingJob
            {
                Weights = shape.Manifest.InitialWeights(1),
                Examples = patients,
                Schedule = new BatchSchedule(1, "site", patients.Length, 5),
                Steps = 4,
                Seed = 1,
                Draws = "site",
            });
        }
    }
}
