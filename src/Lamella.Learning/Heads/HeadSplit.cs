namespace Lamella.Learning;

/// <summary>Splits tensors by attention head, and joins them.</summary>
internal static class HeadSplit
{
    /// <summary>Splits [n, 3 k] into three tensors [heads, n, k / heads].</summary>
    public static (Tensor Queries, Tensor Keys, Tensor Values) QueriesKeysValues(Tensor joined, int heads)
    {
        var split = joined.view(joined.shape[0], 3, heads, joined.shape[1] / (3 * heads)).unbind(1);
        return (split[0].transpose(0, 1), split[1].transpose(0, 1), split[2].transpose(0, 1));
    }

    /// <summary>Joins [heads, n, e] to [n, heads * e].</summary>
    public static Tensor Join(Tensor split) => split.transpose(0, 1).reshape(split.shape[1], -1);

    /// <summary>Computes how much each query attends to each key.</summary>
    public static Tensor Weights(Tensor queries, Tensor keys) =>
        queries.Times(1 / Math.Sqrt(queries.shape[2])).matmul(keys.transpose(1, 2)).softmax(2);

    /// <summary>Averages values by the weights of their keys, without storing these.</summary>
    public static Tensor Attend(Tensor queries, Tensor keys, Tensor values) =>
        nn.functional.scaled_dot_product_attention(queries.unsqueeze(0), keys.unsqueeze(0), values.unsqueeze(0)).squeeze(0);

    /// <summary>Gets the class token's attention to each tile, averaged over heads, without that to itself.</summary>
    /// <param name="row">Attention of the token to all rows [heads, 1, rows].</param>
    public static Tensor OfTiles(Tensor row) => row.mean([0, 1]).narrow(0, 1, row.shape[2] - 1);
}
