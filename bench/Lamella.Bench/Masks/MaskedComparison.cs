namespace Lamella.Bench;

/// <summary>Rounds of one study over the network with and without masks, measured in turn, so that both meet the same machine.</summary>
internal sealed record MaskedComparison(RoundTimes Plain, RoundTimes Masked)
{
    /// <summary>Gets the median masked round over the median plain one.</summary>
    public double Ratio => Masked.Median / Plain.Median;

    /// <param name="study">The study without masks.</param>
    /// <param name="train">Does a round's work; null: no training.</param>
    /// <param name="warm">Number of first rounds that do not count; at least 1.</param>
    public static MaskedComparison Measure(string scratch, StudyProtocol study, SiteTraining? train, int warm, int repeats)
    {
        List<RoundTimes> plain = [], masked = [];
        for (var i = 0; i < Math.Max(1, repeats); i++)
        {
            plain.Add(Run(study));
            masked.Add(Run(study with { SecureAggregation = new SecureAggregationSpec() }));
        }

        return new(RoundTimes.Combine(plain), RoundTimes.Combine(masked));

        RoundTimes Run(StudyProtocol protocol)
        {
            PeakMemory.TryReset();
            return RoundTimes.MeasureAsync(Path.Combine(scratch, "rounds"), protocol, train, warm).GetAwaiter().GetResult();
        }
    }

    /// <param name="maxRatio">The target for <see cref="Ratio"/>.</param>
    public IEnumerable<BenchmarkRow> ToRows(string name, double maxRatio) =>
    [
        .. Plain.ToRows($"{name}/plain"),
        .. Masked.ToRows($"{name}/masked"),
        BenchmarkRow.AtMost($"{name}/masked-over-plain", Ratio, "times", maxRatio),
    ];
}
