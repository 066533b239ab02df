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

    /// <summary>Gets whether it depends on the model. Other tallies are the same for all models of a study.</summary>
    public bool IsAboutModel { get; init; } = true;

    /// <summary>Gets whether hospitals that only test send it too.</summary>
    public bool IsExternal { get; init; }

    /// <summary>Gets the factor on <see cref="Noise"/> with which each of some hospitals adds its part.</summary>
    public static double GetShare(int hospitals) => 1 / Math.Sqrt((hospitals + 1) / 2);
}

/// <summary>The totals of some tallies, by name.</summary>
/// <param name="noiseFactor">By how much their noise exceeds the declared one.</param>
internal sealed class TallyTotals(ImmutableArray<TallyTotal> totals, double noiseFactor = 1)
{
    public double CountNoise => noiseFactor * Tally.CountNoise;

    public double SumNoise => noiseFactor * Tally.SumNoise;

    public ImmutableArray<double> this[string name] => totals.First(total => total.Name == name).Cells;

    /// <summary>Gets a sum of squares, which noise must not bring near 0.</summary>
    public double GetSquares(string name) => Math.Max(this[name][0], SumNoise);
}
