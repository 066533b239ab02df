namespace Lamella.Federation;

/// <summary>A declared vector to which each patient adds a bounded contribution, and each hospital noise.</summary>
/// <param name="Round">Its round of the tally, from 0. It may use the totals of earlier ones.</param>
/// <param name="Noise">The standard deviation of the noise on each cell that half of the hospitals add together.</param>
/// <param name="Words">What a patient adds, for the dossier; empty if it counts hospitals.</param>
/// <param name="Sum">Sums a hospital's patients.</param>
internal sealed record Tally(
    string Name, int Round, int Cells, double Noise, string Words, Func<TalliedPatients, TallyTotals, double[]> Sum)
{
    public const double CountNoise = 1, SumNoise = 0.2;

    /// <summary>How many standard deviations of its noise the weight of a figure must have.</summary>
    public const double MinSignal = 5;

    /// <summary>With fewer patients, the figures of a group would be mostly noise.</summary>
    public const int MinGroup = 20;

    /// <summary>Gets whether it depends on the model. Other tallies are the same for all models of a study.</summary>
    public bool IsAboutModel { get; init; } = true;

    /// <summary>Gets whether hospitals that only test send it too, on the scales of the training hospitals.</summary>
    public bool IsExternal { get; init; }

}

/// <summary>The totals of some tallies, by name.</summary>
/// <param name="noiseFactor">By how much their noise exceeds the declared one.</param>
internal sealed class TallyTotals(ImmutableArray<TallyTotal> totals, double noiseFactor = 1)
{
    public double CountNoise => noiseFactor * Tally.CountNoise;

    public double SumNoise => noiseFactor * Tally.SumNoise;

    /// <summary>Gets the totals of each hospital if they answered alone, each with scales and steps of its own; else these.</summary>
    public IReadOnlyList<TallyTotals> Parts { get => field ?? [this]; private init; }

    public ImmutableArray<double> this[string name] => totals.First(total => total.Name == name).Cells;

    /// <summary>Adds the totals that some hospitals have signed alone.</summary>
    public static TallyTotals Add(IReadOnlyList<TalliedHospital> hospitals) => new(
        [.. hospitals[0].Totals.Select((first, i) =>
            first with { Cells = [.. first.Cells.Select((_, cell) => hospitals.Sum(h => h.Totals[i].Cells[cell]))] })],
        Math.Sqrt(hospitals.Count))
    {
        Parts = [.. hospitals.Select(hospital => new TallyTotals(hospital.Totals))],
    };

    /// <summary>Gets a sum of squares, which noise must not bring near 0.</summary>
    public double GetSquares(string name) => Math.Max(this[name][0], SumNoise);
}
