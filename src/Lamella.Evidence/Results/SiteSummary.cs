namespace Lamella.Evidence;

/// <summary>A site and its patients. Where splits differ by seed, the counts are those of the first seed.</summary>
/// <param name="TrainPatients">Training patients, including those of the validation set; 0 at an external site.</param>
/// <param name="Outcomes">Patients by outcome: classes, or event and censored; empty for regression.</param>
internal sealed record SiteSummary(SiteId Site, int TrainPatients, int TestPatients, ImmutableArray<OutcomeCount> Outcomes)
{
    /// <summary>Gets notes for the reader, for example which rows were skipped and why.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>Counts the site's patients; in a <see cref="CrossValidation"/> each is in both sets.</summary>
    internal int CountPatients(StudyProtocol protocol) =>
        protocol.Split is CrossValidation ? Math.Max(TrainPatients, TestPatients) + HeldOutPatients : TrainPatients + TestPatients;

    /// <summary>Gets the test set of a hospital that cross-validates its other patients; 0 unless a simulation knows it.</summary>
    internal int HeldOutPatients { get; init; }

    /// <summary>Gets the training patients of the validation set, which decides about early stopping.</summary>
    public int ValidationPatients { get; init; }

    /// <summary>Gets the patients who were found in the tables and excluded, by reason.</summary>
    public ImmutableArray<(string Reason, int Patients)> Excluded { get; init; } = [];

    internal int CountExcluded(string reason) => Excluded.FirstOrDefault(group => group.Reason == reason).Patients;

    /// <summary>Gets whether a reason excludes too few patients to show any such count.</summary>
    internal bool WithholdsExclusions(int minimumCell) => Excluded.Any(group => group.Patients < minimumCell);

    /// <summary>Gets whether an outcome has too few patients to show counts; a total would reveal a single withheld count.</summary>
    public bool WithholdsOutcomes(int minimumCell, bool isTest) =>
        minimumCell > 1 && (isTest ? TestPatients : TrainPatients) > 0 && Outcomes.Any(o => (isTest ? o.Test : o.Train) < minimumCell);
}

/// <summary>Patients of one outcome at a site.</summary>
/// <param name="Label">The class, or <c>event</c> and <c>censored</c>.</param>
internal sealed record OutcomeCount(string Label, int Train, int Test);
