namespace Lamella.Learning;

/// <summary>Nystrom attention, Xiong et al. 2021 (equations 13 to 15), in the pre-norm residual form of Shao et al. 2021.</summary>
/// <param name="onlyToken">Whether only the class token's row is needed afterwards.</param>
internal sealed class NystromAttentionLayer(ILayer norm, Tensor qkv, ILayer proj, Tensor residual, int heads, int landmarks,
    bool explainsByToken, bool onlyToken) : ILayer
{
    private const int PseudoInverseSteps = 6;
    private const int Queries = 0, Keys = 1, Values = 2;

    public Tensor Forward(Tensor x, ForwardPass pass)
    {
        var rows = norm.Forward(x, pass);
        var keys = Project(rows, Keys);

        // Attention is F A+ B: rows to landmarks, the inverse of landmarks to landmarks, landmarks to rows. Small bags need no landmarks.
        var marks = rows.shape[0] > landmarks ? FindLandmarks(rows) : null;
        var explains = pass.Explains && explainsByToken;
        var token = onlyToken || explains ? WeighForToken(rows, keys, marks) : null;
        if (explains)
            pass.TileScores = HeadSplit.OfTiles(token!);
        return onlyToken ? x.narrow(0, 0, 1).Plus(proj.Forward(MixToken(rows, token!), pass))
            : x.Plus(proj.Forward(MixAll(rows, keys, marks), pass));
    }

    /// <summary>Computes the class token's attention to all rows [heads, 1, rows].</summary>
    private Tensor WeighForToken(Tensor rows, Tensor keys, Landmarks? marks)
    {
        var query = Project(rows.narrow(0, 0, 1), Queries);
        return marks is null ? HeadSplit.Weights(query, keys)
            : HeadSplit.Weights(query, marks.Keys).matmul(marks.Inverse).matmul(HeadSplit.Weights(marks.Queries, keys));
    }

    /// <summary>Averages the rows first and projects the average: that saves computing the values of all rows.</summary>
    private Tensor MixToken(Tensor rows, Tensor weights)
    {
        var mixed = weights.matmul(rows).matmul(GetWeights(Values).view(heads, -1, rows.shape[1]).transpose(1, 2));
        var near = rows.narrow(0, 0, Math.Min((residual.shape[2] / 2) + 1, rows.shape[0]));
        return HeadSplit.Join(mixed).Plus(SumNeighbours(Project(near, Values)).narrow(0, 0, 1));
    }

    private Tensor MixAll(Tensor rows, Tensor keys, Landmarks? marks)
    {
        var (queries, values) = (Project(rows, Queries), Project(rows, Values));
        var mixed = marks is null ? HeadSplit.Attend(queries, keys, values)
            : HeadSplit.Attend(queries, marks.Keys, marks.Inverse.matmul(HeadSplit.Attend(marks.Queries, keys, values)));
        return HeadSplit.Join(mixed).Plus(SumNeighbours(values));
    }

    /// <summary>Sums the values of rows near each one, with the learnt weights of their head [rows, width].</summary>
    private Tensor SumNeighbours(Tensor values) => RowImage.ToRows(RowImage.Convolve(
        RowImage.FromRows(HeadSplit.Join(values), columns: 1), residual.repeat_interleave(values.shape[2], 0), bias: null));

    /// <summary>Averages consecutive segments of rows; if they do not divide evenly, neighbours share a row.</summary>
    private Landmarks FindLandmarks(Tensor rows)
    {
        var means = RowImage.ToRows(nn.functional.adaptive_avg_pool2d(RowImage.FromRows(rows, columns: 1), [landmarks, 1]));
        var (queries, keys) = (Project(means, Queries), Project(means, Keys));
        return new Landmarks(queries, keys, PseudoInverse(HeadSplit.Weights(queries, keys)));
    }

    /// <summary>Computes queries, keys or values [heads, rows, width / heads].</summary>
    private Tensor Project(Tensor rows, int part) =>
        nn.functional.linear(rows, GetWeights(part), null).view(rows.shape[0], heads, -1).transpose(0, 1);

    private Tensor GetWeights(int part) => qkv.view(3, -1, qkv.shape[1]).select(0, part);

    /// <summary>
    /// Computes the Moore-Penrose inverse by the third-order iteration of Razavi et al. 2014, as in Xiong et al. 2021, equation 15.
    /// </summary>
    private static Tensor PseudoInverse(Tensor a)
    {
        var identity = eye(a.shape[1], dtype: a.dtype, device: a.device);
        var norms = a.abs().sum(1).amax([1]) * a.abs().sum(2).amax([1]);
        var z = a.transpose(1, 2) / norms.view(-1, 1, 1);
        for (var i = 0; i < PseudoInverseSteps; i++)
        {
            var az = a.matmul(z);
            z = z.matmul(identity.Times(13).Minus(az.matmul(identity.Times(15).Minus(az.matmul(identity.Times(7).Minus(az)))))).Times(0.25);
        }

        return z;
    }

    private sealed record Landmarks(Tensor Queries, Tensor Keys, Tensor Inverse);
}
