namespace Lamella.Learning;

/// <summary>Attention pooling of Ilse et al. 2018, equation 9 (gated) or 8.</summary>
/// <param name="v">Tanh branch.</param>
/// <param name="u">Sigmoid branch; null when not gated.</param>
/// <param name="w">Score of a tile.</param>
/// <param name="hasToken">Whether the first row is a class token instead of a tile.</param>
/// <param name="rowsAreTiles">False if rows were selected or mixed, so that weights do not belong to tiles.</param>
internal sealed class GatedAttentionLayer(ILayer v, ILayer? u, ILayer w, bool hasToken, bool rowsAreTiles) : ILayer
{
    public Tensor Forward(Tensor x, ForwardPass pass)
    {
        // Both overwrite fresh outputs of a linear layer, whose backward pass does not need them.
        var hidden = v.Forward(x, pass).tanh_();
        if (u is not null)
            hidden = hidden * u.Forward(x, pass).sigmoid_();
        var scores = w.Forward(hidden, pass);
        if (pass.LeavesOneOut)
            return WithoutEach(x, scores);
        if (pass.Owners is { } owners)
            return owners.Plus(scores.t()).softmax(-1).matmul(x);
        var attention = scores.softmax(-2);
        if (pass.Explains && rowsAreTiles)
            pass.TileScores = hasToken ? attention.narrow(0, 1, attention.shape[0] - 1) : attention;
        return attention.transpose(-2, -1).matmul(x);
    }

    /// <summary>Gets the pooled row without each tile, in double precision, since a tile may have nearly all of the attention.</summary>
    private static Tensor WithoutEach(Tensor x, Tensor scores)
    {
        var (rows, weights) = (x.to(ScalarType.Float64), scores.to(ScalarType.Float64).softmax(0));
        var pooled = weights.t().matmul(rows).sub(weights.mul(rows)).div(ones_like(weights).Minus(weights));

        // What is left beside the most important tile is summed by itself: subtracting that tile would leave rounding errors.
        var first = scores.argmax().item<long>();
        var others = cat([scores.narrow(0, 0, first), scores.narrow(0, first + 1, scores.shape[0] - first - 1)], 0).softmax(0);
        pooled[first] = others.t().matmul(cat([x.narrow(0, 0, first), x.narrow(0, first + 1, x.shape[0] - first - 1)], 0))
            .squeeze(0).to(ScalarType.Float64);
        return pooled.to(x.dtype);
    }
}
