namespace Lamella.Evidence;

/// <summary>The task's first metric for one model and one scope of patients.</summary>
internal sealed record ArmFigure(ArmId Arm, PatientScope Scope)
{
    /// <summary>Gets the mean over the seeds with a value; null if it is undefined or withheld.</summary>
    public double? Value { get; init; }

    public double? Low { get; init; }

    public double? High { get; init; }

    /// <summary>Gets the level of the interval; null where it is 95 %.</summary>
    public double? Level { get; init; }

    /// <summary>Gets the seeds with a value.</summary>
    public int Seeds { get; init; }

    /// <summary>Gets the standard deviation over seeds; null with fewer than two.</summary>
    public double? SeedDeviation { get; init; }

    public int Patients { get; init; }

    /// <summary>Gets the hospitals in a mean or in totals; null for other figures.</summary>
    public int? Hospitals { get; init; }

    /// <summary>Gets why the value is withheld; null if it is not.</summary>
    public string? Withheld { get; init; }

    /// <summary>Gets whether the interval of a withheld figure lies above chance.</summary>
    public bool BeatsChance { get; init; }

    /// <summary>Gets it with the mean and the spread of each seed's value.</summary>
    public ArmFigure OverSeeds(Spread spread) => this with { Value = spread.Mean, SeedDeviation = spread.Deviation, Seeds = spread.Count };
}
