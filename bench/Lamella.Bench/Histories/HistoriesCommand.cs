using System.Collections.Concurrent;
using System.Diagnostics;

namespace Lamella.Bench;

/// <summary><c>bench histories</c>: plays random histories of a small project, and compares each with a fresh project.</summary>
internal static class HistoriesCommand
{
    public const string Name = "histories";
    public const string Summary = "random histories of a pilot's project, checked against fresh projects; runs only by name";

    /// <returns>0 if all histories pass; otherwise 1.</returns>
    /// <exception cref="ArgumentException">An argument is invalid.</exception>
    public static async Task<int> RunAsync(IReadOnlyList<string> arguments, CancellationToken cancellation)
    {
        var options = new SeedOptions(Name, usualCount: 200, arguments);
        var seeds = options.ListSeeds();
        var folder = BenchCommand.CreateFolder(options.Output, Name);
        Console.WriteLine($"Seeds {seeds[0]} to {seeds[^1]}. A seed that is printed keeps its folder in {folder}");

        var trial = new HistoryTrial(folder, cancellation);
        var histories = new ConcurrentBag<JudgedHistory>();
        var watch = Stopwatch.StartNew();
        await Parallel.ForEachAsync(seeds, cancellation, async (seed, _) =>
        {
            var history = await trial.RunAsync(HistoryPlan.Draw(seed));
            histories.Add(history);
            if (options.IsReplay || history.Fault is not null)
                Console.WriteLine(history.Describe());
            else
                Directory.Delete(history.Folder, recursive: true);
        });

        List<BenchmarkRow> rows = [.. Count([.. histories]), BenchmarkRow.Plain($"{Name}/time", watch.Elapsed.TotalMinutes, "min")];
        Console.Write(RowWriter.Table(rows));
        return rows.TrueForAll(row => row.Met) ? 0 : 1;
    }

    private static IEnumerable<BenchmarkRow> Count(List<JudgedHistory> histories)
    {
        yield return BenchmarkRow.Plain($"{Name}/played", histories.Count, "histories");
        yield return BenchmarkRow.Plain($"{Name}/steps", histories.Sum(history => history.Lines.Count), "steps");
        foreach (var group in histories.GroupBy(history => history.Plan.Input).OrderBy(group => group.Key))
        {
            yield return BenchmarkRow.Plain($"{Name}/{group.Key}", group.Count(), "histories");
            yield return BenchmarkRow.Plain($"{Name}/{group.Key}/mean time", group.Average(history => history.Time.TotalSeconds), "s");
        }

        foreach (var error in Enum.GetValues<HistoryError>())
            yield return BenchmarkRow.AtMost($"{Name}/{error}", histories.Count(history => history.Fault?.Error == error), "histories", 0);
    }
}
