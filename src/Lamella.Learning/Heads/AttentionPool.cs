namespace Lamella.Learning;

/// <summary>Pools rows by the softmax of their scores.</summary>
/// <param name="hasToken">Whether the first row is a class token instead of a tile.</param>
/// <param name="rowsAreTiles">False if rows were selected or mixed, so that weights do not belong to tiles.</param>
internal sealed class AttentionPool(bool hasToken, bool rowsAreTiles)
{
    public Tensor Apply(Tensor x, Tensor scores, ForwardPass pass)
    {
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
