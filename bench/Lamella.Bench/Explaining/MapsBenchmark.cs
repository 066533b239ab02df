using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>How long a pathologist waits for a map of a large slide, and for the test of the map.</summary>
internal sealed class MapsBenchmark : IBenchmark
{
    private const int Tiles = 10_000, Features = 1024;
    private const double MapSeconds = 2, CurveSeconds = 10;

    public string Name => "maps";

    public string Summary => "the map of a slide of 10,000 tiles of 1,024 features by each head, and its test by interventions";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) =>
        [.. Rows("linear", [TileStatistic.Mean, TileStatistic.Spread, TileStatistic.Quartiles]),
            .. HeadPresets.Names.Where(ReadsTiles).SelectMany(head => Rows(head, null))];

    private static bool ReadsTiles(string head) => HeadPresets.Create(head).Blocks.Any(b => b is not (LinearBlock or ActivationBlock));

    private static IEnumerable<BenchmarkRow> Rows(string head, ImmutableArray<TileStatistic>? pool)
    {
        var (task, training) = (new BinaryTask("y", "1"), new TrainingSpec
        {
            Rounds = 1,
            Batch = 1,
            Optimiser = new OptimiserSpec { LearningRate = 1 },
        });
        var inputs = new InputSpec { Bags = new BagInput { Dimension = Features, Pool = pool } };
        var shape = ModelShape.Create(HeadPresets.Create(head), inputs, task, 0);
        using var bags = new BagCache(0);
        using var trainer = new LocalTrainer(shape, task, training,
            options: new LearningOptions { Threads = Environment.ProcessorCount }, bags: bags);
        var explainer = new PatientExplainer(shape, trainer, shape.Manifest.InitialWeights(1));
        Example[] patients = [.. Enumerable.Range(0, 2).Select(i => Draw(i, pool))];
        var start = Stopwatch.GetTimestamp();
        explainer.ContributionsOf(patients[1]);
        yield return BenchmarkRow.Plain($"maps/{head}/first map", Stopwatch.GetElapsedTime(start).TotalSeconds, "s");
        start = Stopwatch.GetTimestamp();
        var map = explainer.ContributionsOf(patients[0]);
        yield return BenchmarkRow.AtMost($"maps/{head}/map", Stopwatch.GetElapsedTime(start).TotalSeconds, "s", MapSeconds);
        start = Stopwatch.GetTimestamp();
        TileIntervention.Necessity(explainer, patients[0], map, isHigh: true, 1);
        TileIntervention.Sufficiency(explainer, patients[0], map, isHigh: true, patients[1], 1);
        yield return BenchmarkRow.AtMost($"maps/{head}/test", Stopwatch.GetElapsedTime(start).TotalSeconds, "s", CurveSeconds);
    }

    private static Example Draw(int patient, ImmutableArray<TileStatistic>? pool)
    {
        var tiles = Rows(patient, Tiles);
        return new Example($"{patient}", default, new PatientBag(pool is { } statistics ? new PooledBag(tiles, statistics) : tiles, null),
            new Outcome(1, 0));
    }

    private static MemoryBag Rows(int patient, int count)
    {
        var values = new float[count * Features];
        var stream = new RandomStream((ulong)patient, "", Purposes.Synthetic, 0);
        foreach (ref var value in values.AsSpan())
            value = (float)stream.NextDouble();
        return new MemoryBag(values, Features);
    }
}
