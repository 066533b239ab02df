namespace Lamella.Federation;

/// <summary>
/// Linear layer from k to <paramref name="Out"/>, with bias. Parameters: weight [Out, k], bias [Out], both U(-1/sqrt(k), 1/sqrt(k)).
/// </summary>
/// <param name="Out">Outputs, 1 to 8192; 0: the task's number of outputs.</param>
internal sealed record LinearBlock(int Out) : Block
{
    internal override bool NeedsMatrix => false;

    internal override string Describe() => Out == 0 ? "linear layer with one value per output" : $"linear layer ({Out})";

    internal override string? Validate(Extent input, TaskSpec task) =>
        BlockSettings.CheckRange("out", GetOutput(input, task).Width, 1, 8192);

    internal override Extent GetOutput(Extent input, TaskSpec task) => input with { Width = Out == 0 ? task.Outputs : Out };

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) =>
        LayerParameters.OfLinear(name, input.Width, output.Width);

    internal override long CountActivations(BlockPlan plan, long rows) => rows * plan.Out.Width;

    internal override BlockExposure GetExposure(BlockPlan plan) =>
        new(InnerUnits: 0, OutputUnits: plan.Out.Width) { DirectLayers = [plan.Name] };
}
