namespace Lamella.Coordinator.Tests;

/// <summary>
/// kill -9 of a real process that runs rounds on SQLite and files, and is started again.
/// </summary>
public class KilledProcessTests : FolderTests
{
    /// <param name="step">Distance of the writes that are tried.</param>
    [Theory]
    [InlineData(5)]
    [InlineData(1, Explicit = true)]
    [Trait("Tier", "long")]
    public void Killed_after_any_durable_write_of_the_coordinator_the_run_ends_with_the_same_model(int step)
    {
        var undisturbed = RoundsProbe.Drawing.Train(PathOf("undisturbed"))[0];
        // Entries of the ledger, those that follow from one another in one write, and models, server state and updates beside it.
        Assert.InRange(undisturbed.Writes, (undisturbed.Entries / 2) + 10, undisturbed.Entries + 10);

        string[] places = [.. Enumerable.Range(0, undisturbed.Writes / step).Select(write => PathOf($"killed-{write}"))];
        TestContext.Current.TestOutputHelper!.WriteLine($"killed after {places.Length} of {undisturbed.Writes} durable writes");
        Parallel.For(0, places.Length, new ParallelOptions { MaxDegreeOfParallelism = 2 },
            i => Assert.True(RoundsProbe.Drawing.TrainUntilKilled(places[i], coordinator: (i + 1) * step, sites: 0)));
        var ended = RoundsProbe.Drawing.Train(places);
        Assert.Equal(places.Length, ended.Count);
        Assert.All(ended, run => Assert.Equal(("Completed", undisturbed.Model), (run.Status, run.Model)));
        Assert.All(places, RequireWhole);
    }

    [Fact]
    [Trait("Tier", "long")]
    public void Killed_again_and_again_at_the_sites_writes_the_run_ends_with_the_same_model()
    {
        var place = PathOf("killed");
        var deaths = 0;
        // 3, 4 or 5 writes a life: enough to get on, and not the same place each time.
        while (RoundsProbe.Real.TrainUntilKilled(place, coordinator: 0, sites: 3 + (deaths % 3)))
            Assert.True(++deaths < 60, "It does not get on.");
        Assert.InRange(deaths, 10, 60);
        var ended = RoundsProbe.Real.Train(place, PathOf("undisturbed"));
        Assert.Equal(("Completed", ended[1].Model), (ended[0].Status, ended[0].Model));
        RequireWhole(place);
    }

    /// <summary>The coordinator's ledger and every site's copy verify and are the same.</summary>
    private static void RequireWhole(string place)
    {
        var ledgers = Directory.EnumerateFiles(place, "ledger.db", SearchOption.AllDirectories).Select(Entries).ToList();
        Assert.Equal(4, ledgers.Count);
        Assert.All(ledgers, entries => Assert.Null(LedgerAudit.Run(entries).Flaw));
        Assert.Single(ledgers.Select(entries => entries[^1].Hash).Distinct());
    }

    private static List<LedgerEntry> Entries(string path)
    {
        using var store = new SqliteEventStore(path, readOnly: true);
        return [.. store.Read(0)];
    }
}
