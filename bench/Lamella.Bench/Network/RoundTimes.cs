using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>The times of one run of <see cref="NetworkRounds"/>, without its first rounds.</summary>
/// <param name="Median">Seconds of the median round.</param>
/// <param name="Slowest">Seconds of the slowest round.</param>
/// <param name="Processor">Seconds of processor time a round, of all sites and the coordinator.</param>
/// <param name="Mebibytes">Peak memory of the process.</param>
internal sealed record RoundTimes(double Median, double Slowest, double Processor, double Mebibytes)
{
    /// <summary>Runs a study in this process, and deletes its files.</summary>
    /// <param name="warm">Number of first rounds that do not count; at least 1.</param>
    public static Task<RoundTimes> MeasureAsync(string folder, int sites, int width, bool isLarge, int rounds, int warm) =>
        MeasureAsync(folder, NetworkRounds.CreateStudy(sites, width, isLarge, warm + rounds), train: null, warm);

    /// <summary>Runs a study in this process, and deletes its files.</summary>
    /// <param name="train">Does a round's work; null: no training.</param>
    /// <param name="warm">Number of first rounds that do not count; at least 1.</param>
    public static async Task<RoundTimes> MeasureAsync(string folder, StudyProtocol study, SiteTraining? train, int warm)
    {
        RoundTimes times;
        await using (var federation = await NetworkRounds.BeginAsync(folder, study, train))
        {
            await federation.RoundsAsync(warm);
            var (first, before) = (federation.Recorded, Environment.CpuUsage.TotalTime);
            var seconds = (await federation.EndAsync())[(first - 1)..];
            times = new(Alternated.Median(seconds), seconds.Max(), (Environment.CpuUsage.TotalTime - before).TotalSeconds / seconds.Length,
                PeakMemory.Mebibytes() ?? 0);
        }

        Directory.Delete(folder, recursive: true);
        return times;
    }

    /// <summary>Runs a benchmark in another build of this program.</summary>
    /// <param name="command">Starts that build; words are separated by spaces.</param>
    public static RoundTimes MeasureOther(string command, string name, string scratch)
    {
        var (words, json) = (command.Split(' ', StringSplitOptions.RemoveEmptyEntries), Path.Combine(scratch, "other.json"));
        using var process = Process.Start(words[0], [.. words[1..], name, BenchmarkOptions.AloneOption, "--repeats", "1", "--json", json]);
        process.WaitForExit();
        if (process.ExitCode != 0)
            throw new InvalidOperationException($"'{command}' ended with exit code {process.ExitCode}.");
        var rows = RowWriter.ReadJson(json).ToDictionary(row => row.Name[(name.Length + 1)..], row => row.Value ?? 0);
        return new(rows["median"] / 1000, rows["slowest"] / 1000, rows["processor"] / 1000, rows["peak-memory"]);
    }

    /// <summary>Combines runs: medians, but the slowest round of all, and the memory of the first.</summary>
    public static RoundTimes Combine(IReadOnlyList<RoundTimes> runs) => new(Alternated.Median([.. runs.Select(r => r.Median)]),
        runs.Max(r => r.Slowest), Alternated.Median([.. runs.Select(r => r.Processor)]), runs[0].Mebibytes);

    public IEnumerable<BenchmarkRow> ToRows(string prefix) =>
    [
        BenchmarkRow.Plain($"{prefix}/median", 1000 * Median, "ms"),
        BenchmarkRow.Plain($"{prefix}/slowest", 1000 * Slowest, "ms"),
        BenchmarkRow.Plain($"{prefix}/processor", 1000 * Processor, "ms a round"),
        BenchmarkRow.Plain($"{prefix}/peak-memory", Mebibytes, "MiB"),
    ];
}
