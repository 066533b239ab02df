namespace Lamella.Bench;

/// <summary><c>bench untidy</c>: saves known cohorts in untidy ways, and judges their pilots, validations and predictions.</summary>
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

        var cohorts = new List<JudgedCohort>();
        await Parallel.ForEachAsync(seeds, cancellation, async (seed, stop) =>
        {
            var own = Path.Combine(folder, $"{seed}");
            var judged = await new UntidyTrial(own, stop).RunAsync(UntidyPlan.Draw(seed));
            if (options.IsReplay || !judged.TrueForAll(cohort => cohort.IsFaultless))
                Console.WriteLine($"{seed}: {string.Join("\n  ", judged.Select(cohort => cohort.Describe()))}");
            else
                Directory.Delete(own, recursive: true);
            lock (cohorts)
                cohorts.AddRange(judged);
        });

        List<BenchmarkRow> rows = [.. CountStops(cohorts), .. CountErrors(cohorts), .. CountTraceless(cohorts)];
        Console.Write(RowWriter.Table(rows));
        return rows.TrueForAll(row => row.Met) ? 0 : 1;
    }

    private static IEnumerable<BenchmarkRow> CountStops(List<JudgedCohort> cohorts)
    {
        foreach (var group in cohorts.GroupBy(cohort => cohort.Plan.Kind.IsSecond ? "second" : "first"))
        {
            var name = $"{Name}/{group.Key}";
            var harmless = group.Count(cohort => cohort.Plan.IsHarmless);
            var needless = group.Count(cohort => cohort.HasStoppedWithoutNeed);
            var percent = 100.0 * needless / Math.Max(1, harmless);
            yield return BenchmarkRow.Plain($"{name}/cohorts", group.Count(), "cohorts");
            yield return BenchmarkRow.Plain($"{name}/harmless", harmless, "cohorts");
            yield return BenchmarkRow.AtMost($"{name}/harmless and stopped", percent, "%", MaxNeedlessStops);
            yield return BenchmarkRow.Plain($"{name}/others stopped", group.Count(cohort => cohort.HasStopped) - needless, "cohorts");
        }
    }

    private static IEnumerable<BenchmarkRow> CountErrors(List<JudgedCohort> cohorts)
    {
        foreach (var error in Enum.GetValues<UntidyError>())
            yield return BenchmarkRow.AtMost($"{Name}/{error}", cohorts.Count(cohort => cohort.Errors.Contains(error)), "cohorts", 0);
    }

    private static IEnumerable<BenchmarkRow> CountTraceless(List<JudgedCohort> cohorts)
    {
        foreach (var way in Enum.GetValues<UntidyWay>().Where(way => WayRules.Of(way).Effect == WayEffect.Traceless))
        {
            var changed = cohorts.FindAll(cohort => cohort.Plan.Has(way));
            yield return BenchmarkRow.Plain($"{Name}/without a trace/{way}", changed.Count, "cohorts");
            yield return BenchmarkRow.Plain($"{Name}/without a trace/{way}/wrong", changed.Count(cohort => cohort.Differs), "cohorts");
        }
    }
}
