namespace Lamella.Pathology;

/// <summary>The properties of a file that <see cref="OnnxGuard"/> accepted.</summary>
/// <param name="IrVersion">Version of the format.</param>
/// <param name="Opset">Version of the standard operators.</param>
/// <param name="Nodes">Nodes, those of subgraphs included.</param>
/// <param name="Depth">Deepest nesting of messages.</param>
internal sealed record OnnxFacts(int IrVersion, int Opset, int Nodes, int Tensors, int Depth)
{
    /// <summary>Gets the names of the files beside the model that contain weights.</summary>
    public IReadOnlyList<string> WeightFiles { get; init; } = [];
}
