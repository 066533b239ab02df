namespace Lamella.EndToEnd.Tests;

/// <summary>Repeating a finished study changes no byte of its folder, and going on in it accuses nobody in the ledger.</summary>
public class RepeatedStudyTests : FolderTests
{
    [Theory]
    [InlineData("camelyon16-small.yaml")]
    [InlineData("tcga-brca.yaml")]
    [Trait("Tier", "long")]
    public async Task A_finished_sample_stays_as_it_is(string sample)
    {
        var data = sample == "tcga-brca.yaml" ? SharedData.RequireTcgaBrca() : SharedData.RequireCamelyon();
        var study = Study.Load(Path.Combine(SharedData.RepositoryRoot, "samples", sample), data, ["reporting.bootstrap=50"]);
        await AssertRepeatableAsync(study, new SimulationOptions { Output = PathOf("out"), Seeds = [42], Parallel = 2 });
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task Another_seed_goes_on_in_a_ledger_of_many_parts_without_a_refused_statement()
    {
        using var consortium = new TableConsortium(rounds: 40);
        var options = new SimulationOptions { Output = consortium.Output("out"), Parallel = 2 };
        var study = Study.Load(consortium.StudyFile, consortium.Data);
        await AssertRepeatableAsync(study, options);
        var before = EventsIn(options.Output).Count;
        Assert.True(before > 512, "The ledger comes in several parts.");

        await AssertRepeatableAsync(study, options with { Seeds = [2] });
        var added = EventsIn(options.Output)[before..];
        Assert.DoesNotContain(added, e => e is StatementRefused or WorkFailed);
        Assert.All(added.OfType<UpdateSubmitted>(), e => Assert.Equal(2UL, e.Run.Seed));
    }

    private static async Task AssertRepeatableAsync(Study study, SimulationOptions options)
    {
        var first = await Simulation.Simulation.RunAsync(study, options);
        var before = Hashes(options.Output);
        var notes = new Notes();
        var second = await Simulation.Simulation.RunAsync(study, options with { Command = "another", Parallel = 1, Progress = notes });
        Assert.Contains($"seeds {string.Join(", ", second.Results.Runs.Select(r => r.Seed).Distinct().Order())}.", notes.Last);
        Assert.Equal(before, Hashes(options.Output));
        Assert.Equal(first.Results.Runs.Select(r => r.ModelSha256), second.Results.Runs.Select(r => r.ModelSha256));
    }

    private static List<LedgerEvent> EventsIn(string output)
    {
        using var store = new SqliteEventStore(Path.Combine(output, "state", "federation", "ledger.db"));
        return [.. store.Read(0).Select(e => EventEncoding.Decode(e.Body.AsSpan()))];
    }

    private static SortedDictionary<string, string> Hashes(string folder) => new(
        Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .ToDictionary(f => Path.GetRelativePath(folder, f), f => Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(f)))),
        StringComparer.Ordinal);

    private sealed class Notes : ISimulationProgress
    {
        public string Last { get; private set; } = "";

        public void WriteNote(string text) => Last = text;
    }
}
