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

    /// <summary>Beside exact totals, the noise on the few sums behind a headline. It does not show in three decimals.</summary>
    public const double FineNoise = 0.002;

    /// <summary>Beside exact totals, the noise on the sums behind a mean or the width of an interval.</summary>
    public const double SlightNoise = 0.02;

    /// <summary>How many standard deviations of its noise the weight of a figure must have.</summary>
    public const double MinSignal = 5;

    /// <summary>With fewer patients, the figures of a group would be mostly noise.</summary>
    public const int MinGroup = 20;

    public PatientGroup Group { get; init; }

    /// <summary>Gets what takes the place of <see cref="Noise"/> where the group's totals are exact; null if it stays.</summary>
    public double? ExactNoise { get; init; }

    /// <summary>Gets what it is for, if it changes when two patients swap their outcomes; otherwise null.</summary>
    public OutcomeSum? Kind { get; init; }

    /// <summary>Gets the patients whom a group with <see cref="HiddenOutcomes"/> needs for it.</summary>
    public int MinHeldOut { get; init; } = MinGroup;

    /// <summary>Gets whether each hospital adds a figure of its own, which an exact sum could be solved for.</summary>
    public bool IsByHospital { get; init; }

    public TallyUse Use { get; init; }

    /// <summary>Gets whether it is an <see cref="ExactVote"/>.</summary>
    public bool IsVote { get; init; }

    /// <summary>Gets whether it depends on the model. Other tallies are the same for all models of a study.</summary>
    public bool IsAboutModel { get; init; } = true;

    /// <summary>Declares a tally with <see cref="CountNoise"/>.</summary>
    public static Tally OfCounts(string name, int round, int cells, string words, PatientSum sum) =>
        new(name, round, cells, CountNoise, words, sum);

    /// <summary>Declares a tally with <see cref="SumNoise"/>.</summary>
    public static Tally OfSums(string name, int round, int cells, string words, PatientSum sum) =>
        new(name, round, cells, SumNoise, words, sum);

    /// <summary>Declares counts that leave only where the totals are exact.</summary>
    public static Tally OfExactCounts(string name, int round, int cells, string words, PatientSum sum) =>
        new(name, round, cells, Noise: 0, words, sum) { Use = TallyUse.Exact };

    /// <summary>Declares exact counts that leave only for the primary model.</summary>
    public static Tally OfExactOutcomes(string name, int round, int cells, string words, PatientSum sum) =>
        new(name, round, cells, Noise: 0, words, sum) { Use = TallyUse.ExactOutcomes };

    /// <summary>Counts how many patients are in each cell.</summary>
    public static double[] Count(IEnumerable<int> cellOfEach, int cells)
    {
        var counts = new double[cells];
        foreach (var cell in cellOfEach)
            counts[cell]++;
        return counts;
    }

    public bool IsSent(bool isExact, bool isPrimary) => Use switch
    {
        TallyUse.WithNoise => !isExact,
        TallyUse.Exact => isExact,
        TallyUse.ExactOutcomes => isExact && isPrimary,
        TallyUse.NoisyOutcomes => !(isExact && isPrimary),
        _ => true,
    };

    /// <param name="ofGroup">The earlier totals of its group.</param>
    public double GetNoise(TallyTotals ofGroup)
    {
        var isExact = IsByHospital ? ofGroup.IsExactByHospital : ofGroup.IsExact;
        return isExact ? ExactNoise ?? Noise : Noise;
    }

    public Tally WithExactNoise(double? noise) => this with { ExactNoise = noise };

    /// <summary>Marks a tally that ties outcomes to scores or predictors.</summary>
    public Tally Serving(OutcomeSum kind) => this with { Kind = kind };

    /// <summary>Marks one that a small held-out group leaves out with its curves.</summary>
    public Tally ServingCurves(OutcomeSum kind) => this with { Kind = kind, MinHeldOut = HiddenOutcomes.MinForCurves };
}
