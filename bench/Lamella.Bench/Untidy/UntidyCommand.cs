namespace Lamella.Bench;

/// <summary><c>bench untidy</c>: saves known cohorts in untidy ways, and judges what a pilot's first step makes of them.</summary>
internal static class UntidyCommand
{
    public const string Name = "untidy";
    public const string Summary = "known cohorts in untidy tables and folders, checked against their truth; runs only by name";

    /// <summary>The percentage of the harmless cohorts at which the command may stop.</summary>
    private const double MaxNeedlessStops = 5;

    /// <returns>0 if all targets are met; otherwise 1.</returns>
    /// <exception cref="ArgumentException">An argument is invalid.</exception>
    public static async Task<int> RunAsync(IReadOnlyList<string> arguments, CancellationToken cancellation)
    {
        var options = new UntidyOptions(arguments);
        var seeds = options.ListSeeds();
        var folder = BenchCommand.CreateFolder(options.Output, Name);
        Console.WriteLine($"Seeds {seeds[0]} to {seeds[^1]}. A seed that is printed keeps its folder in {folder}");

        var trials = new List<UntidyTrial>();
        await Parallel.ForEachAsync(seeds, cancellation, async (seed, stop) =>
        {
            var own = Path.Combine(folder, $"{seed}");
            var trial = await UntidyTrial.RunAsync(UntidyPlan.Draw(seed), own, stop);
            if (options.IsReplay || trial.Findings.Count > 0 || trial.HasStoppedWithoutNeed)
                Console.WriteLine(trial.Describe());
            else
                Directory.Delete(own, recursive: true);
            lock (trials)
                trials.Add(trial);
        });

        var rows = Summarise(trials);
        Console.Write(RowWriter.Table(rows));
        return rows.TrueForAll(row => row.Met) ? 0 : 1;
    }

    private static List<BenchmarkRow> Summarise(List<UntidyTrial> trials)
    {
        var harmless = trials.Count(trial => trial.Plan.IsHarmless);
        var needlessStops = trials.Count(trial => trial.HasStoppedWithoutNeed);
        List<BenchmarkRow> rows =
        [
            BenchmarkRow.Plain($"{Name}/cohorts", trials.Count, "cohorts"),
            BenchmarkRow.Plain($"{Name}/harmless", harmless, "cohorts"),
            BenchmarkRow.AtMost($"{Name}/harmless and stopped", 100.0 * needlessStops / Math.Max(1, harmless), "%", MaxNeedlessStops),
            BenchmarkRow.Plain($"{Name}/others stopped", trials.Count(trial => trial.HasStopped) - needlessStops, "cohorts"),
        ];
        foreach (var error in Enum.GetValues<UntidyError>())
        {
            var failed = trials.Count(trial => trial.Findings.Any(finding => finding.Error == error));
            rows.Add(BenchmarkRow.AtMost($"{Name}/{error}", failed, "cohorts", 0));
        }

        return rows;
    }
}
