namespace Lamella.Federation;

/// <summary>
/// Notices silent sites by their progress: a site is suspected if it makes no step for many times its own median step, or, before its first
/// step, many times the others' median time to the first; never within <see cref="MinSilence"/>. Nothing is stored: after a restart every
/// site gets its full time again.
/// </summary>
/// <param name="time">Time since some fixed moment; never goes back.</param>
internal sealed class LivenessMonitor(Func<TimeSpan> time)
{
    /// <summary>Minimum silence before a site is suspected, because connections of hospitals fail for minutes.</summary>
    public static readonly TimeSpan MinSilence = TimeSpan.FromMinutes(10);

    /// <summary>Maximum silence, as a multiple of the site's own median step.</summary>
    public const int StepTimeFactor = 10;

    /// <summary>Maximum time to the first step, as a multiple of the others' median.</summary>
    public const int FirstStepTimeFactor = 3;

    private const int MaxTimesKept = 101;

    private readonly Dictionary<SiteId, Pace> paces = [];

    /// <summary>Marks that a site has work.</summary>
    public void StartWatching(SiteId site)
    {
        var pace = PaceOf(site);
        if (pace.HasWork)
            return;
        (pace.HasWork, pace.LastStep, pace.HasFinishedFirstStep) = (true, time(), false);
    }

    /// <summary>Marks that a site has no work.</summary>
    public void StopWatching(SiteId site) => PaceOf(site).HasWork = false;

    /// <summary>Records a site's steps since its last report.</summary>
    /// <param name="steps">How many, at least 1.</param>
    public void RecordProgress(SiteId site, long steps)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(steps, 1);
        var pace = PaceOf(site);
        var now = time();
        if (pace.HasFinishedFirstStep)
        {
            Remember(pace.StepTimes, (now - pace.LastStep) / steps);
        }
        else if (pace.HasWork)
        {
            Remember(pace.FirstTimes, now - pace.LastStep);
            pace.HasFinishedFirstStep = true;
        }

        pace.LastStep = now;
    }

    /// <summary>Records a message of a site, which ends its silence.</summary>
    public void RecordContact(SiteId site) => PaceOf(site).LastStep = time();

    /// <summary>Gets the reason to suspect a site; null for none.</summary>
    public string? GetSuspicionReason(SiteId site)
    {
        var pace = PaceOf(site);
        if (!pace.HasWork)
            return null;
        var silence = time() - pace.LastStep;
        var allowed = Allowed(site, pace);
        return silence <= allowed ? null : string.Create(CultureInfo.InvariantCulture,
            $"no progress for {Minutes(silence)} min, {Minutes(allowed)} min would be usual at most");
    }

    private static double Minutes(TimeSpan span) => Math.Ceiling(span.TotalMinutes);

    private static void Remember(Queue<TimeSpan> times, TimeSpan span)
    {
        times.Enqueue(span);
        if (times.Count > MaxTimesKept)
            times.Dequeue();
    }

    private static TimeSpan Median(IEnumerable<TimeSpan> times)
    {
        var ordered = times.Order().ToList();
        return ordered.Count == 0 ? TimeSpan.Zero : ordered[ordered.Count / 2];
    }

    private TimeSpan Allowed(SiteId site, Pace pace)
    {
        var usual = pace.HasFinishedFirstStep
            ? StepTimeFactor * Median(pace.StepTimes)
            : FirstStepTimeFactor
                * Median(pace.FirstTimes.Count > 0 ? pace.FirstTimes : paces.Where(p => p.Key != site).SelectMany(p => p.Value.FirstTimes));
        return usual > MinSilence ? usual : MinSilence;
    }

    private Pace PaceOf(SiteId site) => paces.TryGetValue(site, out var pace) ? pace : paces[site] = new Pace();

    private sealed class Pace
    {
        public bool HasWork { get; set; }

        public bool HasFinishedFirstStep { get; set; }

        public TimeSpan LastStep { get; set; }

        public Queue<TimeSpan> StepTimes { get; } = [];

        public Queue<TimeSpan> FirstTimes { get; } = [];
    }
}
