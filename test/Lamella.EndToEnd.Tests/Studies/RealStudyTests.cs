namespace Lamella.EndToEnd.Tests;

/// <summary>The samples on real data, shortened: fewer seeds than the benchmarks, through the researcher's interface.</summary>
[Trait("Tier", "long")]
public class RealStudyTests
{
    [Fact(Explicit = true)]
    public async Task Tcga_brca_with_federated_standardisation_is_steady_and_reaches_the_published_level()
    {
        var results = await RunAsync("tcga-brca.yaml", SharedData.RequireTcgaBrca(), [42, 43, 44],
            "inputs.standardise=federated", "baselines.local=false", "baselines.ensemble=false");
        var average = Values(results, ArmNames.Federated, "FedAvg", "cindex");
        Assert.All(average, v => Assert.InRange(v, 0.80, 1));
        Assert.InRange(average.Max() - average.Min(), 0, 0.06);
    }

    [Fact]
    public async Task Camelyon16_slide_features_pass_the_sanity_check()
    {
        var results = await RunAsync("camelyon16.yaml", SharedData.RequireCamelyon(), [42, 43]);
        Assert.InRange(Values(results, ArmNames.Federated, "FedAvg", "auc").Average(), 0.975, 1);
        Assert.InRange(Values(results, ArmNames.Pooled, null, "auc").Average(), 0.975, 1);
    }

    [Fact(Explicit = true)]
    public async Task Camelyon16_with_twenty_training_slides_a_hospital_gains_from_joining()
    {
        var results = await RunAsync("camelyon16-small.yaml", SharedData.RequireCamelyon(), [42, 43, 44, 45, 46, 47]);
        var together = Values(results, ArmNames.Federated, "FedAvg", "auc").Average();

        // The runs have an own model's figure only at its hospital.
        SiteId[] sites = [new("rumc"), new("umcu")];
        var joined = sites.Average(site => Values(results, ArmNames.Federated, "FedAvg", "auc", site).Average());
        var alone = sites.Average(site => Values(results, ArmNames.Local(site), null, "auc", site).Average());
        Assert.True(joined > alone, $"together {joined}, alone {alone}");
        Assert.InRange(together, Values(results, ArmNames.Pooled, null, "auc").Average() - 0.02, 1);
    }

    [Fact(Explicit = true)]
    public async Task Idc_tiles_become_bags_and_tile_scores_find_the_carcinoma()
    {
        using var folder = new TemporaryFolder();
        var index = TileIndex.Read(SharedData.Require("idc", "index.csv"),
            new TileIndexOptions { LabelColumn = "label", Carry = ["id_block"] });
        using (var encoder = new OnnxEncoder(SharedData.Require("backbone", "squeezenet1_1_features.onnx"),
            new OnnxEncoderOptions { MicronsPerPixel = 4, TileSize = 50 }))
            BagBuilder.Run(new BagBuildOptions
            {
                TileFolder = SharedData.Require("idc"),
                Index = index,
                Encoder = encoder,
                OutputFolder = folder.FullName,
                PositiveShare = 0.25
            });

        var results = await RunAsync("idc.yaml", folder.FullName, [42, 43], "baselines.local=false", "baselines.ensemble=false",
            "baselines.pooled=false");
        Assert.InRange(Values(results, ArmNames.Federated, "FedAvg", "tileAuc").Average(), 0.75, 1);
        Assert.InRange(Values(results, ArmNames.Federated, "FedAvg", "auc").Average(), 0.58, 1);
    }

    [Fact(Explicit = true)]
    public async Task Musk1_folds_reach_the_published_accuracy_within_its_spread()
    {
        using var folder = new TemporaryFolder();
        InstanceImport.Run(
            new InstanceImportOptions { File = SharedData.Require("mil", "musk1.csv"), OutputFolder = folder.FullName, DivideBy = 100 });
        var results = await RunAsync("musk1.yaml", folder.FullName, [], "baselines.pooled=false", "split.folds=3");
        Assert.InRange(Values(results, ArmNames.Federated, "FedAvg", "accuracy").Average(), 0.7, 1);
    }

    [Fact(Explicit = true)]
    public async Task Permuted_labels_teach_nothing()
    {
        var results = await RunAsync("camelyon16.yaml", SharedData.RequireCamelyon(), [.. Enumerable.Range(1, 8).Select(s => (ulong)s)],
            "reporting.permuteOutcome=true", "baselines.local=false", "baselines.ensemble=false", "baselines.pooled=false");
        var values = Values(results, ArmNames.Federated, "FedAvg", "auc");
        var mean = values.Average();
        var error = Math.Sqrt(values.Sum(v => (v - mean) * (v - mean)) / (values.Count - 1) / values.Count);
        Assert.InRange(0.5, mean - (2.36 * error), mean + (2.36 * error)); // Student's t, 7 degrees of freedom, 95 %
    }

    private static async Task<StudyResults> RunAsync(string sample, string data, IReadOnlyList<ulong> seeds, params string[] overrides)
    {
        using var output = new TemporaryFolder();
        var study = Study.Load(Path.Combine(SharedData.RepositoryRoot, "samples", sample), data, [.. overrides, "reporting.bootstrap=50"]);
        var outcome = await Simulation.Simulation.RunAsync(study,
            new SimulationOptions { Output = output.File("out"), Seeds = seeds, Parallel = 2 });
        return outcome.Results;
    }

    private static List<double> Values(StudyResults results, string arm, string? strategy, string metric, SiteId? site = null) =>
    [
        .. results.Runs.Where(r => r.Arm == arm && r.Strategy == strategy).SelectMany(r => r.Metrics)
            .Where(m => m.Scope == (site is { } own ? ScopeNames.Site(own) : ScopeNames.Pooled) && m.Name == metric)
            .Select(m => m.Value!.Value),
    ];
}
