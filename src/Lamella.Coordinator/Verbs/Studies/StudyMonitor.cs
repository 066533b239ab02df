using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Spectre.Console;

namespace Lamella.Coordinator;

/// <summary>Watches a study: live in a terminal, otherwise as lines of text. If the coordinator restarts, it waits.</summary>
internal static partial class StudyMonitor
{
    internal const string UnreachableMessage = "The coordinator does not answer. Waiting for its restart.";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5), Retry = TimeSpan.FromSeconds(1);

    /// <summary>Shows a study until its runs have ended and are scored.</summary>
    /// <returns>The study's final state.</returns>
    /// <exception cref="LamellaException">The coordinator does not answer the first request, or the study does not exist.</exception>
    internal static Task<StudyView> FollowAsync(LocalClient client, string study, TextWriter output, CancellationToken cancellation)
    {
        var views = ViewsAsync(client, study, cancellation);
        return Console.IsOutputRedirected || output != Console.Out ? WritePlainAsync(views, output, TimeProvider.System)
            : ShowLiveAsync(views);
    }

    /// <summary>
    /// Writes lines for files and pipes: at once when a hospital's answer is missing or changes, and when a run starts, waits or ends;
    /// other changes every few seconds.
    /// </summary>
    internal static async Task<StudyView> WritePlainAsync(IAsyncEnumerable<StudyView?> views, TextWriter output, TimeProvider time)
    {
        StudyView? last = null;
        var absent = new Dictionary<string, string?>(StringComparer.Ordinal);
        var said = new Dictionary<string, (string Line, string Stand, long At)>(StringComparer.Ordinal);
        await using var stream = views.GetAsyncEnumerator();
        for (var next = stream.MoveNextAsync().AsTask(); ;)
        {
            // Writes changes that came just after a line a few seconds later, even if nothing else changes.
            if (!await next.EndsWithinAsync(Interval, time))
            {
                Write();
                continue;
            }

            if (!await next)
                return last!;
            if (stream.Current is null)
                output.WriteLine(UnreachableMessage);
            if (stream.Current?.Warning is { } warning && warning != last?.Warning)
                output.WriteLine($"WARNING: {EventDescriber.Plain(warning)}");
            last = stream.Current ?? last;
            Write();
            next = stream.MoveNextAsync().AsTask();
        }

        void Write()
        {
            foreach (var site in last is { IsOver: false } ? last.Sites : [])
            {
                if (absent.GetValueOrDefault(site.Site) != site.WhyNot)
                    output.WriteLine($"{site.Site}: {site.WhyNot ?? "has approved"}");
                absent[site.Site] = site.WhyNot;
            }

            foreach (var run in last?.Runs ?? [])
            {
                // Ignore the steps, which change all the time.
                var line = StudyStatusWriter.Line(run with { Waiting = Step().Replace(run.Waiting, "") });
                var stand = run.Status is RunStatus.Running ? "running" : line;
                var before = said.GetValueOrDefault($"{run.Strategy}/{run.Seed}");
                if (before.Line == line || (before.Stand == stand && time.GetElapsedTime(before.At) < Interval))
                    continue;
                said[$"{run.Strategy}/{run.Seed}"] = (line, stand, time.GetTimestamp());
                output.WriteLine(line);
            }
        }
    }

    private static async Task<StudyView> ShowLiveAsync(IAsyncEnumerable<StudyView?> views)
    {
        StudyView? last = null;
        await AnsiConsole.Live(new Text("")).StartAsync(async live =>
        {
            await foreach (var view in views)
            {
                last = view ?? last;
                var text = new StringWriter { NewLine = "\n" };
                StudyStatusWriter.Write(last!, text);
                if (view is null)
                    text.WriteLine(UnreachableMessage);
                live.UpdateTarget(new Text(text.ToString()));
            }
        });
        return last!;
    }

    /// <summary>Gets the study after each change, until it has ended; null each time the coordinator stops answering.</summary>
    private static async IAsyncEnumerable<StudyView?> ViewsAsync(LocalClient client, string study,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        StudyView? last = null;
        while (true)
        {
            await using var changes = client.WatchStudyAsync(study, cancellation).GetAsyncEnumerator(cancellation);
            while (await MoveNextAsync())
                yield return last = changes.Current;
            if (last is { IsOver: true })
                yield break;
            yield return null;
            do
                await Task.Delay(Retry, cancellation);
            while (!await client.IsRunningAsync(cancellation));

            async Task<bool> MoveNextAsync()
            {
                try
                {
                    return await changes.MoveNextAsync();
                }
                catch (LamellaException fault) when (fault.Code == ErrorCodes.NotRunning && last is not null)
                {
                    return false;
                }
            }
        }
    }

    [GeneratedRegex(", step [0-9]+ of [0-9]+")]
    private static partial Regex Step();
}
