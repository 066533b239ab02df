namespace Lamella.Federation;

/// <summary>
/// A head for given inputs and a given task: all blocks with their sizes and parameters, validated. It depends only on the protocol and the
/// number of covariate columns, so that a coordinator needs no tensor engine.
/// </summary>
internal sealed record ModelShape
{
    /// <summary>Name of the parameter of late fusion: weight [outputs, covariates].</summary>
    public const string LateFusionWeight = "covariates.weight";

    /// <summary>Name of the final linear layer.</summary>
    public const string FinalLayer = "head";

    internal ModelShape()
    {
    }

    /// <summary>Gets the input of the chain.</summary>
    public required Extent Input { get; init; }

    /// <summary>Gets the chain, including the final linear layer.</summary>
    public required ImmutableArray<BlockPlan> Blocks { get; init; }

    /// <summary>Gets the number of covariate columns; 0 without a table.</summary>
    public required int Covariates { get; init; }

    /// <summary>Gets whether the chain starts with a bag; otherwise it starts with the covariates.</summary>
    public required bool UsesBags { get; init; }

    /// <summary>Gets how covariates and bag are combined.</summary>
    public required Fusion Fusion { get; init; }

    /// <summary>Gets the number of outputs per patient.</summary>
    public required int Outputs { get; init; }

    /// <summary>Gets the names, shapes and initial distributions of all parameters.</summary>
    public required ParameterManifest Manifest { get; init; }

    /// <summary>Gets the head as the protocol describes it; null in a shape that was put together by hand.</summary>
    public ModelSpec? Spec { get; init; }

    /// <summary>Gets the number of heads of this shape whose outputs the finished model averages.</summary>
    internal int Members { get; init; } = 1;

    /// <summary>Gets the shape of the <see cref="AveragedRegression"/>; null for none.</summary>
    internal ModelShape? Regression { get; init; }

    /// <summary>Gets the parameters of each member, one after the other.</summary>
    internal ParameterManifest Heads => Members == 1 ? Manifest : new(
        from member in Enumerable.Range(0, Members)
        from parameter in Manifest.Parameters
        select parameter with { Name = $"member{member}.{parameter.Name}" });

    /// <summary>Gets the parameters of the finished model: its heads, and then those of its regression.</summary>
    internal ParameterManifest Finished => Regression is null ? Heads
        : new(Heads.Parameters.Concat(Regression.Heads.Parameters.Select(p => p with { Name = AveragedRegression.Prefix + p.Name })));

    /// <summary>Gets the name of the last linear layer, which gives the outputs their size; null if there is no such layer.</summary>
    public string? OutputLayer => OutputLayerOf(Blocks);

    internal static string? OutputLayerOf(ImmutableArray<BlockPlan> blocks) => blocks.LastOrDefault(b => b.Block is LinearBlock)?.Name;

    /// <summary>Creates the shape of a head.</summary>
    /// <param name="model">The head.</param>
    /// <param name="covariates">Number of covariate columns after encoding; 0 without a table.</param>
    /// <exception cref="LamellaException">
    /// The head is too large (<see cref="ErrorCodes.ModelTooLarge"/>) or invalid (<see cref="ErrorCodes.ProtocolInvalid"/>).
    /// </exception>
    public static ModelShape Create(ModelSpec model, InputSpec inputs, TaskSpec task, int covariates)
    {
        var builder = new ManifestBuilder(model, inputs, task, covariates);
        var shape = builder.Build();
        if (builder.Faults.Count > 0)
        {
            var code = builder.IsTooLarge ? ErrorCodes.ModelTooLarge : ErrorCodes.ProtocolInvalid;
            throw new LamellaException(code, "The model is invalid: " + string.Join(" ", builder.Faults),
                "Change the head, its blocks or the inputs in the protocol.");
        }

        return shape!;
    }
}
