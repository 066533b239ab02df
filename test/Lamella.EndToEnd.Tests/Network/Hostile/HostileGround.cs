using System.Collections.Concurrent;

namespace Lamella.EndToEnd.Tests;

/// <summary>
/// A federation whose three sites train without end, and mallory, who has joined and takes part in no study. Whatever a test does to the
/// coordinator, the rounds of the others go on, nobody is suspected, nothing in the program breaks, and memory stays where it was.
/// </summary>
public sealed class HostileGround : IAsyncLifetime
{
    private const long MaxGrowth = 24 << 20, MaxPeak = 400L << 20;

    private readonly SmallFederation study = new() { Training = SmallFederation.Sgd(100_000, 1, batch: 10, rate: 1e-5) };
    private readonly ConcurrentQueue<LedgerEvent> unwanted = [];
    private int rounds;

    internal NetworkFederation Federation { get; private set; } = null!;

    internal SiteIdentity Mallory { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        // Rounds without a pause would take the processor from the attack, and from other tests.
        study.Stepped = (_, _) => Task.Delay(TimeSpan.FromMilliseconds(30), TimeProvider.System).Wait();
        Federation = new NetworkFederation(study) { OnEvent = Hear };
        await Federation.BeginAsync();
        Mallory = await Federation.IdentityOfAsync("mallory");
    }

    public async ValueTask DisposeAsync()
    {
        Mallory.Dispose();
        await Federation.DisposeAsync();
        study.Dispose();
    }

    /// <summary>Does something hostile; what it asserts of the others is said above.</summary>
    /// <returns>Rounds that were recorded while it went on, and what memory did.</returns>
    internal async Task<(int Rounds, long LiveGrowth, long PeakGrowth)> WhileOthersWorkAsync(Func<Task> attack)
    {
        await RoundsAsync(2);
        using var memory = new MemoryWatch();
        var before = Volatile.Read(ref rounds);
        await attack();
        var during = Volatile.Read(ref rounds) - before;
        await RoundsAsync(2);
        var (live, peak) = (memory.LiveGrowth(), memory.PeakGrowth);

        Assert.Empty(unwanted);
        Assert.Empty(Federation.Broken);
        foreach (var site in study.Hospitals.Select(h => Federation.HostOf(h.Site)))
        {
            Assert.True(site.IsConnected, $"{site.Disconnection}");
            Assert.Empty(site.Faults.Open);
        }

        Assert.True(live < MaxGrowth, $"{live >> 20} MiB more are alive than before.");
        Assert.True(peak < MaxPeak, $"The process had grown by {peak >> 20} MiB.");
        return (during, live, peak);
    }

    private Task<TimeSpan> RoundsAsync(int count)
    {
        var before = Volatile.Read(ref rounds);
        return Eventually.HoldsAsync(() => Volatile.Read(ref rounds) >= before + count,
            otherwise: () => $"No round was completed after {rounds}: {Federation.Describe()} {string.Join("; ", unwanted)}");
    }

    private void Hear(LedgerEvent e)
    {
        if (e is RoundRecorded)
            Interlocked.Increment(ref rounds);
        if (e is SiteSuspected or RunEnded || e is StatementRefused refused && refused.Site != new SiteId("mallory"))
            unwanted.Enqueue(e);
    }
}
