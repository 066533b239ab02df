namespace Lamella.EndToEnd.Tests;

/// <summary>Files come and go with the bytes a second that the hospital's policy gives them.</summary>
public class BandwidthTests
{
    private const long Rate = 1_000;

    [Fact]
    public async Task Files_take_no_more_of_the_line_than_the_policy_says()
    {
        using var study = SmallFederation.OfLargeModel();
        var time = new HastyTime();
        await using var federation = new NetworkFederation(study) { SiteTime = time };

        // As soon as the site hears of the end, it downloads the final model to score it.
        var waited = TimeSpan.Zero;
        federation.OnEvent = e => waited = e is RunEnded ? time.Waited : waited;
        await federation.StartCoordinatorAsync();
        Directory.CreateDirectory(federation.PathOf("alpha"));
        OpenPolicy.Write(federation.PathOf("alpha", "policy.yaml"), $"machine: {{bandwidth: {Rate}}}");
        await federation.BeginAsync();
        Assert.Equal(RunStatus.Completed, (await federation.EndAsync()).Status);

        // The model comes and the masked update goes, which has twice its size. Each has some hundred bytes more.
        var seconds = (double)study.Shape.Manifest.TotalCount * (sizeof(float) + sizeof(ulong)) / Rate;
        Assert.InRange(waited.TotalSeconds, seconds, 1.02 * seconds);
    }

    /// <summary>A clock on which every single wait is over at once, having moved it as far.</summary>
    private sealed class HastyTime : TimeProvider
    {
        private long waited;

        public TimeSpan Waited => new(Volatile.Read(ref waited));

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Volatile.Read(ref waited);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            if (period != Timeout.InfiniteTimeSpan || dueTime == Timeout.InfiniteTimeSpan)
                return System.CreateTimer(callback, state, dueTime, period);
            Interlocked.Add(ref waited, dueTime.Ticks);
            return System.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
