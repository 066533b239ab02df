using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>Logs the errors of a running site, and remembers the last one of each kind of work until that work succeeds.</summary>
internal sealed class SiteFaults(ILogger log)
{
    /// <summary>Kinds of work, which are also names of health checks.</summary>
    public const string Worker = "worker", Sending = "sending", Renewal = "renewal", Retention = "retention", Program = "program";

    private readonly ConcurrentDictionary<string, Exception> open = new(StringComparer.Ordinal);

    /// <summary>Gets all kinds of work.</summary>
    public static ImmutableArray<string> Kinds { get; } = [Worker, Sending, Renewal, Retention, Program];

    /// <summary>Gets the last error of each kind of work that has not succeeded since.</summary>
    public IReadOnlyDictionary<string, Exception> Open => open;

    /// <summary>Judges a kind of work: a failure is a problem until it succeeds again.</summary>
    public HealthFinding Judge(string kind) => open.GetValueOrDefault(kind) switch
    {
        null => new(kind, HealthVerdict.Pass, "No failure."),
        LamellaException known => HealthFinding.Of(kind, known) with { Verdict = HealthVerdict.Warn },
        var bug => new(kind, HealthVerdict.Warn, $"{bug.GetType().Name}: this is a bug in Lamella.", "Please report it.",
            ErrorCodes.ProgramFault),
    };

    /// <summary>Clears the error of a kind of work, because it has succeeded since.</summary>
    public void Clear(string kind) => open.TryRemove(kind, out _);

    /// <summary>Records an error. The text of an unexpected exception is not logged, because it might contain data.</summary>
    public void Report(string kind, Exception fault)
    {
        if (Disk.IsFull(fault))
            fault = FileFaults.Find(fault, roles: [])!;
        if (!IsRefusedFile(kind, fault))
            open[kind] = fault;
        if (fault is LamellaException known)
            log.Failed(known.Code, known.Fault, known.Remedy);
        else
            log.Bug(ErrorCodes.ProgramFault, ExceptionMapper.DescribeBug(fault));
    }

    /// <summary>Records an error, or with null a success.</summary>
    internal void Record(string kind, Exception? fault)
    {
        if (fault is null)
            Clear(kind);
        else
            Report(kind, fault);
    }

    /// <summary>Runs an action, and records its error or its success.</summary>
    public async Task RunAsync(string kind, Func<Task> action)
    {
        try
        {
            await action();
            Clear(kind);
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            Report(kind, fault);
        }
    }

    /// <summary>
    /// The coordinator refuses the files of a round or a study that has just ended. No work may follow that would clear this error, so it
    /// is only logged. If the coordinator refuses the site itself, the check of the connection says so.
    /// </summary>
    private static bool IsRefusedFile(string kind, Exception fault) =>
        kind is Worker or Sending && fault is LamellaException { Code: ErrorCodes.CallerRefused };
}
