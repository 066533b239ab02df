namespace Lamella.Bench;

/// <summary>Measures what <see cref="DirectNetwork"/> saves in training the network that drafts choose.</summary>
internal sealed class DirectNetworkBenchmark : IBenchmark
{
    private const int Patients = 48, Tiles = 500, Folds = 5, Repeats = 9;

    private static readonly int[] Widths = [64, 384, 1024];

    public string Name => "direct-network";

    public string Summary => "processor time of a training step of the drafted network, against the engine's own passes";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) => [.. Widths.SelectMany(Measure)];

    private static Example CreatePatient(int number, int width)
    {
        var stream = new RandomStream(1, "", Purposes.Synthetic, (ulong)number);
        var features = new float[Tiles * width];
        foreach (ref var feature in features.AsSpan())
            feature = (float)stream.NextGaussian();
        return new Example($"P{number}", default, new MemoryBag(features, width), new Outcome(number % 2));
    }

    private static double MeasureStepMilliseconds(LocalTrainer trainer, TrainingJob job)
    {
        var start = Environment.CpuUsage.TotalTime;
        trainer.Train(job);
        return (Environment.CpuUsage.TotalTime - start).TotalMilliseconds / job.Steps;
    }

    private static double GetMedian(IEnumerable<double> values) => values.Order().ElementAt(Repeats / 2);

    private IEnumerable<BenchmarkRow> Measure(int width)
    {
        var drafted = NetworkRecipe.Build(new DraftOptions { BagDimension = width }, outcome: null, isFused: false, Patients);
        var training = drafted.Training;
        var task = new BinaryTask("response", "yes");
        var shape = ModelShape.Create(drafted.Model, new InputSpec { Bags = new BagInput { Dimension = width } }, task, 0);

        // A draft averages the networks of its folds, and only then are the bags of a step embedded together.
        shape = shape with { Members = Folds };
        var job = new TrainingJob
        {
            Weights = shape.Manifest.InitialWeights(1),
            Examples = [.. Enumerable.Range(0, Patients).Select(number => CreatePatient(number, width))],
            Schedule = new BatchSchedule(1, "bench", Patients, training.Batch),
            Steps = 48,
            Seed = 1,
            Draws = "bench",
        };
        using var direct = new LocalTrainer(shape, task, training);
        using var engine = new LocalTrainer(shape, task, training, options: new LearningOptions { UsesDirectNetwork = false });

        // The first job of each fills its cache and compiles its code.
        direct.Train(job);
        engine.Train(job);
        var times = new List<(double Direct, double Engine)>();
        for (var i = 0; i < Repeats; i++)
            times.Add((MeasureStepMilliseconds(direct, job), MeasureStepMilliseconds(engine, job)));

        yield return BenchmarkRow.Plain($"{Name}/{width}-direct", GetMedian(times.Select(time => time.Direct)), "ms");
        yield return BenchmarkRow.Plain($"{Name}/{width}-engine", GetMedian(times.Select(time => time.Engine)), "ms");
        var savedShare = GetMedian(times.Select(time => 1 - (time.Direct / time.Engine)));
        yield return BenchmarkRow.Plain($"{Name}/{width}-saved", 100 * savedShare, "%");
    }
}
