namespace Lamella.Pathology;

/// <summary>A site's patients, split into training and test sets, in ordinal order of their ids.</summary>
/// <param name="Train">Training patients; empty at an external site.</param>
/// <param name="Notes">What was excluded and why, with counts but without ids, for the site's staff and the report.</param>
internal sealed record Cohort(SiteId Site, ImmutableArray<CohortPatient> Train, ImmutableArray<CohortPatient> Test,
    ImmutableArray<string> Notes)
{
    /// <summary>Gets the signs that a column means something else than the study's variable.</summary>
    public ImmutableArray<DataDoubt> Doubts { get; init; } = [];

    /// <summary>Gets the notes about missing values.</summary>
    public ImmutableArray<string> Gaps { get; init; } = [];

    /// <summary>Gets the patients who were found in the tables and excluded before the split or by the map's limit, by reason.</summary>
    public ImmutableArray<(string Reason, int Patients)> Excluded { get; init; } = [];

    /// <summary>Gets the ids of all original training patients, including those excluded since; random draws use them.</summary>
    public required ImmutableArray<string> Drawn { get; init; }

    /// <summary>Gets those of <see cref="Drawn"/> who only validate (<see cref="SplitSpec.ValidationShare"/>).</summary>
    public ImmutableHashSet<string> Validation { get; init; } = [];

    /// <summary>Gets the ids of all original test patients, including those excluded since.</summary>
    public required ImmutableArray<string> DrawnTests { get; init; }

    /// <summary>
    /// Gets the function that deals the patients into folds under a seed; null without <see cref="CrossValidation"/>. With it, every
    /// patient of a training site is in both sets.
    /// </summary>
    public Func<ulong, IReadOnlyDictionary<string, int>>? DealFolds { get; init; }

    /// <summary>Gets the test set of a hospital that cross-validates its other patients. They are in no fold.</summary>
    internal ImmutableArray<CohortPatient> HeldOut { get; init; } = [];

    /// <summary>Gets the ids of all original patients of <see cref="HeldOut"/>, including those excluded since.</summary>
    internal ImmutableArray<string> DrawnHeldOut { get; init; } = [];

    /// <summary>Gets all selected patients before they were divided; empty if a roster was read.</summary>
    internal ImmutableArray<CohortPatient> Selected { get; init; } = [];

    /// <summary>Gets why each other patient of the first table is in no set; empty if a roster was read.</summary>
    internal IReadOnlyDictionary<string, Exclusion> LeftOut { get; init; } = ImmutableDictionary<string, Exclusion>.Empty;

    /// <summary>Gets its files before any selection; null if it has no slides, or a roster was read.</summary>
    internal ListedSlides? Listed { get; init; }

    /// <summary>Gets the tables from which it was read; null if a roster was read.</summary>
    internal JoinedTables? Tables { get; init; }

    /// <summary>Gets the slides of all patients in the tables, used or not; empty if the study reads none.</summary>
    internal ImmutableArray<StudySlide> Slides { get; init; } = [];

    /// <inheritdoc cref="SelectedPatients.SlideDoubts"/>
    internal ImmutableArray<InventoryDoubt> SlideDoubts { get; init; } = [];

    /// <inheritdoc cref="SelectedPatients.FirstIds"/>
    internal IReadOnlyDictionary<string, string> FirstIds { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Gets the slides that the models read of <see cref="Patients"/>.</summary>
    internal IEnumerable<StudySlide> UsedSlides =>
        Slides.Where(slide => slide.IsUsed).Join(Patients, slide => slide.Patient, patient => patient.Id, (slide, _) => slide);

    /// <summary>Gets every patient once: the training set, then the others.</summary>
    public IEnumerable<CohortPatient> Patients => Train.UnionBy(Test, p => p.Id).Concat(HeldOut);

    /// <summary>Gets the share of patients that are tested at a time. Seeds may draw training patients from more than they use.</summary>
    public double TestShare { get; init; }

    /// <summary>
    /// Gets the patients included in exact sums: all who are in the training set under any seed. Separate sums for each seed would reveal
    /// single values. Where patients have withdrawn consent, others are in the list twice, so that the sums do not show it.
    /// </summary>
    public required ImmutableArray<CohortPatient> Summed { get; init; }

    /// <summary>Checks that the map has settled all <see cref="Doubts"/>.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.DataDoubtful"/>.</exception>
    public void RequireNoDoubts()
    {
        if (!Doubts.IsEmpty)
            throw DataDoubt.ToException(Doubts);
    }
}
