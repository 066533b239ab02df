namespace Lamella.EndToEnd.Tests;

/// <summary>The programs of samples/csharp, and what the types that they use refuse.</summary>
public sealed class SampleProgramTests : FolderTests
{
    [Fact]
    public async Task An_own_strategy_trains_a_model_that_the_report_describes_and_that_nobody_can_deploy()
    {
        await Samples.OwnStrategy.Main([Folder]);

        var (results, protocol) = (PathOf("results"), ResultsProtocol.Read(PathOf("results")));
        var federated = StudyFiles.Read(results)!.Results.Runs.Where(run => run.Arm == ArmNames.Federated).ToList();
        Assert.Equal(2, federated.DistinctBy(run => run.ModelSha256).Count());
        Assert.All(federated, run => Assert.InRange(run.Metrics[0].Value!.Value, 0.7, 1));
        Assert.Contains("each step averaged with the last", await File.ReadAllTextAsync(Path.Combine(results, ReportWriter.FileName)));
        var tested = PredictionsCsv.Read(Path.Combine(results, PredictionsCsv.FolderName, "federated-smoothed-seed1.csv"));
        var predicted = TrainedModel.Open(results).Predict(PathOf("data", "birch", "map.yaml")).ToDictionary(p => p.Patient);
        Assert.All(tested.TestRows(ScopeNames.Site(new SiteId("birch"))),
            row => Assert.Equal(row.Scores[0], predicted[row.Id].Scores[0], 1e-5));

        Assert.Contains("never continues", (await Assert.ThrowsAsync<LamellaException>(() => Samples.OwnStrategy.Main([Folder]))).Fault);
        Assert.Equal("kind: custom", Assert.Single(Capability.Refused(protocol)).Key);
        var fault = await Assert.ThrowsAsync<LamellaException>(() =>
            Simulation.Simulation.RunAsync(Study.Create(protocol, PathOf("data")), new SimulationOptions { Output = PathOf("again") }));
        Assert.Contains("'smoothed' has no code", fault.Fault);
    }

    [Fact]
    public async Task A_strategy_that_averages_by_patients_gives_the_bytes_of_federated_averaging()
    {
        foreach (var site in DeployedConsortium.Sites)
            TrainingWays.WriteHospital(PathOf("data"), site, 20 + (3 * site.Length));
        var own = new CustomStrategySpec { Name = "own", Description = "a mean", Code = new Mean(patients => patients) };
        var study = Study.Create(TrainingWays.Of("steps", "seeds=[1]", "reporting.bootstrap=20"), PathOf("data"))
            .With(protocol => protocol with { Strategies = protocol.Strategies.Add(own) });

        var outcome = await Simulation.Simulation.RunAsync(study, new SimulationOptions { Output = PathOf("results") });

        Assert.Single(outcome.Results.Runs.Where(run => run.Arm == ArmNames.Federated).DistinctBy(run => run.ModelSha256));
        Assert.Contains("weight", Assert.ThrowsCode(ErrorCodes.ProtocolInvalid,
            () => study.With(p => p with { Inputs = p.Inputs with { Clinical = ["weight"] } })).Fault);
    }

    /// <summary>SCAFFOLD without its controls weighs all hospitals equally. A fixed point could hold neither extreme weight.</summary>
    [Theory]
    [InlineData(1e-12)]
    [InlineData(1e12)]
    public async Task The_weights_of_an_own_strategy_take_effect_whatever_their_size(double weight)
    {
        foreach (var (number, site) in DeployedConsortium.Sites.Index())
            TrainingWays.WriteHospital(PathOf("data"), site, 30 * (number + 1));
        var protocol = TrainingWays.Of("steps", "seeds=[1]", "reporting.bootstrap=20") with
        {
            Strategies =
            [
                new CustomStrategySpec { Name = "own", Description = "equal weights", Code = new Mean(_ => weight) },
                new ScaffoldSpec { Name = "equal", Weighting = ScaffoldWeighting.Uniform, HoldControlsAtZero = true },
                new FedAvgSpec { Name = "patients" },
            ],
        };

        await Simulation.Simulation.RunAsync(Study.Create(protocol, PathOf("data")), new SimulationOptions { Output = PathOf("results") });

        Assert.InRange(MeasureGap("equal"), 0, 1e-6);
        Assert.InRange(MeasureGap("patients"), 1e-3, 1);

        double MeasureGap(string other) => ReadScores("own").Zip(ReadScores(other), (own, theirs) => Math.Abs(own - theirs)).Max();

        IEnumerable<double> ReadScores(string strategy) =>
            PredictionsCsv.Read(PathOf("results", PredictionsCsv.FolderName, $"federated-{strategy}-seed1.csv"))
                .TestRows(ScopeNames.Site(new SiteId("west"))).Select(row => (double)row.Scores[0]);
    }

    [Theory]
    [InlineData(-1, true, "gave the weight -1")]
    [InlineData(0, true, "gave all hospitals the weight 0")]
    [InlineData(1, false, "not finite")]
    public async Task A_strategy_with_invalid_numbers_fails_and_is_named_as_the_cause(double weight, bool writes, string reason)
    {
        foreach (var site in DeployedConsortium.Sites)
            TrainingWays.WriteHospital(PathOf("data"), site, 20);
        var own = new CustomStrategySpec { Name = "own", Description = "a mistake", Code = new Mistaken(weight, writes) };
        var study = Study.Create(TrainingWays.Of("steps", "seeds=[1]") with { Strategies = [own] }, PathOf("data"));

        var fault = await Assert.ThrowsAsync<LamellaException>(() =>
            Simulation.Simulation.RunAsync(study, new SimulationOptions { Output = PathOf("results") }));

        Assert.Contains(reason, fault.Fault);
        Assert.Contains("check its code", fault.Remedy);
    }

    [Fact]
    public async Task An_own_encoder_fills_a_store_that_takes_no_other()
    {
        var painted = PaintedSlideBuilder.Build(new PaintedSlideOptions { OutputFolder = PathOf("painted"), Slides = 1, Width = 1200 });
        var (slides, store) = (Path.GetDirectoryName(painted[0].File)!, PathOf("store"));

        await Samples.OwnEncoder.Main([slides, store]);

        var features = BagFile.Read(Assert.Single(Directory.GetFiles(Path.Combine(store, "bags"), "*.h5"))).Features.ToArray();
        Assert.NotEmpty(features);
        // Each of a tile's three histograms sums to 1.
        Assert.All(features.Chunk(8), histogram => Assert.Equal(1, histogram.Sum(), 0.01));
        using var encoder = new Samples.OwnEncoder();
        Assert.Equal(1, SlideFeatures.Extract(slides, store, encoder).Kept);
        Assert.Contains("encoder", Assert.Throws<LamellaException>(() => SlideFeatures.Extract(slides, store)).Fault);
    }

    private sealed class Mistaken(double weight, bool writes) : ICustomStrategy
    {
        public double Weigh(long patients) => weight;

        public void Apply(ReadOnlySpan<float> model, ReadOnlySpan<double> meanChange, ReadOnlySpan<Memory<float>> state, Span<float> next)
        {
            if (writes)
                model.CopyTo(next);
        }
    }

    private sealed class Mean(Func<long, double> weigh) : ICustomStrategy
    {
        public double Weigh(long patients) => weigh(patients);

        public void Apply(ReadOnlySpan<float> model, ReadOnlySpan<double> meanChange, ReadOnlySpan<Memory<float>> state, Span<float> next)
        {
            for (var i = 0; i < model.Length; i++)
                next[i] = (float)(model[i] + meanChange[i]);
        }
    }
}
