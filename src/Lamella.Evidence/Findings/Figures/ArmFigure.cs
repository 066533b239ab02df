using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>The task's first metric for one model and one scope of patients.</summary>
internal sealed record ArmFigure([property: JsonIgnore] ArmId Arm, PatientScope Scope)
{
    [JsonConstructor]
    private ArmFigure(string armName, string? strategy, PatientScope scope)
        : this(RowNames.ReadArm(armName, strategy), scope)
    {
    }

    [JsonPropertyName("arm")]
    public string ArmName => RowNames.Of(Arm);

    public string? Strategy => Arm.Strategy;

    /// <summary>Gets the mean over the seeds with a value; null if it is undefined or withheld.</summary>
    [JsonPropertyName("mean")]
    public double? Value { get; init; }

    /// <summary>Gets the standard deviation over seeds; null with fewer than two.</summary>
    [JsonPropertyName("sd")]
    public double? SeedDeviation { get; init; }

    public double? Low { get; init; }

    public double? High { get; init; }

    /// <summary>Gets the seeds with a value.</summary>
    public int Seeds { get; init; }

    [JsonPropertyName("n")]
    public int Patients { get; init; }

    /// <summary>Gets why the value is withheld; null if it is not.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Withheld { get; init; }

    /// <summary>Gets the hospitals in a mean or in totals; null for other figures.</summary>
    [JsonPropertyName("sites")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Hospitals { get; init; }

    /// <summary>Gets the level of the interval; null where it is 95 %.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Level { get; init; }

    /// <summary>Gets whether the interval of a withheld figure lies above chance.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool BeatsChance { get; init; }

    /// <summary>Gets it with the mean and the spread of each seed's value.</summary>
    public ArmFigure OverSeeds(Spread spread) => this with { Value = spread.Mean, SeedDeviation = spread.Deviation, Seeds = spread.Count };
}
