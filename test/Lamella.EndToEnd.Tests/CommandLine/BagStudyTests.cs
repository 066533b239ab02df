namespace Lamella.EndToEnd.Tests;

/// <summary>Bags that must not be trained on, as a study meets them.</summary>
public sealed class BagStudyTests : FolderTests
{
    private static readonly FeatureContract Contract =
        new() { EncoderSha256 = "builtin:test:1", MicronsPerPixel = 0.5, TileSize = 224, Preprocessing = "none", Dimension = 6 };

    public BagStudyTests()
    {
        foreach (var site in new[] { "north", "south" })
        {
            Directory.CreateDirectory(PathOf("data", site, "bags"));
            File.WriteAllText(PathOf("data", site, "map.yaml"), "tables:\n  - {file: table.csv, patient: id}\nbags: bags\n");
            File.WriteAllLines(PathOf("data", site, "table.csv"),
                Enumerable.Range(0, 12).Select(i => $"{site}{i},{i % 2}").Prepend("id,y"));
            for (var i = 0; i < 12; i++)
                WriteBag(site, i, Contract);
        }

        File.WriteAllText(PathOf("study.yaml"), """
            study: bags
            title: Two hospitals with bags
            seeds: [1]
            sites: [{id: north}, {id: south}]
            dictionary:
              - {name: y, meaning: outcome, type: code, codes: [0, 1], knownAt: later}
            task: {kind: binary, outcome: y, positive: 1}
            inputs: {bags: {dimension: 6}}
            split: {kind: seeded, testShare: 0.3}
            model: {head: deepmil, width: 8, attention: 8, hidden: [6]}
            training: {rounds: 2, roundSteps: 3, batch: 4, optimiser: {kind: adam, learningRate: 0.01}}
            strategies: [{kind: fedavg}]
            reporting: {bootstrap: 20}
            """);
    }

    [Fact]
    public async Task Sites_with_different_contracts_are_refused_before_training_and_site_and_field_are_named()
    {
        for (var i = 0; i < 12; i++)
            WriteBag("south", i, Contract with { MicronsPerPixel = 0.25 });
        var (exit, _, errors) = await SimulateAsync("out");
        Assert.Equal(1, exit);
        Assert.StartsWith("LML3002", errors);
        Assert.Contains("south", errors);
        Assert.Contains("um/px", errors);
        Assert.False(Directory.Exists(PathOf("out")));
    }

    [Fact]
    public async Task A_finished_model_of_tiles_is_tested_on_all_patients_of_a_hospital()
    {
        Assert.Equal(0, (await SimulateAsync("out")).Exit);
        var model = Directory.GetFiles(PathOf("out", "models"), "federated-*").Single();
        await DeployedConsortium.DoAsync("study", "evaluate", model, "--protocol", PathOf("study.yaml"), "--sites", "south", "--out",
            PathOf("again.yaml"));
        await DeployedConsortium.DoAsync("simulate", PathOf("again.yaml"), "--data", PathOf("data"), "--out", PathOf("tested"));
        var run = Assert.Single(ResultsFile.ReadResults(PathOf("tested", ResultsFile.ResultsName)).Runs);
        Assert.Equal(12, run.Metrics.First(m => m.Name == MetricNames.Auc).N);
    }

    [Fact]
    public async Task A_cut_off_bag_is_refused_with_its_code()
    {
        var bag = PathOf("data", "south", "bags", "south3.h5");
        await File.WriteAllBytesAsync(bag, (await File.ReadAllBytesAsync(bag))[..300]);
        var (exit, _, errors) = await SimulateAsync("out");
        Assert.Equal(1, exit);
        Assert.StartsWith("LML3001", errors);
        Assert.Contains("south3.h5", errors.Replace("\n", ""));
    }

    [Fact]
    public async Task A_feature_that_is_not_a_number_stops_the_study_with_its_code_and_no_results()
    {
        // Our own writer refuses a NaN, so the file is written with a mark that is then overwritten.
        const float mark = 12345.5f;
        WriteBag("south", 3, Contract, mark);
        var bag = PathOf("data", "south", "bags", "south3.h5");
        var bytes = await File.ReadAllBytesAsync(bag);
        BitConverter.GetBytes(float.NaN).CopyTo(bytes, bytes.AsSpan().IndexOf(BitConverter.GetBytes(mark)));
        await File.WriteAllBytesAsync(bag, bytes);
        var (exit, _, errors) = await SimulateAsync("out");
        Assert.Equal(1, exit);
        Assert.StartsWith("LML3003", errors);
        Assert.False(File.Exists(PathOf("out", "results.json")));
    }

    [Fact]
    public async Task Bags_made_anew_with_another_encoder_do_not_go_on_in_the_same_folder()
    {
        Assert.Equal(0, (await SimulateAsync("out")).Exit);
        foreach (var site in new[] { "north", "south" })
        {
            for (var i = 0; i < 12; i++)
                WriteBag(site, i, Contract with { MicronsPerPixel = 0.25 });
        }

        var (exit, _, errors) = await SimulateAsync("out");
        Assert.Equal(1, exit);
        Assert.StartsWith("LML5001", errors);
    }

    /// <summary>Ill patients have as many tiles above 0 as healthy ones have below, and a far tile that hides this from the mean.</summary>
    [Theory]
    [InlineData("site")]
    [InlineData("federated")]
    [InlineData("harmonised")]
    public async Task The_share_of_tiles_above_the_mean_tells_what_the_mean_does_not(string scaling)
    {
        foreach (var site in new[] { "north", "south" })
        {
            for (var i = 0; i < 12; i++)
            {
                var sign = i % 2 == 0 ? -1 : 1;
                int[] tiles = [sign, sign, sign, sign, -4 * sign];
                BagFile.Write(PathOf("data", site, "bags", $"{site}{i}.h5"), new FeatureBag($"{site}{i}", 5,
                    tiles.SelectMany(x => Enumerable.Repeat((float)x, Contract.Dimension)).ToArray(), Contract));
            }
        }

        var study = Study.Load(PathOf("study.yaml"), PathOf("data"),
            [$"inputs.bags={{dimension: 6, pool: [share, mean], standardise: {scaling}}}", "model={head: logistic}",
                "strategies=[{kind: lbfgs}]"]);
        var results = (await Simulation.Simulation.RunAsync(study, new SimulationOptions { Output = PathOf("out") })).Results;
        Assert.Equal(1, results.Runs.Single(r => r.Arm == ArmNames.Federated).Metrics[0].Value);
    }

    private Task<(int Exit, string Output, string Errors)> SimulateAsync(string output) =>
        LamellaCommand.RunAsync("simulate", PathOf("study.yaml"), "--data", PathOf("data"), "--out", PathOf(output));

    private void WriteBag(string site, int patient, FeatureContract contract, float first = 0)
    {
        var random = new RandomStream(1, site, "bag-study", (ulong)patient);
        var features = new float[5 * contract.Dimension];
        for (var i = 0; i < features.Length; i++)
            features[i] = (float)random.NextGaussian();
        features[0] = first;
        BagFile.Write(PathOf("data", site, "bags", $"{site}{patient}.h5"), new FeatureBag($"{site}{patient}", 5, features, contract));
    }
}
