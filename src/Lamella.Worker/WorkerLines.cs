namespace Lamella.Worker;

/// <summary>
/// Sends the lines of one job to the site. Each sending wakes the site, which costs more than a fast training step does, so the lines of
/// such steps go together. Thread-safe.
/// </summary>
internal sealed class WorkerLines(TextWriter output, TimeProvider time)
{
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(200);

    private readonly Lock gate = new();
    private readonly StringBuilder waiting = new();
    private long? lastSent;

    /// <summary>Sends progress, unless it is a training step that closely follows the last sending and is not the last step.</summary>
    public void Report(JobProgress progress)
    {
        var isInnerStep = progress.Loss is not null && progress.Done < progress.Steps;
        lock (gate)
        {
            if (isInnerStep && lastSent is { } last && time.GetElapsedTime(last) < MinPause)
                Add(WorkerMessage.Of(progress));
            else
                Send(WorkerMessage.Of(progress));
        }
    }

    /// <summary>Sends a line after all that wait.</summary>
    public void Send(WorkerMessage line)
    {
        lock (gate)
        {
            Add(line);
            output.Write(waiting.ToString());
            output.Flush();
            waiting.Clear();
            lastSent = time.GetTimestamp();
        }
    }

    private void Add(WorkerMessage line) => waiting.Append(line.ToText()).Append(output.NewLine);
}
