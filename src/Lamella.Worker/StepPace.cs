namespace Lamella.Worker;

/// <summary>Chooses the training steps that one job reports. Each report wakes the site, which costs more than a fast step does.</summary>
internal sealed class StepPace(TimeProvider time)
{
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(200);

    private long? lastReport;

    /// <summary>Gets whether progress is to be reported: all but the training steps that closely follow a reported one.</summary>
    public bool IsDue(JobProgress progress)
    {
        var isInnerStep = progress.Loss is not null && progress.Done < progress.Steps;
        if (isInnerStep && lastReport is { } last && time.GetElapsedTime(last) < MinPause)
            return false;

        lastReport = time.GetTimestamp();
        return true;
    }
}
