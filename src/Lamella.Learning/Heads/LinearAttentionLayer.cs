namespace Lamella.Learning;

/// <summary>The layer of a <see cref="LinearAttentionBlock"/>.</summary>
internal sealed class LinearAttentionLayer(Tensor weight, AttentionPool pool) : ILayer
{
    public Tensor Forward(Tensor x, ForwardPass pass)
    {
        var unit = nn.functional.normalize(x, p: 2, dim: -1, eps: LinearAttentionBlock.MinLength);
        return pool.Apply(unit, nn.functional.linear(unit, weight, null), pass);
    }
}
