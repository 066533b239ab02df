namespace Lamella.Federation;

/// <summary>Sums the contributions of a hospital's patients to the cells of a tally.</summary>
/// <param name="earlier">The totals of the earlier rounds.</param>
internal delegate double[] PatientSum(TalliedPatients patients, TallyTotals earlier);

/// <summary>A declared vector to which each patient adds a bounded contribution, and each hospital noise.</summary>
/// <param name="Round">Its round of the tally, from 0. It may use the totals of earlier ones.</param>
/// <param name="Noise">The standard deviation of the noise on each cell that half of the hospitals add together.</param>
/// <param name="Words">What a patient adds, for the dossier; empty if it counts hospitals.</param>
internal sealed record Tally(string Name, int Round, int Cells, double Noise, string Words, PatientSum Sum)
{
    public const double CountNoise = 1, SumNoise = 0.2;

    /// <summary>How many standard deviations of its noise the weight of a figure must have.</summary>
    public const double MinSignal = 5;

    /// <summary>With fewer patients, the figures of a group would be mostly noise.</summary>
    public const int MinGroup = 20;

    public PatientGroup Group { get; init; }

    /// <summary>Gets whether it depends on the model. Other tallies are the same for all models of a study.</summary>
    public bool IsAboutModel { get; init; } = true;

    /// <summary>Gets whether hospitals that only test send it too, on the scales of the training hospitals.</summary>
    public bool IsExternal { get; private init; }

    /// <summary>Declares a tally with <see cref="CountNoise"/>.</summary>
    public static Tally OfCounts(string name, int round, int cells, string words, PatientSum sum) =>
        new(name, round, cells, CountNoise, words, sum);

    /// <summary>Declares a tally with <see cref="SumNoise"/>.</summary>
    public static Tally OfSums(string name, int round, int cells, string words, PatientSum sum) =>
        new(name, round, cells, SumNoise, words, sum);

    public Tally WithExternalHospitals() => this with { IsExternal = true };
}
