namespace Lamella.EndToEnd.Tests;

/// <summary>What researchers and hospitals are told about a study's privacy. It informs, and never refuses.</summary>
public sealed class PrivacyAuditTests : IDisposable
{
    private const string Noise = "privacy={epsilon: 5}";

    private static readonly string[] Regression =
    [
        "model={head: logistic}", "strategies=[{kind: lbfgs}]", "inputs.standardise=federated", "training.rounds=20", "training.batch=16",
        "reporting.minimumCell=5", "runs=deployed",
    ];

    private readonly TableConsortium hospitals = new(patients: 80);

    /// <summary>Declares the numbers' scale, which a study with noise needs.</summary>
    public PrivacyAuditTests() => File.WriteAllText(hospitals.StudyFile,
        File.ReadAllText(hospitals.StudyFile).Replace("type: number,", "type: number, typical: 0, spread: 1,"));

    public void Dispose() => hospitals.Dispose();

    [Fact]
    public async Task A_cross_validation_is_one_masked_run_and_is_audited_on_all_hospitals() => AssertHas(
        await CheckAsync([.. Regression, "seeds=[1, 2, 3, 4, 5]", "split={kind: cross-validation}"]),
        "trainings   1 federated, with 26 fits", "only sums over at least 3 hospitals", "no guarantee", "before masking",
        "train and test are the same patients", "% of the training patients from the sums", "Measured on 240 patients");

    [Fact]
    public async Task With_noise_it_says_what_the_line_changes_promises_and_costs()
    {
        var output = await CheckAsync([.. Regression, Noise]);
        AssertHas(output, "differential privacy with epsilon 5", "at most 44 %", "Accuracy to expect: AUC 0.");
        Assert.DoesNotContain("WARNING", output);
        Assert.Contains("Who took part: in a trial", output);
    }

    [Theory]
    [InlineData("50", "allows most training patients to be recognised")]
    [InlineData("0.01", "the noise leaves the model near chance")]
    public async Task A_guarantee_of_no_use_is_a_warning(string epsilon, string warning) =>
        AssertHas(await CheckAsync([.. Regression, "runs=simulated", $"privacy={{epsilon: {epsilon}}}"]), warning);

    [Fact]
    public async Task A_network_gets_no_promise_beyond_its_masks() =>
        AssertHas(await CheckAsync([]), "only sums over at least 3 hospitals", "beyond ordinary prediction");

    [Fact]
    public async Task No_figure_depends_on_a_test_patient()
    {
        foreach (var map in Directory.EnumerateFiles(hospitals.Data, "map.yaml", SearchOption.AllDirectories))
            File.AppendAllText(map, "split: {column: part, train: train, test: test}\n");
        Rewrite((line, row) => $"{line},{(row == 0 ? "part" : row > 60 ? "test" : "train")}");
        string[] settings = [.. Regression, "split={kind: column}"];
        async Task<List<string>> ReadFiguresAsync() =>
        [
            .. (await CheckAsync(settings) + await CheckAsync([.. settings, Noise]))
                .Split('\n').Where(line => line.StartsWith("Who took part: In", StringComparison.Ordinal) || line.Contains("to expect")),
        ];
        var before = await ReadFiguresAsync();
        Rewrite((line, row) => row > 60 ? $"{line.Split(',')[0]},{row % 3},{row % 5},{row % 7},{row % 2},test" : line);
        Assert.Equal(2, before.Count);
        Assert.Equal(before, await ReadFiguresAsync());
    }

    [Fact]
    public async Task A_hospital_reads_its_own_figures_before_it_approves_and_its_earlier_studies_before_the_next()
    {
        string[] settings = [.. Regression, "split={kind: cross-validation}"];
        await using var consortium = new DeployedConsortium(hospitals.StudyFile, hospitals.Data) { Processes = [], Set = settings };
        await consortium.BeginAsync();
        var home = consortium.PlaceOf("north");
        string[] own = ["each is tested by a fit on others", "this hospital's 80 patients alone", "one attack found", "before masking",
            "The final model alone gave the outcome"];
        AssertHas(await DeployedConsortium.DoAsync("site", "check", home, "small", "--cohort", "all", "--quiet"), own);
        AssertHas(await File.ReadAllTextAsync(consortium.PathOf("dossiers", "north", "dossier.json")), own);
        await consortium.FetchAsync();

        async Task<string> ReviewAsync(string study, params string[] changes)
        {
            await DeployedConsortium.DoAsync(["study", "propose", hospitals.StudyFile, "--at", consortium.Coordinator, "--purpose",
                "a test", "--by", "test", .. changes.Append($"study={study}").SelectMany(s => (string[])["--set", s])]);
            await consortium.HearOfStudyAsync("north", study);
            await DeployedConsortium.DoAsync("site", "review", home, study, "--cohort", "all", "--out", consortium.PathOf(study));
            return await File.ReadAllTextAsync(consortium.PathOf(study, "dossier.json"));
        }

        AssertHas(await ReviewAsync("again", settings), "small. No guarantee", "Up to 1 in masked studies", "Unconfirmed: south, west");
        AssertHas(await ReviewAsync("noised", [.. Regression, Noise]), "at most 44 %", "This study has epsilon 5");

        // Under noise no exact number of training patients leaves, whatever the policy allows.
        await File.AppendAllTextAsync(new SiteFolder(home).Policy, "\ntellCounts: true\n");
        AssertHas(await DeployedConsortium.DoAsync("site", "check", home, "noised", "--cohort", "all"), ", no numbers.");
    }

    private static void AssertHas(string output, params string[] parts) => Assert.All(parts, part => Assert.Contains(part, output));

    private void Rewrite(Func<string, int, string> change)
    {
        foreach (var table in Directory.EnumerateFiles(hospitals.Data, "table.csv", SearchOption.AllDirectories))
            File.WriteAllLines(table, File.ReadAllLines(table).Select(change));
    }

    private async Task<string> CheckAsync(string[] settings)
    {
        var (exit, output, errors) = await LamellaCommand.RunAsync(
            ["study", "check", hospitals.StudyFile, "--data", hospitals.Data, .. settings.SelectMany(s => (string[])["--set", s])]);
        Assert.True(exit == 0, output + errors);
        return output;
    }
}
