namespace Lamella.Bench;

/// <summary>Trains DeepMIL for each site of a study, on random bags in memory, with the rounds of the benchmark real-size.</summary>
internal sealed class DeepMilSites : IDisposable
{
    public const int Batch = 16;

    private const int Bags = 32, Dimension = SyntheticConsortium.Dimension;

    private readonly List<Example> patients = [.. Enumerable.Range(0, Bags).Select(CreatePatient)];
    private readonly ModelShape shape;
    private readonly LocalTrainer[] trainers;

    public DeepMilSites(StudyProtocol study)
    {
        shape = UpdateLayout.ShapeOf(study);
        trainers = [.. study.Sites.Select(_ => new LocalTrainer(shape, study.Task, study.Training))];
    }

    public static StudyProtocol CreateStudy(int sites, int rounds) => NetworkRounds.CreateStudy(sites, 1, isLarge: false, rounds) with
    {
        Inputs = new InputSpec { Bags = new BagInput { Dimension = Dimension } },
        Model = HeadPresets.Create("deepmil"),
        Training = new TrainingSpec
        {
            Rounds = rounds,
            RoundSteps = RealSizeStudy.Steps,
            Batch = Batch,
            Optimiser = new OptimiserSpec { LearningRate = 1e-3 },
        },
    };

    /// <inheritdoc cref="SiteTraining"/>
    public UpdateMade Train(int site, RoundJob round, JobFolder job)
    {
        using var file = File.OpenRead(job.GetInputFile(JobFolder.Model));
        var (order, model) = (round.Order, Safetensors.Read(file, shape.Manifest, "The model"));
        var trained = trainers[site].Train(new TrainingJob
        {
            Weights = model,
            Examples = patients,
            Schedule = new BatchSchedule((ulong)order.Round, $"site-{site}", Bags, Batch),
            Steps = RealSizeStudy.Steps,
            Seed = (ulong)order.Round,
            Draws = $"site-{site}",
        }).Weights;
        var delta = new float[model.Length];
        System.Numerics.Tensors.TensorPrimitives.Subtract(trained, model, delta);
        return new SiteStateStore(job.StateOf(order.Run)).Commit(order, new SiteTrainingState(order.Round, [], null),
            update => Safetensors.Write(update, shape.Manifest, [(UpdateLayout.Delta, delta)]),
            new("", 0, NetworkRounds.Samples, 0, RealSizeStudy.Steps, null, null, 0, file.Length)).Update;
    }

    public void Dispose() => Array.ForEach(trainers, trainer => trainer.Dispose());

    private static Example CreatePatient(int number)
    {
        var random = new RandomStream(1, $"P{number}", "tiles", 0);
        float[] features = [.. Enumerable.Range(0, RealSizeStudy.TilesPerStep * Dimension).Select(_ => (float)random.NextDouble())];
        return new Example($"P{number}", default, new MemoryBag(features, Dimension), new Outcome(number % 2));
    }
}
