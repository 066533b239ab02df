namespace Lamella.Federation;

/// <summary>Sums the contributions of a hospital's patients to the cells of a tally.</summary>
/// <param name="earlier">The totals of the earlier rounds.</param>
internal delegate double[] PatientSum(TalliedPatients patients, TallyTotals earlier);

/// <summary>The models for which hospitals fill in a tally. For the others its cells are 0, without noise.</summary>
internal enum TallyUse
{
    AllModels,
    Primary,
    OtherModels,
}

/// <summary>A declared vector to which each patient adds a bounded contribution, and each hospital noise.</summary>
/// <param name="Round">Its round of the tally, from 0. It may use the totals of earlier ones.</param>
/// <param name="Noise">The standard deviation of the noise on each cell that half of the hospitals add together.</param>
/// <param name="Words">What a patient adds, for the dossier; empty if it counts hospitals.</param>
internal sealed record Tally(string Name, int Round, int Cells, double Noise, string Words, PatientSum Sum)
{
    public const double CountNoise = 1, SumNoise = 0.2;

    /// <summary>The noise on the few sums behind a headline. It does not show in three decimals.</summary>
    public const double FineNoise = 0.002;

    /// <summary>The noise on the sums behind a mean or the width of an interval.</summary>
    public const double SlightNoise = 0.02;

    /// <summary>How many standard deviations of its noise the weight of a figure must have.</summary>
    public const double MinSignal = 5;

    /// <summary>With fewer patients, the figures of a group would describe each of them.</summary>
    public const int MinGroup = 20;

    public PatientGroup Group { get; init; }

    /// <summary>
    /// Gets the noise in a group with a hospital below the smallest cell; null if it stays. Where each hospital adds a figure of its own,
    /// a precise sum could be solved for that hospital's.
    /// </summary>
    public double? SmallHospitalNoise { get; init; }

    public TallyUse Use { get; init; }

    /// <summary>Gets whether it depends on the model. Other tallies are the same for all models of a study.</summary>
    public bool IsAboutModel { get; init; } = true;

    /// <summary>Declares a tally with <see cref="CountNoise"/>.</summary>
    public static Tally OfCounts(string name, int round, int cells, string words, PatientSum sum) =>
        new(name, round, cells, CountNoise, words, sum);

    /// <summary>Declares a tally with <see cref="SumNoise"/>.</summary>
    public static Tally OfSums(string name, int round, int cells, string words, PatientSum sum) =>
        new(name, round, cells, SumNoise, words, sum);

    /// <summary>Declares counts without noise.</summary>
    public static Tally OfExactCounts(string name, int round, int cells, string words, PatientSum sum) =>
        new(name, round, cells, Noise: 0, words, sum);

    /// <summary>Declares exact counts that leave only for the primary model.</summary>
    public static Tally OfExactOutcomes(string name, int round, int cells, string words, PatientSum sum) =>
        new(name, round, cells, Noise: 0, words, sum) { Use = TallyUse.Primary };

    /// <summary>Counts how many patients are in each cell.</summary>
    public static double[] Count(IEnumerable<int> cellOfEach, int cells)
    {
        var counts = new double[cells];
        foreach (var cell in cellOfEach)
            counts[cell]++;
        return counts;
    }

    public bool IsSent(bool isPrimary) => Use != (isPrimary ? TallyUse.OtherModels : TallyUse.Primary);

    public Tally WithNoise(double noise) => this with { Noise = noise };
}
