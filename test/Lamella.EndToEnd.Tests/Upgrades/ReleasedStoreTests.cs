namespace Lamella.EndToEnd.Tests;

/// <summary>The slide store of every release stays in use under this program.</summary>
public sealed class ReleasedStoreTests
{
    [Theory]
    [MemberData(nameof(ReleaseFolders.All), MemberType = typeof(ReleaseFolders))]
    [Trait("Tier", "long")]
    public async Task Extraction_keeps_every_bag(string release)
    {
        using var folders = new ReleaseFolders(release);
        var isReal = release == ReleaseFolders.Latest;
        var bags = folders.HashFiles("store", "bags");

        // The first extraction finds the slides moved, the second finds them in their place.
        Assert.Equal((0, 6), await (isReal ? RunExtractionAsync(folders) : ExtractAsync(folders)));
        Assert.Equal((0, 6), await ExtractAsync(folders));
        Assert.Equal(bags, folders.HashFiles("store", "bags"));
    }

    [Theory]
    [MemberData(nameof(ReleaseFolders.All), MemberType = typeof(ReleaseFolders))]
    public async Task A_bag_without_its_row_is_kept_and_only_a_slide_with_other_settings_is_encoded(string release)
    {
        using var folders = new ReleaseFolders(release);
        using (var catalogue = SlideCatalogue.Open(folders.PathOf("store", "private", "catalogue.db")))
            catalogue.Remove("/srv/slides/alder-003.tif");
        File.WriteAllText(folders.PathOf("overrides.csv"), File.ReadAllText(folders.PathOf("overrides.csv")).Replace("240.5", "240"));

        Assert.Equal((1, 5), await ExtractAsync(folders));
    }

    /// <summary>A made-up vision transformer, which the release has added to its registry, has encoded two slides in each store.</summary>
    [Theory]
    [InlineData("float32", Traits = ["Tier", "long"])]
    [InlineData("fast8")]
    [InlineData("int8", Traits = ["Tier", "long"])]
    public async Task A_store_of_a_transformer_keeps_every_bag_and_takes_a_new_slide(string precision)
    {
        using var folders = new ReleaseFolders(ReleaseFolders.Latest);
        string PathOf(params string[] parts) => folders.PathOf(["encoded", .. parts]);
        var before = folders.HashFiles("encoded", precision, "bags");
        var contract = await File.ReadAllTextAsync(PathOf(precision, "contract.json"));
        File.Copy(folders.PathOf("slides", "alder-003.tif"), PathOf("slides", "alder-003.tif"));

        var (exit, output, errors) = await LamellaProcess.RunAsAsync(["env", $"{LamellaHome.Variable}={PathOf("home")}"],
            ["slides", "extract", PathOf("slides"), "--contract", PathOf($"{precision}.json"), "--out", PathOf(precision),
                LamellaCommand.Unconfined, "--json"]);

        Assert.True(exit == 0, errors);
        Assert.Equal((1, 2), ReadSummary(output));
        var after = folders.HashFiles("encoded", precision, "bags");
        Assert.Empty(before.Except(after));
        Assert.Equal(3, after.Count);
        Assert.Equal(contract, await File.ReadAllTextAsync(PathOf(precision, "contract.json")));
    }

    private static async Task<(int Made, int Kept)> RunExtractionAsync(ReleaseFolders folders) =>
        ReadSummary(await DeployedConsortium.DoAsync(folders.Extraction));

    private static (int Made, int Kept) ReadSummary(string output)
    {
        var summary = JsonElement.Parse(output).GetProperty("summary");
        return (summary.GetProperty("made").GetInt32(), summary.GetProperty("kept").GetInt32());
    }

    /// <summary>Does the job of the same command in the test's process.</summary>
    private static async Task<(int Made, int Kept)> ExtractAsync(ReleaseFolders folders)
    {
        var arguments = new Cli.SlideArguments();
        var parsed = arguments.AddTo(new System.CommandLine.Command("extract")).Parse(folders.ExtractionInputs);
        Assert.Empty(parsed.Errors);
        await using var executor = new InProcessExecutor();
        var report = await new WorkerQuestions(executor, folders.PathOf()).AskAsync(arguments.Job(parsed, folders.PathOf("store")),
            result => result.Slides?.Deserialize<SlidesExtracted>(), progress: null, CancellationToken.None);
        return (report.Summary.Made, report.Summary.Kept);
    }
}
