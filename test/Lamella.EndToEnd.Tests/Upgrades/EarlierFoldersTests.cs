namespace Lamella.EndToEnd.Tests;

/// <summary>
/// The folders of a coordinator and two hospitals, killed in round 6 of 40 under the program of December 2026: before sites drew under
/// secrets, before there was a register of releases, before new sites were admitted. The program of today takes them up.
/// </summary>
public sealed class EarlierFoldersTests
{
    internal const string Archive = "earlier-folders";

    [Fact]
    public async Task A_study_that_was_interrupted_goes_on_to_its_end()
    {
        using var folders = new ReleaseFolders(Archive, writtenIn: "/hospital");
        await using var federation = folders.Install();

        await federation.StartAsync();
        var run = await federation.FinishAsync("small", "fetched");

        Assert.Equal(("completed", 40), (run.GetProperty("status").GetString(), run.GetProperty("round").GetInt32()));

        // Who was in the training set when it began still is: a new draw would test the model on patients it has learnt from.
        Assert.All(ReleaseFolders.Sites, s => Assert.Empty(Directory.EnumerateFiles(folders.PathOf(s, "studies"), "*.secret")));
    }
}
