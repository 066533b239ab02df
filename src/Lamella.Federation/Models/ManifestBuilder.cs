namespace Lamella.Federation;

/// <summary>Follows a chain of blocks from its input to the task's outputs and collects parameters and faults.</summary>
internal sealed class ManifestBuilder(ModelSpec model, InputSpec inputs, TaskSpec task, int covariates)
{
    /// <summary>Number of tiles for the memory estimate when the protocol sets no limit.</summary>
    private const int UncappedTiles = 10_000;

    private const int MaxDimension = 65_536;

    private readonly HashSet<string> names = new(StringComparer.Ordinal) { ModelShape.FinalLayer, "covariates" };

    /// <summary>Gets all faults, one sentence each.</summary>
    public List<string> Faults { get; } = [];

    /// <summary>Gets whether the model exceeds a limit on parameters or memory.</summary>
    public bool IsTooLarge { get; private set; }

    /// <summary>Builds the model's shape; null if a fault prevents it.</summary>
    public ModelShape? Build()
    {
        var usesBags = inputs.Bags is not null;
        var fusion = usesBags && covariates > 0 ? inputs.Fusion : Fusion.None;
        if (!usesBags && covariates == 0)
            Faults.Add("The study has no inputs: add bags or clinical variables.");
        if (usesBags && covariates > 0 && fusion == Fusion.None)
            Faults.Add("Bags and clinical variables together need fusion: early or late.");
        if (inputs.Bags is { Dimension: < 1 or > MaxDimension })
            Faults.Add($"Bags have {inputs.Bags.Dimension} features per row; allowed: 1 to {MaxDimension}.");
        if (Faults.Count > 0)
            return null;

        var input = usesBags ? new Extent(StartOf(inputs.Bags!), inputs.Bags!.Width) : new Extent(Stage.Vector, covariates);
        if (Chain(input, fusion) is not { } blocks)
            return null;
        var parameters = blocks.SelectMany(b => b.Parameters).ToList();
        if (fusion == Fusion.Late)
            parameters.Add(new ParameterSpec(ModelShape.LateFusionWeight, [task.Outputs, covariates],
                model.ClinicalSpeed is null ? InitLaw.Uniform : InitLaw.Zeros, 1.0 / Math.Sqrt(covariates)));
        if (model.OutcomeScale is { } outcome)
        {
            if (task is not RegressionTask)
                Faults.Add("outcomeScale is only for a task of kind regression.");
            var bias = $"{ModelShape.OutputLayerOf(blocks)}.bias";
            parameters = parameters.ConvertAll(p => p.Name == bias ? new(bias, p.Shape, InitLaw.Constant, outcome.Typical) : p);
        }

        CheckSize(blocks, parameters);
        if (IsTooLarge)
            return null;
        return new ModelShape
        {
            Spec = model,
            Input = input,
            Blocks = blocks,
            Covariates = covariates,
            UsesBags = usesBags,
            Fusion = fusion,
            Outputs = task.Outputs,
            Manifest = new ParameterManifest(parameters),
        };
    }

    /// <summary>Gets the form of the input: a slide-level embedding is a vector, unless the head pools over several.</summary>
    private Stage StartOf(BagInput bags) =>
        bags.Pool is not null || (bags.Kind == BagKind.Slide && !model.Blocks.Any(b => b.NeedsMatrix)) ? Stage.Vector : Stage.Matrix;

    private ImmutableArray<BlockPlan>? Chain(Extent input, Fusion fusion)
    {
        var plans = ImmutableArray.CreateBuilder<BlockPlan>();
        var at = input;
        var pending = fusion == Fusion.Early;
        for (var i = 0; i < model.Blocks.Length; i++)
        {
            var name = model.Blocks[i].Name is { Length: > 0 } given ? given : $"b{i + 1}";
            CheckName(name);
            if (Add(model.Blocks[i], name) is not true)
                return null;
        }

        if (!model.EndsInBlocks && !Add(new LinearBlock(0), ModelShape.FinalLayer))
            return null;
        if (at.Stage == Stage.Matrix)
            Faults.Add("The chain ends with tiles; add a pooling block (gatedAttention, pool, takeClassToken).");
        else if (pending)
            Faults.Add("Early fusion is impossible with this head, because the bag becomes a vector only at its end. Use late fusion.");
        else if (at.Width != task.Outputs)
            Faults.Add($"The chain ends with {at.Width} values, but the task has {task.Outputs}.");
        return Faults.Count == 0 ? plans.ToImmutable() : null;

        bool Add(Block block, string name)
        {
            var takes = pending && at.Stage == Stage.Vector;
            if (takes)
                at = at with { Width = at.Width + covariates };
            if (Validate(block, at) is { } fault)
            {
                Faults.Add($"Block '{name}': {fault}");
                return false;
            }

            var next = block.GetOutput(at, task);
            var parameters = block.ListParameters(name, at, next);
            plans.Add(new BlockPlan(block, name, at, next, takes, parameters));
            pending &= !takes;
            at = next;
            return true;
        }
    }

    private static int CountRows(Extent input, int tiles)
    {
        if (input.Stage == Stage.Vector)
            return 1;
        return input.Rows > 0 ? input.Rows : tiles;
    }

    private string? Validate(Block block, Extent input)
    {
        if (block.NeedsMatrix && input.Stage == Stage.Vector)
            return "needs tiles, but its input is a vector (or there is no bag).";
        return block.Validate(input, task);
    }

    private void CheckName(string name)
    {
        if (name.Length > 64 || !name.All(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '-'))
            Faults.Add($"Invalid block name '{name}': use at most 64 letters, digits, '_' and '-'.");
        if (!names.Add(name))
            Faults.Add($"Two blocks are named '{name}'.");
    }

    private void CheckSize(ImmutableArray<BlockPlan> blocks, List<ParameterSpec> parameters)
    {
        var count = parameters.Sum(p => p.Shape.Aggregate(1L, (product, extent) => product * extent));
        if (count > Math.Min(model.MaxParameters, int.MaxValue))
        {
            Faults.Add($"{count:N0} parameters exceed the limit of {model.MaxParameters:N0}.");
            IsTooLarge = true;
        }

        var tiles = inputs.Bags is not { Kind: BagKind.Tiles, Pool: null } bags ? 1 : bags.MaxTiles > 0 ? bags.MaxTiles : UncappedTiles;
        var megabytes = blocks.Sum(b => b.Block.CountActivations(b, CountRows(b.In, tiles))) * sizeof(float) >> 20;
        if (megabytes > model.MaxBagMegabytes)
        {
            Faults.Add($"Training on a bag of {tiles:N0} tiles needs about {megabytes:N0} MB; the limit is {model.MaxBagMegabytes:N0} MB.");
            IsTooLarge = true;
        }
    }
}
