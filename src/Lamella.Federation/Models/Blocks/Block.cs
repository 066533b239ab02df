using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>A block of a head. "Matrix" blocks need tiles (n x k), "vector" blocks a vector; the others accept both.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(LinearBlock), "linear")]
[JsonDerivedType(typeof(ActivationBlock), "activation")]
[JsonDerivedType(typeof(DropoutBlock), "dropout")]
[JsonDerivedType(typeof(LayerNormBlock), "layerNorm")]
[JsonDerivedType(typeof(GatedAttentionBlock), "gatedAttention")]
[JsonDerivedType(typeof(LinearAttentionBlock), "linearAttention")]
[JsonDerivedType(typeof(TopBottomBlock), "topBottom")]
[JsonDerivedType(typeof(PoolBlock), "pool")]
[JsonDerivedType(typeof(SelfAttentionBlock), "selfAttention")]
[JsonDerivedType(typeof(FeedForwardBlock), "feedForward")]
[JsonDerivedType(typeof(ClassTokenBlock), "classToken")]
[JsonDerivedType(typeof(TakeClassTokenBlock), "takeClassToken")]
[JsonDerivedType(typeof(NystromAttentionBlock), "nystromAttention")]
[JsonDerivedType(typeof(PositionConvolutionBlock), "positionConvolution")]
internal closed record Block
{
    /// <summary>Gets the prefix of its parameters' names; empty: <c>b{index}</c>.</summary>
    public string Name { get; init; } = "";

    /// <summary>Gets whether it accepts only a matrix.</summary>
    internal abstract bool NeedsMatrix { get; }

    /// <summary>Names it in a report's methods.</summary>
    internal abstract string Describe();

    /// <summary>Gets what is wrong with its settings for an input; null if they are valid. The other members assume that.</summary>
    internal abstract string? Validate(Extent input, TaskSpec task);

    internal abstract Extent GetOutput(Extent input, TaskSpec task);

    /// <summary>Lists its parameters, whose names start with <paramref name="name"/>.</summary>
    internal abstract ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output);

    /// <summary>Estimates how many values training keeps for the backward pass.</summary>
    internal abstract long CountActivations(BlockPlan plan, long rows);

    /// <summary>States what its updates can reveal about its input. Policies and trial attacks rely on this.</summary>
    internal abstract BlockExposure GetExposure(BlockPlan plan);
}
