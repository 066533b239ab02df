namespace Lamella.Evidence;

/// <summary>The study's model minus a rival, on the same patients.</summary>
/// <param name="Strategy">The strategy of the study's model.</param>
internal sealed record ArmDifference(string Strategy, ArmId Rival, PatientScope Scope)
{
    /// <summary>Gets the mean over seeds; null where it is undefined.</summary>
    public double? Value { get; init; }

    public double? Low { get; init; }

    public double? High { get; init; }

    /// <summary>Gets the level of the interval; null where it is 95 %.</summary>
    public double? Level { get; init; }

    public ImmutableArray<SeedDifference> PerSeed { get; init; } = [];

    /// <summary>Gets the standard deviation over seeds; null with fewer than two.</summary>
    public double? SeedDeviation { get; init; }

    public int Patients { get; init; }

    /// <summary>Gets the hospitals in a mean; null for other differences.</summary>
    public int? Hospitals { get; init; }

    /// <summary>Gets the answer by the protocol's rule; null where the rule does not apply.</summary>
    public VerdictKind? Verdict { get; init; }

    /// <summary>Gets the true difference that 4 of 5 studies of this size would show; null where it is unknown.</summary>
    public double? Detectable { get; init; }

    /// <summary>Gets whether the training of one of the models had not come to its end.</summary>
    public bool IsUnfinished { get; init; }

    /// <summary>Gets whether the study's model has learned its training patients by heart.</summary>
    public bool IsOverfitted { get; init; }

    /// <summary>Gets whether the study's model may be no better than chance.</summary>
    public bool IsAtChance { get; init; }

    /// <summary>Gets whether the rival is one hospital's own model, or those of all.</summary>
    public bool IsFromOwnModel => Rival.Kind is ArmKind.OwnModel or ArmKind.OwnModels;
}
