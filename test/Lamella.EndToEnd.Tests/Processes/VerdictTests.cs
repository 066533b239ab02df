namespace Lamella.EndToEnd.Tests;

/// <summary>The totals have what a verdict needs, so that a deployed study answers as a simulated one does.</summary>
public class VerdictTests
{
    private static readonly FeatureContract Contract =
        new() { EncoderSha256 = "builtin:test:1", MicronsPerPixel = 1, TileSize = 112, Preprocessing = "none", Dimension = 4 };

    /// <param name="hasSlides">Whether patients have tiles, too, described in one row each, as in the study of the demo.</param>
    [Theory]
    [InlineData(false, Explicit = true)]
    [InlineData(true)]
    [Trait("Tier", "long")]
    public async Task A_regression_between_hospitals_gets_the_answer_of_the_simulated_one(bool hasSlides)
    {
        using var hospitals = new TableConsortium(rounds: 12, patients: 80);
        File.WriteAllText(hospitals.StudyFile, File.ReadAllText(hospitals.StudyFile)
            .Replace("seeds: [1]", "seeds: [1, 2, 3, 4, 5]")
            .Replace("{head: mlp, hidden: [16], dropout: 0.3}", "{head: logistic}")
            .Replace("  - {kind: fedavg}\n", "")
            .Replace("{kind: fedyogi, serverLearningRate: 0.05}", "{kind: lbfgs}")
            .Replace("{bootstrap: 50}", "{bootstrap: 50, verdict: {margin: 0.1}}"));
        if (hasSlides)
            AddSlides(hospitals);
        await using var consortium = new DeployedConsortium(hospitals.StudyFile, hospitals.Data) { Processes = [] };
        await consortium.ProposeAsync();
        await consortium.FixSecretsAsync();
        foreach (var site in consortium.Hospitals)
            await consortium.ApproveAsync(site);
        var models = await consortium.FetchAsync();
        Assert.Equal(await consortium.SimulateAsync(), models);
        consortium.AssertSameFigures();

        Assert.Contains(AssertSameAnswers(consortium), comparison => comparison.Verdict is not null);
    }

    /// <summary>Six regions, of which some tested too few deaths for an answer of their own.</summary>
    [Fact(Explicit = true)]
    public async Task Survival_in_six_regions_gets_the_answer_of_the_simulated_study()
    {
        const string Split = "dataset_creation_scripts/train_test_split.csv";
        var table = SharedData.RequireTcgaBrca();
        var samples = Path.Combine(SharedData.RepositoryRoot, "samples");
        using var data = new TemporaryFolder();
        string[] regions = [.. Enumerable.Range(0, 6).Select(i => $"region-{i}")];
        foreach (var region in regions)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(data.File(region, Split))!);
            File.Copy(Path.Combine(samples, "tcga-brca", region + ".map.yaml"), data.File(region, "map.yaml"));
            File.Copy(Path.Combine(table, "brca.csv"), data.File(region, "brca.csv"));
            File.Copy(Path.Combine(table, Split), data.File(region, Split));
        }

        await using var consortium = new DeployedConsortium(Path.Combine(samples, "tcga-brca-regression.yaml"), data.FullName)
        {
            Processes = [],
            Name = "tcga-brca",
            Hospitals = regions,
            Set = ["training.rounds=8", "seeds=[42, 43]"]
        };
        await consortium.ProposeAsync();

        // With so few deaths, some noise would withhold the difference.
        await consortium.FixSecretsAsync();
        foreach (var region in regions)
            await consortium.ApproveAsync(region);
        var models = await consortium.FetchAsync();
        Assert.Equal(await consortium.SimulateAsync(table), models);
        Assert.NotEmpty(AssertSameAnswers(consortium));

        // The models are the same, so what they reach on all patients together is known from the simulated study.
        var all = StudyFiles.Read(consortium.PathOf("simulated"))!.Findings.AllFigures.Arms
            .Single(s => s is { Arm.Kind: ArmKind.Federated, Scope.Kind: FigureKind.Overall });
        Assert.InRange(all.Value!.Value, 0.835, 1);
    }

    /// <summary>What the fetched and the simulated study say of the federated model and the hospitals' own.</summary>
    private static List<ArmDifference> AssertSameAnswers(DeployedConsortium consortium)
    {
        var (deployed, simulated) = (OwnModels("fetched"), OwnModels("simulated"));
        Assert.Equal(simulated.Select(c => (c.Scope, c.Verdict, c.Level, c.IsAtChance)),
            deployed.Select(c => (c.Scope, c.Verdict, c.Level, c.IsAtChance)));
        Assert.All(deployed.Zip(simulated), pair =>
        {
            // Hospitals sign four decimals, and what the verdict needs in full.
            Assert.Equal(pair.Second.Value ?? 0, pair.First.Value ?? 0, pair.First.Verdict is null ? 1e-4 : 1e-9);
            Assert.Equal(pair.Second.Low ?? 0, pair.First.Low ?? 0, 1e-9);
            Assert.Equal(pair.Second.High ?? 0, pair.First.High ?? 0, 1e-9);
        });
        return deployed;

        List<ArmDifference> OwnModels(string output) =>
            [.. StudyFiles.Read(consortium.PathOf(output))!.Findings.AllFigures.Differences
                .Where(c => c.Against == "own-model")];
    }

    /// <summary>Gives each patient a bag of tiles that show a part of what the table says.</summary>
    private static void AddSlides(TableConsortium hospitals)
    {
        const string clinical = "clinical: all, standardise: federated";
        File.WriteAllText(hospitals.StudyFile, File.ReadAllText(hospitals.StudyFile).Replace(clinical,
            clinical + ", fusion: early, bags: {dimension: 4, standardise: federated, pool: [mean, spread, quartiles]}"));
        foreach (var site in DeployedConsortium.Sites)
        {
            var folder = Path.Combine(hospitals.Data, site);
            Directory.CreateDirectory(Path.Combine(folder, "bags"));
            File.AppendAllText(Path.Combine(folder, "map.yaml"), "bags: bags\n");
            foreach (var row in File.ReadLines(Path.Combine(folder, "table.csv")).Skip(1).Select(line => line.Split(',')))
            {
                var random = new RandomStream(4, row[0], "verdict-tests", 0);
                var features = new float[6 * 4];
                for (var i = 0; i < features.Length; i++)
                    features[i] = float.Parse(row[1 + (i % 3)], CultureInfo.InvariantCulture) + (float)random.NextGaussian();
                BagFile.Write(Path.Combine(folder, "bags", row[0] + ".h5"), new FeatureBag(row[0], 6, features, Contract));
            }
        }
    }
}
