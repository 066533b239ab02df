namespace Lamella.Evidence;

/// <summary>Adds the blocks of a head to a graph. Its results equal those of the trainer's layers.</summary>
/// <param name="parameters">The weights by name.</param>
internal sealed class OnnxHead(OnnxGraph graph, ModelShape shape, IReadOnlyDictionary<string, OnnxValue> parameters)
{
    /// <summary>Computes the raw outputs [1, outputs].</summary>
    /// <param name="x">Tiles [n, width], or one vector.</param>
    /// <param name="covariates">Covariates [1, columns] for fusion; null without.</param>
    public OnnxValue Apply(OnnxValue x, OnnxValue? covariates)
    {
        foreach (var plan in shape.Blocks)
        {
            if (plan.TakesCovariates)
                x = graph.Apply("Concat", [x, covariates!.Value], ("axis", 1L));
            x = Apply(plan, x);
        }

        return shape.Fusion == Fusion.Late ? covariates!.Value.Linear(parameters[ModelShape.LateFusionWeight], x) : x;
    }

    private OnnxValue Apply(BlockPlan plan, OnnxValue x)
    {
        var (name, width) = (plan.Name, plan.In.Width);
        switch (plan.Block)
        {
            case LinearBlock:
                return Linear(name, x);
            case ActivationBlock { Function: ActivationKind.Gelu }:
                return Gelu(x);
            case ActivationBlock { Function: ActivationKind.LeakyRelu }:
                return x.Apply("Max", x * ActivationBlock.Leak);
            case ActivationBlock b:
                return x.Apply(b.Function.ToString());
            case DropoutBlock:
                return x;
            case LayerNormBlock:
                return Norm(name, x);
            case GatedAttentionBlock b:
                var hidden = Linear($"{name}.v", x).Apply("Tanh");
                if (b.Gated)
                    hidden *= Linear($"{name}.u", x).Apply("Sigmoid");
                return Linear($"{name}.w", hidden).Transpose().Softmax().MatMul(x);
            case LinearAttentionBlock:
                var lengths = graph.Apply("ReduceL2", [x], ("axes", new long[] { 1 }));
                var unit = x / lengths.Apply("Max", x.Constant(LinearAttentionBlock.MinLength));
                return unit.Linear(parameters[$"{name}.weight"]).Transpose().Softmax().MatMul(unit);
            case TopBottomBlock b:
                var highest = Select(x, Enumerable.Range(0, b.Top), largest: true);
                return b.Bottom == 0 ? highest : highest.Above(Select(x, Enumerable.Range(0, b.Bottom).Reverse(), largest: false));
            case PoolBlock b:
                return b.Function switch
                {
                    PoolKind.Mean => x.Mean(),
                    PoolKind.Max => x.Max(),
                    _ => x.Transpose().Reshape(1, -1),
                };
            case SelfAttentionBlock b:
                var all = new OnnxAttention(Linear($"{name}.qkv", Norm($"{name}.norm", x)), b.Heads, width);
                return x + Linear($"{name}.proj", all.Attend());
            case FeedForwardBlock:
                return x + Linear($"{name}.down", Gelu(Linear($"{name}.up", Norm($"{name}.norm", x))));
            case ClassTokenBlock:
                return parameters[$"{name}.token"].Above(x);
            case TakeClassTokenBlock:
                return x.FirstRow();
            case NystromAttentionBlock b:
                var (residual, taps) = ($"{name}.residual.weight", plan.Parameters[^1].Shape[2]);
                var some = new OnnxAttention(Norm($"{name}.norm", x).Linear(parameters[$"{name}.qkv.weight"]), b.Heads, width);
                return x + Linear($"{name}.proj", some.Attend(b.Landmarks) + some.Convolve(parameters[residual], taps, width));
            case PositionConvolutionBlock:
                return plan.In.HasToken ? x.FirstRow().Above(AddPositions(name, x.Rows(x.Constant(1L), x.CountRows()), width))
                    : AddPositions(name, x, width);
            default:
                throw new ArgumentException($"No ONNX form of {plan.Block.GetType().Name}.", nameof(plan));
        }
    }

    private OnnxValue Linear(string name, OnnxValue x) => x.Linear(parameters[$"{name}.weight"], parameters[$"{name}.bias"]);

    private OnnxValue Norm(string name, OnnxValue x) =>
        graph.Apply("LayerNormalization", [x, parameters[$"{name}.weight"], parameters[$"{name}.bias"]], ("epsilon", 1e-5f));

    private static OnnxValue Gelu(OnnxValue x) => x * 0.5f * ((x * (float)Math.Sqrt(0.5)).Apply("Erf") + 1f);

    /// <summary>Gets values of each column by rank. A small bag repeats its least extreme value.</summary>
    private OnnxValue Select(OnnxValue x, IEnumerable<int> ranks, bool largest)
    {
        long[] wanted = [.. ranks];
        var rows = x.CountRows();
        return x.Sort(rows.Apply("Min", rows.Constant((long)wanted.Length)), largest)
            .Apply("Gather", graph.AddTensor<long>([wanted.Length], wanted).Apply("Min", rows - 1));
    }

    /// <summary>Adds convolutions of the tiles, laid on the smallest square that holds them and filled up by the first tiles.</summary>
    private OnnxValue AddPositions(string name, OnnxValue tiles, int width)
    {
        var count = tiles.CountRows();
        var floor = count.To<double>().Apply("Sqrt").To<long>();
        var side = floor + (floor * floor).Apply("Less", count).To<long>();
        var image = tiles.Above(tiles).Rows(tiles.Constant(0L), side * side).Transpose()
            .Apply("Reshape", graph.Apply("Concat", [tiles.Constant(1L), tiles.Constant((long)width), side, side], ("axis", 0L)));
        var sum = image;
        foreach (var taps in new[] { 7, 5, 3 })
        {
            sum += graph.Apply("Conv", [image, parameters[$"{name}.c{taps}.weight"], parameters[$"{name}.c{taps}.bias"]],
                ("group", (long)width), ("pads", Enumerable.Repeat(taps / 2L, 4).ToArray()));
        }

        return sum.Reshape(width, -1).Transpose().Rows(tiles.Constant(0L), count);
    }
}
