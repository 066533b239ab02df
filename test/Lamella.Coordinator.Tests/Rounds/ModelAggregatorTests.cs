namespace Lamella.Coordinator.Tests;

public class ModelAggregatorTests : FolderTests
{
    private const int Size = (2 * ModelAggregator.SliceLength) + 12_345;
    private const string Intrinsics = "DOTNET_EnableHWIntrinsic";
    private static readonly long[] Patients = [10, 20, 30];
    private static readonly ParameterManifest Manifest = new([new ParameterSpec("w", [Size], InitLaw.Uniform, 1)]);

    public static TheoryData<StrategySpec> Strategies =>
    [
        new FedAvgSpec { Name = "FedAvg" },
        new FedAdamSpec { Name = "FedAdam", ServerLearningRate = 0.1 },
        new ScaffoldSpec { Name = "Scaffold", Weighting = ScaffoldWeighting.Samples },
    ];

    [Theory]
    [MemberData(nameof(Strategies))]
    public void Files_in_slices_give_what_the_rule_gives_on_whole_arrays(StrategySpec spec)
    {
        var strategy = FederatedStrategies.Create(spec);
        var (model, _) = Aggregate(strategy, new FileBlobStore(Folder), out var store);

        var files = Mask(strategy);
        var weights = Patients.Sum(strategy.Weigh);
        var scale = strategy.Weigh(Patients[0]) / weights / strategy.Weigh(Patients[0]);
        var mean = Array.ConvertAll(MaskedFiles.Add(files, Size), sum => scale * sum);
        var control = strategy.HasControl ? Array.ConvertAll(MaskedFiles.Add(files, Size, first: Size), sum => scale * sum) : [];
        Assert.Equal(Patients.Select((n, site) => strategy.Weigh(n) * Values(site)[^1]).Sum() / weights, mean[^1], 1e-9);

        var state = Enumerable.Range(0, strategy.ServerStateVectors).Select(v =>
        {
            var values = new float[Size];
            Array.Fill(values, (float)strategy.InitialServerState(v));
            return (Memory<float>)values;
        }).ToArray();
        var expected = new float[Size];
        strategy.Apply(Manifest.InitialWeights(1), mean, control, state, expected);
        using var file = store.OpenRead(model);
        Assert.Equal(expected, Safetensors.Read(file, Manifest, "model"));
    }

    [Fact]
    public void Aggregation_gives_the_same_bytes_on_every_processor()
    {
        var hashes = Strategies.Select(s => Aggregate(FederatedStrategies.Create(s.Data), new FileBlobStore(Folder), out _).Model);
        Assert.Equal("810391df23ea7d08be292ca0c4005e9b074419ab1ebc79d13018b26461e76625",
            Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(hashes)))));
        Assert.Equal(Environment.GetEnvironmentVariable(Intrinsics) != "0", System.Numerics.Vector.IsHardwareAccelerated);
    }

    [Fact]
    public void Aggregation_gives_the_same_bytes_with_hardware_intrinsics_off()
    {
        var run = ProgramRun.OfTest(typeof(ModelAggregatorTests), nameof(Aggregation_gives_the_same_bytes_on_every_processor),
            new Dictionary<string, string> { [Intrinsics] = "0" });
        Assert.Contains("Total: 1, Errors: 0, Failed: 0, Skipped: 0", run.Text);
    }

    private static (string Model, System.Collections.Immutable.ImmutableArray<string> State) Aggregate(IFederatedStrategy strategy,
        FileBlobStore blobs, out FileBlobStore store)
    {
        store = blobs;
        using var writer = blobs.Create();
        Safetensors.Write(writer, Manifest, Manifest.InitialWeights(1));
        var aggregator = new ModelAggregator(strategy, Manifest, blobs);
        return aggregator.Aggregate(writer.Commit(), aggregator.InitialServerState(), MaskedFiles.Open(Mask(strategy)), Patients);
    }

    private static List<byte[]> Mask(IFederatedStrategy strategy) => MaskedFiles.Mask([.. Patients.Select((patients, site) =>
    {
        var update = strategy.HasControl ? [.. Values(site), .. Values(site + 10)] : Values(site);
        return Array.ConvertAll(update, value => strategy.Weigh(patients) * value);
    })]);

    private static float[] Values(int stream)
    {
        var random = new RandomStream(9, "", "aggregator-test", (ulong)stream);
        var values = new float[Size];
        foreach (ref var v in values.AsSpan())
            v = (float)(random.NextDouble() - 0.5);
        return values;
    }
}
