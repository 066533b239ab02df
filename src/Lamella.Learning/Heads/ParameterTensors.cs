namespace Lamella.Learning;

/// <summary>
/// Stores all parameters in one flat tensor and all gradients in another. The network uses them as separate leaf tensors, optimiser and
/// strategies as flat arrays in the manifest's order. On a card, the leaves belong to copies of both.
/// </summary>
internal sealed class ParameterTensors : IDisposable
{
    private readonly Tensor weights;
    private readonly Tensor gradients;
    private readonly (Tensor Weights, Tensor Gradients)? card;
    private readonly Tensor[] leaves;
    private readonly Tensor[] leafGradients;

    /// <summary>Allocates the tensors, with zeros.</summary>
    /// <param name="device">The card for the leaves; null: they share the processor's memory.</param>
    public ParameterTensors(ParameterManifest manifest, Device? device = null)
    {
        using var scope = NewDisposeScope();
        weights = zeros(manifest.TotalCount).DetachFromDisposeScope();
        gradients = zeros(manifest.TotalCount).DetachFromDisposeScope();
        if (device is not null)
            card = (zeros(manifest.TotalCount, device: device).DetachFromDisposeScope(),
                zeros(manifest.TotalCount, device: device).DetachFromDisposeScope());
        var (allWeights, allGradients) = card ?? (weights, gradients);
        leaves = new Tensor[manifest.Parameters.Length];
        leafGradients = new Tensor[leaves.Length];
        for (var i = 0; i < leaves.Length; i++)
        {
            var (offset, count) = (manifest.Offsets[i], manifest.Parameters[i].Count);
            long[] shape = [.. manifest.Parameters[i].Shape.Select(extent => (long)extent)];
            leaves[i] = allWeights.narrow(0, offset, count).view(shape).detach().requires_grad_(true).DetachFromDisposeScope();
            leafGradients[i] = allGradients.narrow(0, offset, count).view(shape).DetachFromDisposeScope();
            // The backward pass adds to an existing gradient in place, so all gradients end up in the flat tensor.
            leaves[i].grad = leafGradients[i];
        }
    }

    /// <summary>Gets the leaves, in the manifest's order.</summary>
    public IReadOnlyList<Tensor> Leaves => leaves;

    /// <summary>Gets all weights, flat.</summary>
    public Span<float> Weights => TensorMemory.Floats(weights);

    /// <summary>Gets all gradients, flat.</summary>
    public Span<float> Gradients => TensorMemory.Floats(gradients);

    /// <summary>Makes the leaves follow <see cref="Weights"/> after a change.</summary>
    public void UpdateLeaves() => card?.Weights.copy_(weights);

    /// <summary>Sets all gradients to 0.</summary>
    public void ClearGradients()
    {
        Gradients.Clear();
        card?.Gradients.copy_(gradients);
    }

    /// <summary>Makes <see cref="Gradients"/> follow the leaves after a backward pass.</summary>
    public void CollectGradients()
    {
        if (card is { } copies)
            gradients.copy_(copies.Gradients);
    }

    public void Dispose()
    {
        card?.Weights.Dispose();
        card?.Gradients.Dispose();
        foreach (var tensor in leaves.Concat(leafGradients))
            tensor.Dispose();
        weights.Dispose();
        gradients.Dispose();
    }
}
