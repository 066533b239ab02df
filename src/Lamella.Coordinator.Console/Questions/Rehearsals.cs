using System.Collections.Concurrent;
using Microsoft.Extensions.Hosting;

namespace Lamella.Coordinator.Console;

/// <summary>Runs a protocol's file on made-up patients in a folder, and returns the report's file.</summary>
internal delegate Task<string> Rehearser(string file, string folder, CancellationToken cancellation);

/// <summary>Rehearses drafts in the background, one at a time, and keeps the last report for each question.</summary>
/// <param name="rehearser">Null in a program that cannot train.</param>
internal sealed class Rehearsals(FetchedResults files, IHostApplicationLifetime lifetime, Rehearser? rehearser = null)
{
    private readonly ConcurrentDictionary<string, Rehearsal> last = [];
    private readonly Lock gate = new();

    public bool IsAvailable => rehearser is not null;

    /// <exception cref="LamellaException">The question has none.</exception>
    public Rehearsal Find(string question) => last.GetValueOrDefault(question) ?? throw Problems.CreateNotFound();

    /// <param name="back">The address of the draft.</param>
    /// <exception cref="LamellaException">This program cannot train, or another rehearsal is running.</exception>
    public Rehearsal Start(string question, AnsweredDraft draft, string back)
    {
        if (!IsAvailable)
            throw new LamellaException(ErrorCodes.RequestRefused, "This coordinator's program has no engine for training.",
                "Rehearse the draft on your own computer: ./lamella study rehearse study.yaml --out rehearsal");
        lock (gate)
        {
            if (last.Values.Any(other => !other.Report.IsCompleted))
                throw new LamellaException(ErrorCodes.RequestRefused, "Another rehearsal is running.", "Try again when it has ended.");
            if (last.GetValueOrDefault(question) is { Report.IsCompletedSuccessfully: true } earlier)
                File.Delete(earlier.Report.Result);
            return last[question] = new Rehearsal(back, Task.Run(() => RunAsync(draft)));
        }
    }

    private async Task<string> RunAsync(AnsweredDraft draft)
    {
        var (folder, report) = (Directory.CreateDirectory(files.CreatePath()).FullName, files.CreatePath());
        try
        {
            var file = Path.Combine(folder, "study.yaml");
            await File.WriteAllTextAsync(file, draft.Protocol);
            File.Move(await rehearser!(file, folder, lifetime.ApplicationStopping), report);
            return report;
        }
        finally
        {
            DurableFile.Delete(folder);
        }
    }
}

/// <param name="Back">The address of its draft.</param>
/// <param name="Report">The work, which ends in the report's file.</param>
internal sealed record Rehearsal(string Back, Task<string> Report);
