namespace Lamella.Learning;

internal sealed class PoolLayer(PoolKind function) : ILayer
{
    public Tensor Forward(Tensor x, ForwardPass pass) => pass.LeavesOneOut ? WithoutEach(x) : function switch
    {
        PoolKind.Mean => x.mean([-2], keepdim: true),
        PoolKind.Max => x.max(-2, keepdim: true).values,
        _ => x.transpose(-2, -1).flatten(-2).unsqueeze(-2),
    };

    /// <summary>Gets the pooled rows without each of them.</summary>
    private Tensor WithoutEach(Tensor x)
    {
        if (function == PoolKind.Mean)
            return x.sum(0, keepdim: true, type: ScalarType.Float64).sub(x).Times(1.0 / (x.shape[0] - 1)).to(x.dtype);
        var (values, rows) = x.topk(2, 0, largest: true, sorted: true);
        var isHighest = tensor(Enumerable.Range(0, (int)x.shape[0]).ToArray(), device: x.device).unsqueeze(1).eq(rows.narrow(0, 0, 1));
        return where(isHighest, values.narrow(0, 1, 1), values.narrow(0, 0, 1));
    }
}
