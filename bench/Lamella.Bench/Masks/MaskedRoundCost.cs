using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>The cost of the two ends of one masked round, measured one after the other and without a network.</summary>
/// <param name="Site">The costliest site's pipeline from the worker's file to the stored masked file, key agreement included.</param>
/// <param name="Coordinator">The coordinator's aggregation of all masked files.</param>
internal sealed record MaskedRoundCost(ProcessCost Site, ProcessCost Coordinator)
{
    /// <summary>The width of a head with just over a million values.</summary>
    private const int WidthPerMillion = 244;

    /// <summary>Creates a study whose model has so many million values.</summary>
    public static StudyProtocol CreateStudy(int sites, int millions, int rounds) =>
        NetworkRounds.CreateStudy(sites, millions * WidthPerMillion, isLarge: true, rounds);

    public static MaskedRoundCost Measure(string scratch, int sites, int millions)
    {
        var folder = Directory.CreateDirectory(Path.Combine(scratch, "masked-round"));
        var study = CreateStudy(sites, millions, rounds: 1);
        var round = new MaskedRound(folder.FullName, study);
        var costs = study.Sites.Select(site => Watch(() => round.Mask(site.Id))).ToList();
        var site = new ProcessCost(costs.Max(c => c.ProcessorSeconds), costs.Max(c => c.Seconds), costs.Max(c => c.Mebibytes));
        var cost = new MaskedRoundCost(site, Watch(round.Aggregate));
        folder.Delete(recursive: true);
        return cost;
    }

    private static ProcessCost Watch(Action work)
    {
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        PeakMemory.TryReset();
        var (before, watch) = (Environment.CpuUsage.TotalTime, Stopwatch.StartNew());
        work();
        return new((Environment.CpuUsage.TotalTime - before).TotalSeconds, watch.Elapsed.TotalSeconds, PeakMemory.Mebibytes() ?? 0);
    }
}
