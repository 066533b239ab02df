namespace Lamella.Bench;

/// <summary>Measures rounds in turn with the machine's limit and with another build, so that all three meet the same machine.</summary>
/// <param name="Limit">Median seconds of the limit.</param>
/// <param name="Other">The times of the build that <c>--other</c> names; null without one.</param>
internal sealed record RoundsComparison(string Name, RoundTimes Ours, double Limit, RoundTimes? Other)
{
    /// <param name="limit">Measures the machine's limit for a round, in seconds.</param>
    public static RoundsComparison Measure(string name, string scratch, RealSizeOptions options, Func<Task<RoundTimes>> ours,
        Func<double> limit)
    {
        var (runs, limits, others) = (new List<RoundTimes>(), new List<double>(), new List<RoundTimes>());
        for (var i = 0; i < Math.Max(1, options.Repeats); i++)
        {
            runs.Add(ours().GetAwaiter().GetResult());
            limits.Add(limit());
            if (options.Other is { } command)
                others.Add(RoundTimes.MeasureOther(command, name, scratch));
        }

        return new(name, RoundTimes.Combine(runs), Alternated.Median(limits), others.Count > 0 ? RoundTimes.Combine(others) : null);
    }

    /// <param name="maxOfOther">The target for the median round, as a share of the other build's.</param>
    public IEnumerable<BenchmarkRow> ToRows(double maxOfOther) => Other is null ? Ours.ToRows(Name) :
    [
        .. Ours.ToRows(Name),
        .. Other.ToRows($"{Name}/other"),
        BenchmarkRow.AtMost($"{Name}/median-over-other", Ours.Median / Other.Median, "times", maxOfOther),
    ];
}
