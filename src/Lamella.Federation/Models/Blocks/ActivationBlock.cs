namespace Lamella.Federation;

/// <summary>Elementwise functions.</summary>
internal enum ActivationKind
{
    /// <summary>max(0, x).</summary>
    Relu,

    /// <summary>Exact GELU, x Phi(x).</summary>
    Gelu,

    Tanh,

    /// <summary>Logistic function.</summary>
    Sigmoid,

    /// <summary>max(0.3 x, x).</summary>
    LeakyRelu,
}

/// <summary>Elementwise activation.</summary>
internal sealed record ActivationBlock(ActivationKind Function) : Block
{
    /// <summary>The slope of <see cref="ActivationKind.LeakyRelu"/> below 0.</summary>
    internal const float Leak = 0.3f;

    internal override bool NeedsMatrix => false;

    internal override string Describe() => Function switch
    {
        ActivationKind.Relu => "ReLU",
        ActivationKind.LeakyRelu => $"leaky ReLU (slope {Leak})",
        ActivationKind.Gelu => "GELU",
        _ => $"{Function}".ToLowerInvariant(),
    };

    internal override string? Validate(Extent input, TaskSpec task) =>
        Enum.IsDefined(Function) ? null : "is not a known activation.";

    internal override Extent GetOutput(Extent input, TaskSpec task) => input;

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) => [];

    internal override long CountActivations(BlockPlan plan, long rows) => rows * plan.In.Width;

    internal override BlockExposure GetExposure(BlockPlan plan) => BlockExposure.WithoutUnits;
}
