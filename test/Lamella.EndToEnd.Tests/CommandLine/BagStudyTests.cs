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

    [Theory]
    [InlineData("federated", "", 0)]
    [InlineData("federated", "models", 2, Explicit = true)]
    [InlineData("federated", "models passport", 2)]
    [Trait("Tier", "long")]
    public async Task Only_the_worker_reads_patients_and_its_page_has_the_simulations_results(string scaling, string without, int computed)
    {
        await DeployedConsortium.DoAsync("simulate", PathOf("study.yaml"), "--data", PathOf("data"), "--out", PathOf("out"), "--set",
            $"inputs.bags.standardise={scaling}", "reporting.minimumCell=2");
        foreach (var folder in without.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            File.Delete(PathOf("out", folder, StartSpec.ScalingName));
        var study = Study.LoadResults(PathOf("out"), PathOf("data"));

        Directory.Move(PathOf("data"), PathOf("away"));
        var arms = StudyExplainer.CreateJob(study, PathOf("out"), new SiteId("south"), seed: null, PathOf("cases")) with { Cases = 12 };
        Directory.Move(PathOf("away"), PathOf("data"));
        Assert.Equal(computed, arms.ScaledBy.Length);
        Assert.Equal(computed > 0, ExplainJobBuilder.From(arms).Build().Reads.Contains(PathOf("data", "north", "table.csv")));
        await using var worker = new InProcessExecutor();
        await new WorkerQuestions(worker, PathOf("jobs")).AskAsync(arms, result => result.Applied, null, CancellationToken.None);

        var rows = File.ReadLines(Directory.GetFiles(PathOf("out", PredictionsCsv.FolderName), "federated-*").Single())
            .Select(line => line.Split(',')).Where(cells => cells.Contains("south"));
        var cases = JsonElement.Parse(File.ReadAllText(PathOf("cases", CaseBookFiles.Index))["book.open(".Length..^3]).GetProperty("cases");
        Assert.NotEqual(0, cases.GetArrayLength());
        Assert.Equal(rows.Select(cells => double.Parse(cells[^1])).Order(),
            cases.EnumerateArray().Select(entry => entry.GetProperty("scores")[0].GetDouble()).Order(), (a, b) => Math.Abs(a - b) < 1e-4);
    }

    [Fact]
    public async Task A_folder_is_marked_for_the_studies_whose_files_it_contains()
    {
        Assert.Equal(0, (await SimulateAsync("out")).Exit);
        await using var worker = new InProcessExecutor();

        Assert.Equal(["first"], await ExplainAsync(cases: 0, "first"));
        Assert.Equal(["second"], await ExplainAsync(cases: 1, "second"));
        Assert.Equal(["second", "third"], await ExplainAsync(cases: 0, "third"));
        Assert.Empty(await ExplainAsync(cases: 1));

        async Task<IReadOnlyList<string>> ExplainAsync(int cases, params ImmutableArray<string> studies)
        {
            var job = new ExplainJobBuilder(new PassportModel(ResultsPassport.Find(PathOf("out"))),
                new SiteMap { Tables = [], Bags = PathOf("data", "south", "bags") }, "", PathOf("cases"))
                .WithPage(cases, regions: null, new PageChoices()).PurgedWith(studies).Build();
            await new WorkerQuestions(worker, PathOf("jobs")).AskAsync(job, result => result.Applied, null, CancellationToken.None);
            return new CaseBookFiles(job.Output).ReadStudies();
        }
    }

    [Fact]
    public async Task A_check_returns_the_error_of_each_site_without_printing()
    {
        Assert.True(StudyChecker.Check(PathOf("study.yaml"), PathOf("data"), [], policyFile: null).IsPassed);
        await File.WriteAllTextAsync(PathOf("data", "south", "map.yaml"), "tables:\n  - {file: table.csv, patient: id}\n",
            TestContext.Current.CancellationToken);

        var found = StudyChecker.Check(PathOf("study.yaml"), PathOf("data"), [], policyFile: null);

        Assert.False(found.IsPassed);
        Assert.Equal([("south", ErrorCodes.MapInvalid)], found.Faults.Select(f => (f.Site.Value, f.Fault.Code)));
    }

    [Fact]
    public async Task A_cut_off_bag_is_named_and_left_out()
    {
        var bag = PathOf("data", "south", "bags", "south3.h5");
        await File.WriteAllBytesAsync(bag, (await File.ReadAllBytesAsync(bag))[..300]);

        await AssertLeftOutAsync("south3.h5");
    }

    [Fact]
    public async Task A_bag_with_a_feature_that_is_not_a_number_is_named_and_left_out()
    {
        // Our own writer refuses a NaN, so the file is written with a mark that is then overwritten.
        const float mark = 12345.5f;
        WriteBag("south", 3, Contract, mark);
        var bag = PathOf("data", "south", "bags", "south3.h5");
        var bytes = await File.ReadAllBytesAsync(bag);
        BitConverter.GetBytes(float.NaN).CopyTo(bytes, bytes.AsSpan().IndexOf(BitConverter.GetBytes(mark)));
        await File.WriteAllBytesAsync(bag, bytes);

        await AssertLeftOutAsync("south3.h5");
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
                "strategies=[{kind: lbfgs}]", "reporting.minimumCell=1"]);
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

    private async Task AssertLeftOutAsync(string bag)
    {
        Assert.Equal(0, (await SimulateAsync("out")).Exit);
        var leftOut = File.ReadLines(PathOf("out", Inventory.FileName)).Where(line => line.StartsWith("file,") && line.Contains(",no,"));
        Assert.Matches($"{bag}.*damaged", Assert.Single(leftOut));
    }
}
