namespace Lamella.Federation;

/// <summary>Tallies a task's first metric within hospitals, or by how much it exceeds that of another model there.</summary>
/// <param name="words">The figure, for the dossier.</param>
/// <param name="divide">Gets a hospital's parts; none if it lacks the other model.</param>
internal sealed class WithinFigure(string name, string words, Func<TalliedPatients, List<HospitalPart>> divide)
{
    /// <summary>Gets whether the hospitals and patients that have the figure are counted.</summary>
    public bool HasSizes { get; init; } = true;

    public IEnumerable<Tally> Declare() =>
    [
        new(name, 1, 2, Tally.SumNoise, $"a share in {words}, and in its weight",
            (p, _) => divide(p) is var parts ? [parts.Sum(part => part.Gain), parts.Sum(part => part.Weight)] : []),
        .. HasSizes ? DeclareSizes() : [],
        new($"{name}-squares", 2, 1, Tally.SumNoise, "the square of that share",
            (p, totals) => [divide(p).Sum(part => part.SumSquares(totals[name][0] / Math.Max(Tally.SumNoise, totals[name][1])))]),
    ];

    /// <summary>Reads the figure; null if it would be mostly noise.</summary>
    public Estimate? Read(TallyTotals totals, double overlap)
    {
        var (gain, weight) = (totals[name][0], totals[name][1]);
        if (weight < Tally.MinSignal * totals.SumNoise)
            return null;
        var (value, unit) = (Math.Min(1, gain / weight), 1 / (weight * weight));
        return new Estimate(value, unit * totals.GetSquares($"{name}-squares"),
            unit * totals.SumNoise * totals.SumNoise * (1 + (value * value)))
        { Overlap = overlap };
    }

    /// <summary>Reads the figure with its hospitals and patients.</summary>
    public PartEstimate? ReadPart(TallyTotals totals, double overlap) =>
        Read(totals, overlap) is { } figure && (int)Math.Round(totals[$"{name}-hospitals"][0]) is > 0 and var hospitals
            ? new PartEstimate(figure, hospitals, (int)Math.Round(Math.Max(0, totals[$"{name}-patients"][0]))) : null;

    private Tally[] DeclareSizes() =>
    [
        new($"{name}-patients", 1, 1, Tally.CountNoise, "1 if the hospital has such a figure", (p, _) => [Has(p) ? p.Scored.Count : 0]),
        new($"{name}-hospitals", 1, 1, 0, "", (p, _) => [Has(p) ? 1 : 0]),
    ];

    private bool Has(TalliedPatients patients) => divide(patients).Exists(part => part.Weight > 0);
}

/// <summary>A figure of some hospitals.</summary>
/// <param name="Patients">Their test patients, with noise.</param>
internal sealed record PartEstimate(Estimate Figure, int Hospitals, int Patients);
