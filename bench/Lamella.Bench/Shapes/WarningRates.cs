using MathNet.Numerics.Distributions;

namespace Lamella.Bench;

/// <summary>Counts how often a summary warns of nothing, and how often it names risks that are off by a factor of two.</summary>
internal sealed class WarningRates
{
    private const double GrossFactor = 2;
    private const double EnoughEvents = 40;
    private const double MinPower = 0.9;

    /// <summary>With fewer groups, one miss would decide.</summary>
    private const int MinJudged = 20;

    /// <summary>Risks that are off by less than this factor need no warning.</summary>
    private const double HarmlessFactor = 1.2;

    private readonly List<CalibrationCheck> checks = [];
    private readonly List<ulong> otherwiseWarned = [];
    private int studies;

    /// <summary>Gets the highest count that is not significantly above 5 %, by a one-sided binomial test at the level of 5 %.</summary>
    public static int GetMaxFalse(int cases) => Enumerable.Range(0, cases + 1).First(count => Binomial.CDF(0.05, cases, count) >= 0.95);

    public void Add(StudyTrail trail)
    {
        if (trail.ReadResults() is not { } results)
            return;

        studies++;
        checks.AddRange(CalibrationCheck.Read(trail));
        if (results.Report.Summary.Warnings.Exists(warning => KnownWarnings.IsUntrue(warning, trail.Shape)))
            otherwiseWarned.Add(trail.Shape.Seed);
    }

    /// <summary>Lists each count with the seeds that are worth a look.</summary>
    public IEnumerable<(BenchmarkRow Row, IEnumerable<ulong> Seeds)> Summarise()
    {
        yield return CountFalse("false warnings of calibration", checks.Where(check => check.IsFalse), checks.DistinctBy(Seed).Count());

        var harmless = checks.FindAll(check => check.Factor < HarmlessFactor);
        yield return CountFalse("right risks called too low or high", harmless.Where(check => check.IsLevelWarned), harmless.Count);
        yield return (BenchmarkRow.AtMost("shapes/other false warnings", otherwiseWarned.Count, $"of {studies}", GetMaxFalse(studies)),
            otherwiseWarned);

        var gross = checks.FindAll(check => check is { Group: StatedFigure.External, Factor: >= GrossFactor, Events: >= EnoughEvents });
        var missed = gross.FindAll(check => !check.IsLevelWarned);
        var allowed = gross.Count < MinJudged ? gross.Count : (1 - MinPower) * gross.Count;
        yield return (BenchmarkRow.AtMost("shapes/wrong external risks, not named", missed.Count, $"of {gross.Count}", allowed),
            missed.Select(Seed));
    }

    private static ulong Seed(CalibrationCheck check) => check.Seed;

    private static (BenchmarkRow Row, IEnumerable<ulong> Seeds) CountFalse(string name, IEnumerable<CalibrationCheck> warned, int cases)
    {
        var seeds = warned.Select(Seed).Distinct().ToList();
        return (BenchmarkRow.AtMost($"shapes/{name}", seeds.Count, $"of {cases}", GetMaxFalse(cases)), seeds);
    }
}
