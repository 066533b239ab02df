using System.Numerics;

namespace Lamella.Coordinator.Tests;

/// <summary>A coordinator and a site through thousands of rounds in which nothing is trained.</summary>
public class EmptyRoundsTests
{
    /// <summary>Less than any object that a round could leave behind with its entries.</summary>
    private const int MaxBytesPerRound = 100;

    /// <summary>A site's copy keeps the hash of every entry, in an array that doubles.</summary>
    private const int HashBytes = 32;

    [Theory(Explicit = true)]
    [InlineData(2000)]
    [InlineData(10_000)]
    public void Ten_times_the_rounds_take_no_more_memory_but_for_the_hashes_of_the_entries(int rounds)
    {
        using var folder = new TemporaryFolder();
        var lines = RoundsProbe.Empty(folder.File("federation"), rounds);
        Assert.Equal("Completed", lines[^1]);
        var told = lines[..^1].Select(l => l.Split(' ').Select(w => long.Parse(w)).ToArray()).ToList();
        Assert.Equal(10, told.Count);

        using var store = new SqliteEventStore(Path.Combine(folder.File("federation"), "ledger.db"), readOnly: true);
        long Hashes(long round) => HashBytes * (long)BitOperations.RoundUpToPowerOf2((ulong)(store.Count * round / rounds));
        var grown = told[^1][1] - told[0][1] - (Hashes(rounds) - Hashes(rounds / 10));
        TestContext.Current.TestOutputHelper!.WriteLine($"{rounds} rounds, {store.Count} entries: after the first tenth, the heap grows by "
            + $"{told[^1][1] - told[0][1]} bytes; the hashes of the entries take {Hashes(rounds) - Hashes(rounds / 10)} bytes more");
        Assert.True(Math.Abs(grown) < MaxBytesPerRound * rounds,
            $"{grown} bytes more than the hashes; by round, heap, resident set:\n{string.Join('\n', lines)}");
    }
}
