namespace Lamella.Evidence;

/// <summary>
/// What an <see cref="IEvaluator"/> estimates of a model on one group. A figure is null if too few patients stand behind it.
/// </summary>
/// <param name="Tally">The model's tally, with the hospitals of this group.</param>
/// <param name="Totals">The sums from which its small regressions follow.</param>
internal sealed record GroupEstimates(StudyProtocol Model, PatientGroup Group, StudyTally Tally, TallyTotals Totals)
{
    public TallyPlan Plan => Model.Plan.Methods[0].Tally!;

    public bool IsHeldOut => Group != PatientGroup.Development;

    /// <summary>Gets whether the group consists of the protocol's <see cref="StudyProtocol.AddedCohorts"/>.</summary>
    public bool IsOfAddedCohorts => Group == PatientGroup.External && !Model.AddedCohorts.IsEmpty;

    /// <inheritdoc cref="Estimate.VarianceFactor"/>
    public double VarianceFactor => Estimate.GetVarianceFactor(Model, Group);

    /// <summary>Gets the tested patients.</summary>
    public int Patients { get; init; }

    public int Hospitals { get; init; }

    /// <summary>Gets the further patients of a held-out group whom too few hospitals would hide.</summary>
    public int UnhiddenPatients { get; init; }

    /// <summary>Gets whether the number of patients has no noise.</summary>
    public bool IsCountExact { get; init; } = true;

    /// <summary>Gets whether nothing but that number has left the hospitals.</summary>
    public bool HasOnlySize { get; init; }

    /// <summary>Gets why the totals are withheld, unless the group is only too small.</summary>
    public string? Absence { get; init; }

    /// <summary>Gets whether the figure that a single external hospital has signed is more precise than that of its totals.</summary>
    public bool PrefersSigned { get; init; }

    /// <summary>Gets the patients of each class, or without and with the event. They add up; null where that is unknown.</summary>
    public int[]? Outcomes { get; init; }

    public Estimate? Overall { get; init; }

    public PartEstimate? Within { get; init; }

    public PartEstimate? OverOwn { get; init; }

    public PartEstimate? OverClinical { get; init; }

    /// <summary>
    /// Gets what these out-of-fold scores say that the released model needs; null for nothing, and for held-out patients.
    /// </summary>
    public Rescaling? Rescaling => IsHeldOut ? null : Plan.ReadRescaling(Totals);

    /// <summary>Gives a figure the group's factor on its variance.</summary>
    public Estimate? Widen(Estimate? figure) =>
        figure is null ? null : figure with { VarianceFactor = VarianceFactor * figure.VarianceFactor };

    /// <summary>Gives a figure the sizes of classes that <see cref="StudyTally.AssumedShares"/> has for this group, if any.</summary>
    public Estimate? AssumeShares(Estimate? figure)
    {
        if (figure is null || !Tally.AssumedShares.TryGetValue(Group, out var shares))
            return figure;
        if (shares.Length != figure.ClassSizes.Length)
            shares = [.. figure.ClassSizes.Select(_ => (0.5, 0.5))];
        return figure with { ClassSizes = Array.ConvertAll(shares, share => (share.With * Patients, share.Without * Patients)) };
    }

    /// <summary>Gives an estimate about the predictions its 95 % interval.</summary>
    public MeanInterval? WithInterval(Estimate? estimate) =>
        estimate is null ? null : MeanInterval.Of(estimate with { VarianceFactor = VarianceFactor });
}
