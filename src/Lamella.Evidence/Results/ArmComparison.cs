using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>A federated arm minus another arm, on the same test patients.</summary>
internal sealed record ArmComparison
{
    /// <summary>Strategy of the federated arm.</summary>
    public required string Strategy { get; init; }

    /// <summary>The other arm: <c>ensemble</c>, <c>pooled</c> or <c>own-model</c>.</summary>
    public required string Against { get; init; }

    /// <summary>The specific arm, e.g. <c>local:a</c>.</summary>
    public required string Arm { get; init; }

    /// <summary>The scope of the test patients; null (and not written) for the pooled ones.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Scope { get; init; }

    /// <summary>Number of sites in a mean of sites; null (and not written) elsewhere.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Sites { get; init; }

    /// <summary>Mean over seeds of federated minus the other arm; null where undefined.</summary>
    public double? Mean { get; init; }

    /// <summary>Standard deviation of the difference over seeds (n - 1).</summary>
    public double? Sd { get; init; }

    /// <summary>
    /// Lower end of the interval (docs/explanations/verdicts.md). Against the ensemble and the pooled model, it is a paired bootstrap
    /// over patients with fixed seeds.
    /// </summary>
    public double? Low { get; init; }

    /// <summary>Upper end.</summary>
    public double? High { get; init; }

    /// <summary>Level of the interval; null (and not written) where it is .95.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Level { get; init; }

    /// <summary>The answer by the protocol's rule; null (and not written) where the rule does not apply.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public VerdictKind? Verdict { get; init; }

    /// <summary>
    /// Whether the training of one of the models had not come to its end, so that the difference answers nothing; null (and not written) if
    /// all had.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsUnfinished { get; init; }

    /// <summary>Whether the federated model has learned its training patients by heart; null (and not written) if not.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsOverfitted { get; init; }

    /// <summary>
    /// Whether the federated model may tell the outcomes apart no better than chance, so that the difference
    /// says little; null (and not written) if not.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsAtChance { get; init; }

    /// <summary>The true difference that 4 of 5 studies of this size would show; null (and not written) where unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Detectable { get; init; }

    /// <summary>Distinct test patients over all seeds; in a deployed study, the largest number under one seed.</summary>
    public required int N { get; init; }

    /// <summary>The difference under each seed.</summary>
    public required ImmutableArray<SeedDifference> PerSeed { get; init; }
}

/// <summary>A difference under one seed.</summary>
/// <param name="Difference">Federated minus the other arm; null where undefined.</param>
internal sealed record SeedDifference(ulong Seed, double? Difference);
