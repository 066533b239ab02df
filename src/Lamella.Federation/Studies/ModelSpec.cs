using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>
/// A head: a chain of blocks. It starts with the bag (a matrix of n tiles x d features) or, without bags, with the covariate vector; a
/// pooling block turns the matrix into a vector; the model itself adds a final linear layer with the task's outputs. Named heads are
/// presets in the same notation (<c>HeadPresets</c>).
/// </summary>
public sealed record ModelSpec
{
    /// <summary>The clinical weight beyond which <see cref="ClinicalPenalty"/> pulls less and less.</summary>
    internal const double SmallClinicalWeight = 0.2;

    /// <summary>Gets the name of the preset, or <c>composed</c>.</summary>
    public required string Head { get; init; }

    /// <summary>Gets the chain, without the final linear layer unless <see cref="EndsInBlocks"/>.</summary>
    [JsonInclude]
    internal ImmutableArray<Block> Blocks { get; init; } = [];

    /// <summary>
    /// Gets whether the chain itself ends with the task's outputs (WELDON: the mean of tile scores), without a final linear layer.
    /// </summary>
    public bool EndsInBlocks { get; init; }

    /// <summary>
    /// Gets how many times faster than the others the clinical weights of late fusion and the last bias learn; those weights then start at
    /// 0. They are few and must become large, which a network's rate does not reach. Null: they are drawn and learn like the others.
    /// </summary>
    public double? ClinicalSpeed { get; init; }

    /// <summary>Gets the scale in which the head learns a numeric outcome; null: in the outcome's own unit.</summary>
    public OutcomeScale? OutcomeScale { get; init; }

    /// <summary>Gets the number of heads whose outputs a finished model averages; null: one.</summary>
    public int? Members { get; init; }

    /// <summary>
    /// Gets the study's regression with which the finished network is averaged: the model's raw output is the mean of both. The network
    /// trains without it. Null: none.
    /// </summary>
    public string? AverageWith { get; init; }

    /// <summary>
    /// Gets the first steps of training, in which the slides' part of the output is held at 0. Only the last bias and the clinical weights
    /// of a late fusion then learn, and AdamW never decays these. Null: none.
    /// </summary>
    public int? ClinicalSteps { get; init; }

    /// <summary>
    /// Gets the penalty on the clinical weights of a late fusion, beside the mean loss. It acts on small weights like a ridge penalty of
    /// this size, and hardly on large ones. Null: none.
    /// </summary>
    public double? ClinicalPenalty { get; init; }

    /// <summary>Gets the maximum number of parameters.</summary>
    public long MaxParameters { get; init; } = 50_000_000;

    /// <summary>
    /// Gets the maximum memory for training on the largest bag (the protocol's maximum of tiles, else 10,000), in megabytes.
    /// </summary>
    public long MaxBagMegabytes { get; init; } = 4096;
}
