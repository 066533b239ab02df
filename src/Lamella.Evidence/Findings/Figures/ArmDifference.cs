using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>The study's model minus a rival, on the same patients.</summary>
/// <param name="Strategy">The strategy of the study's model.</param>
internal sealed record ArmDifference(string Strategy, [property: JsonIgnore] ArmId Rival)
{
    private const string OwnModel = "own-model";

    [JsonConstructor]
    private ArmDifference(string strategy, string against, string arm)
        : this(strategy, RowNames.ReadArm(against == OwnModel ? arm : against, strategy: null))
    {
    }

    /// <summary>Gets the kind of rival: <c>ensemble</c>, <c>pooled</c>, <c>own-model</c> or <c>clinical-model</c>.</summary>
    public string Against => Rival.Kind is ArmKind.OwnModel or ArmKind.OwnModels ? OwnModel : RowNames.Of(Rival);

    /// <summary>Gets the rival's arm.</summary>
    public string Arm => RowNames.Of(Rival.Kind == ArmKind.ClinicalModel ? ArmId.Federated(Strategy) : Rival);

    /// <summary>Gets <c>mean-of-sites</c> for a difference within hospitals; null for one over all patients.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PatientScope? Scope { get; init; }

    /// <summary>Gets the hospitals in a mean; null for other differences.</summary>
    [JsonPropertyName("sites")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Hospitals { get; init; }

    /// <summary>Gets the mean over seeds; null where it is undefined.</summary>
    [JsonPropertyName("mean")]
    public double? Value { get; init; }

    /// <summary>Gets the standard deviation over seeds; null with fewer than two.</summary>
    [JsonPropertyName("sd")]
    public double? SeedDeviation { get; init; }

    public double? Low { get; init; }

    public double? High { get; init; }

    /// <summary>Gets the level of the interval; null where it is 95 %.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Level { get; init; }

    /// <summary>Gets the figure of the study's model on the compared patients, to three decimals; null if it is unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? OfModel { get; init; }

    /// <summary>Gets the answer by the protocol's rule; null where the rule does not apply.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public VerdictKind? Verdict { get; init; }

    /// <summary>Gets whether the training of one of the models had not come to its end.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnfinished { get; init; }

    /// <summary>Gets whether the study's model may be no better than chance.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAtChance { get; init; }

    /// <summary>Gets the true difference that 4 of 5 studies of this size would show; null where it is unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Detectable { get; init; }

    [JsonPropertyName("n")]
    public int Patients { get; init; }

    public ImmutableArray<SeedDifference> PerSeed { get; init; } = [];
}

/// <param name="Difference">Null where it is undefined.</param>
internal sealed record SeedDifference(ulong Seed, double? Difference);
