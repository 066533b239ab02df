namespace Lamella.EndToEnd.Tests;

/// <summary>The slide store and the running federation of every release go on under this program.</summary>
public sealed class ReleasedStoreTests
{
    [Theory]
    [MemberData(nameof(ReleaseFolders.All), MemberType = typeof(ReleaseFolders))]
    public async Task Extraction_keeps_every_bag_and_the_study_ends_in_the_same_model_under_its_approvals(string release)
    {
        using var folders = new ReleaseFolders(release);
        var bags = folders.HashFiles("store", "bags");

        // The first extraction finds the slides moved, the second finds them in their place.
        Assert.Equal((0, 6), await ExtractAsync(folders));
        Assert.Equal((0, 6), await ExtractAsync(folders));
        Assert.Equal(bags, folders.HashFiles("store", "bags"));

        // Both sites approved a cohort with this store. Nobody approves again.
        var run = await folders.FinishAsync("tables", "continued");

        Assert.Equal("completed", run.GetProperty("status").GetString());

        // Another processor than the recording one may round differently.
        Assert.Equal(ReadModel(folders.PathOf("fetched")), ReadModel(folders.PathOf("continued")), (a, b) => Math.Abs(a - b) < 1e-5);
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

    private static async Task<(int Made, int Kept)> ExtractAsync(ReleaseFolders folders)
    {
        var summary = JsonElement.Parse(await DeployedConsortium.DoAsync(folders.Extraction)).GetProperty("summary");
        return (summary.GetProperty("made").GetInt32(), summary.GetProperty("kept").GetInt32());
    }

    private static float[] ReadModel(string results)
    {
        using var file = File.OpenRead(Path.Combine(results, "models", "federated-FedAvg-seed1.safetensors"));
        return Safetensors.Read(file, UpdateLayout.ShapeOf(ResultsProtocol.Read(results)).Manifest, "The model");
    }
}
