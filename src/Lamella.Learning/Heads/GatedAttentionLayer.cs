namespace Lamella.Learning;

/// <summary>Attention pooling of Ilse et al. 2018, equation 9 (gated) or 8.</summary>
/// <param name="v">Tanh branch.</param>
/// <param name="u">Sigmoid branch; null when not gated.</param>
/// <param name="w">Score of a tile.</param>
internal sealed class GatedAttentionLayer(ILayer v, ILayer? u, ILayer w, AttentionPool pool) : ILayer
{
    public Tensor Forward(Tensor x, ForwardPass pass)
    {
        // Both overwrite fresh outputs of a linear layer, whose backward pass does not need them.
        var hidden = v.Forward(x, pass).tanh_();
        if (u is not null)
            hidden = hidden * u.Forward(x, pass).sigmoid_();
        return pool.Apply(x, w.Forward(hidden, pass), pass);
    }
}
