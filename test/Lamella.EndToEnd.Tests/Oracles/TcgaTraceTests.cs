namespace Lamella.EndToEnd.Tests;

/// <summary>
/// The published Python benchmark, step for step: fed its initial weights and its batches, our handlers, aggregator, strategies and trainer
/// arrive at its global weights after every round. The same holds for bench/python/strategies_reference.py on made-up
/// patients, which needs no public data.
/// </summary>
public class TcgaTraceTests : FolderTests
{
    private const double Tolerance = 5e-5;

    [Theory]
    [InlineData("42", "FedAvg")]
    [InlineData("42", "FedProx")]
    [InlineData("42", "Scaffold")]
    [InlineData("42", "FedAdagrad")]
    [InlineData("42", "FedAdam")]
    [InlineData("42", "FedYogi")]
    [InlineData("43", "FedAvg")]
    [InlineData("43", "FedProx")]
    [InlineData("43", "Scaffold")]
    [InlineData("43", "FedAdagrad")]
    [InlineData("43", "FedAdam")]
    [InlineData("43", "FedYogi")]
    [Trait("Tier", "long")]
    public void Global_weights_equal_the_published_ones_after_every_round(string seed, string strategyName)
    {
        using var trace = JsonDocument.Parse(
            File.ReadAllBytes(SharedData.Require("tabular", "flamby", "fed_tcga_brca", "reference_trace.json")));
        var patients = TcgaBrca.ReadPatients();
        var clients = trace.RootElement.GetProperty("patients").EnumerateArray()
            .Select(c => c.EnumerateArray().Select(p => patients[p.GetString()!]).ToList()).ToList();
        var run = trace.RootElement.GetProperty("seeds").GetProperty(seed);
        var test = TcgaBrca.Split(patients, "test");

        AssertFollows(run, strategyName, seed, clients, test);
    }

    [Theory]
    [InlineData("FedAvg")]
    [InlineData("FedProx")]
    [InlineData("Scaffold")]
    [InlineData("FedAdagrad")]
    [InlineData("FedAdam")]
    [InlineData("FedYogi")]
    public void Global_weights_equal_those_of_PyTorch_on_made_up_patients(string strategyName)
    {
        using var trace = JsonDocument.Parse(
            File.ReadAllBytes(Path.Combine(SharedData.RepositoryRoot, "test", "references", "strategies.json")));
        var run = trace.RootElement;
        var clients = run.GetProperty("hospitals").EnumerateArray().Select(ReadPatients).ToList();

        AssertFollows(run, strategyName, "1", clients, ReadPatients(run.GetProperty("test")));
    }

    /// <param name="rows">For each patient the covariates, the event and the time.</param>
    private static List<Example> ReadPatients(JsonElement rows) =>
        [.. rows.Deserialize<float[][]>()!.Select((row, i) => new Example($"P{i}", row.AsMemory(..^2), null, new(row[^2], row[^1])))];

    private void AssertFollows(JsonElement run, string strategyName, string seed, List<List<Example>> clients, List<Example> test)
    {
        var covariates = run.GetProperty("initial").GetProperty("weight").GetArrayLength();
        var batches = run.GetProperty("batches").EnumerateArray().Select(c => new RecordedSchedule(c)).ToList();
        var published = run.GetProperty("strategies").GetProperty(strategyName);
        var (spec, rate) = Spec(strategyName, published.GetProperty("settings"));

        var task = new SurvivalTask("T", "E", CoxLoss.BatchMean);
        var training = new TrainingSpec
        {
            Rounds = 5,
            RoundSteps = batches[0].StepsPerEpoch / 5,
            Batch = 8,
            Optimiser = new OptimiserSpec { Kind = OptimiserKind.Sgd, LearningRate = rate }
        };
        var shape = ModelShape.Create(HeadPresets.Create("cox"), new InputSpec(), task, covariates);
        var strategy = FederatedStrategies.Create(spec);
        using var trainer = new LocalTrainer(shape, task, training);
        var id = new RunId(new string('0', 64), strategyName, ulong.Parse(seed));
        var sites = clients.Select((rows, i) => new SiteRoundHandler(
            new SiteRunPlan
            {
                Site = new SiteId($"client-{i}"),
                Run = id,
                Strategy = strategy,
                Manifest = shape.Manifest,
                Training = training,
                Optimiser = training.Optimiser,
                Patients = _ => new SiteExamples(rows, []),
                Schedule = batches[i],
            },
            trainer,
            new SiteStateStore(PathOf($"client-{i}")))).ToList();

        // The published weights and batches are not ours to draw, so the rounds are walked by hand: handlers and aggregator are the
        // production ones.
        var blobs = new FileBlobStore(PathOf("blobs"));
        var aggregator = new ModelAggregator(strategy, shape.Manifest, blobs);
        var worst = 0.0;
        var final = Weights(run.GetProperty("initial"));
        var (model, state) = (Keep(blobs, stream => Safetensors.Write(stream, shape.Manifest, final)), aggregator.InitialServerState());
        for (var round = 1; round <= 5; round++)
        {
            var order = new RoundOrder(id, round, RoundKind.Training, model, strategy.HasControl ? state[0] : null, null, 5,
                [SiteMetrics.TrainingLoss])
            {
                Attempt = new AttemptOrder(1, sites.Count, [], KeepsState: true),
            };
            var updates = sites.Select(site =>
            {
                using var published = blobs.OpenRead(model);
                using var control = order.ControlSha256 is null ? null : blobs.OpenRead(order.ControlSha256);
                var (made, path) = site.Handle(order, new RoundInputs(published, control), null, default);
                using var update = File.OpenRead(path);
                var parts = Safetensors.ReadParts(update, shape.Manifest, UpdateLayout.Parts(strategy), "update");
                return parts.SelectMany(part => part).Select(value => strategy.Weigh(made.Samples) * value).ToArray();
            }).ToArray();
            var sum = MaskedFiles.Open(MaskedFiles.Mask(updates));
            (model, state) = aggregator.Aggregate(model, state, sum, clients.Select(c => (long)c.Count));
            using var file = blobs.OpenRead(model);
            final = Safetensors.Read(file, shape.Manifest, "model");
            worst = Math.Max(worst, RelativeDistance(final, Weights(published.GetProperty("rounds")[round - 1])));
        }

        TestContext.Current.SendDiagnosticMessage($"{strategyName} seed {seed}: worst relative distance {worst:E2}");
        Assert.InRange(worst, 0, Tolerance);

        var cindex = ConcordanceIndex.Of([.. test.Select(e => e.Outcome.Time)], [.. test.Select(e => e.Outcome.Value)],
            trainer.Predict(final, test));
        Assert.Equal(published.GetProperty("pooled_test_cindex").GetDouble(), cindex!.Value, 5e-4);
    }

    private static string Keep(FileBlobStore blobs, Action<Stream> write)
    {
        using var writer = blobs.Create();
        write(writer);
        return writer.Commit();
    }

    private static (StrategySpec Spec, double Rate) Spec(string name, JsonElement settings)
    {
        double Get(string key) => settings.GetProperty(key).GetDouble();
        StrategySpec spec = name switch
        {
            "FedAvg" => new FedAvgSpec { Name = name },
            "FedProx" => new FedProxSpec { Name = name, Mu = Get("mu") },
            "Scaffold" =>
                new ScaffoldSpec { Name = name, ServerLearningRate = Get("server_learning_rate"), Weighting = ScaffoldWeighting.Samples },
            "FedAdagrad" => new FedAdagradSpec
            {
                Name = name,
                ServerLearningRate = Get("server_learning_rate"),
                Beta1 = Get("beta1"),
                Beta2 = Get("beta2"),
                Tau = Get("tau")
            },
            "FedAdam" => new FedAdamSpec
            {
                Name = name,
                ServerLearningRate = Get("server_learning_rate"),
                Beta1 = Get("beta1"),
                Beta2 = Get("beta2"),
                Tau = Get("tau")
            },
            _ => new FedYogiSpec
            {
                Name = name,
                ServerLearningRate = Get("server_learning_rate"),
                Beta1 = Get("beta1"),
                Beta2 = Get("beta2"),
                Tau = Get("tau")
            },
        };
        return (spec, Get("learning_rate"));
    }

    private static float[] Weights(JsonElement model) =>
        [.. model.GetProperty("weight").EnumerateArray().Select(w => w.GetSingle()), model.GetProperty("bias").GetSingle()];

    private static double RelativeDistance(float[] found, float[] expected) =>
        Math.Sqrt(found.Zip(expected, (a, b) => Math.Pow((double)a - b, 2)).Sum() / expected.Sum(b => (double)b * b));

    /// <summary>Batches as recorded.</summary>
    private sealed class RecordedSchedule(JsonElement steps) : IBatchSchedule
    {
        private readonly int[][] rows = [.. steps.EnumerateArray().Select(s => s.EnumerateArray().Select(r => r.GetInt32()).ToArray())];

        public int StepsPerEpoch => rows.Length;

        public ReadOnlySpan<int> Batch(long step) => rows[step];
    }
}
