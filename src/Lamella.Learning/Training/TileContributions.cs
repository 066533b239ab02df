namespace Lamella.Learning;

/// <summary>
/// Computes how much each tile adds to each raw output: the output minus that of the bag without the tile. Two kinds of heads need another
/// way: for one that compares tiles with one another, that takes too long; in one that selects tiles, a tile that is not selected would add
/// nothing, however much it looks like those that are.
/// </summary>
/// <remarks>
/// Heatmaps show this instead of attention, which has no sign and often marks tissue that the prediction does not need. Relevance
/// propagation would need a rule for each kind of layer.
/// </remarks>
internal sealed class TileContributions(ModelShape shape, HeadNetwork network)
{
    /// <summary>Tiles that are compared with one another at once.</summary>
    private const int MaxCompared = 1000;

    /// <summary>How often tiles are dealt into small bags for a head that selects some.</summary>
    private const int Deals = 32;

    public TileExplanation Of(Tensor tiles, Tensor? covariates)
    {
        var selection = shape.Blocks.ToList().FindIndex(b => b.Block is TopBottomBlock);
        var (contributions, attention) =
            shape.Blocks.Any(b => b.Block is ClassTokenBlock || LayerFactory.ComparesTiles(b.Block)) ? Estimate(tiles, covariates)
                : selection < 0 ? LeaveOneOut(tiles, covariates) : (InSmallBags(selection, tiles, covariates), null);
        return new TileExplanation(TensorMemory.Floats(contributions.contiguous()).ToArray(),
            attention is null ? null : TensorMemory.Floats(attention.contiguous()).ToArray());
    }

    private (Tensor Contributions, Tensor? Attention) LeaveOneOut(Tensor tiles, Tensor? covariates)
    {
        using var off = no_grad();
        var pass = new ForwardPass { Explains = true };
        var whole = network.Forward(tiles, covariates, pass);
        return (tiles.shape[0] == 1 ? zeros(1, shape.Outputs)
            : whole.sub(network.Forward(tiles, covariates, new ForwardPass { LeavesOneOut = true })), pass.TileScores);
    }

    /// <summary>
    /// Deals tiles at random into bags of twice as many as the head selects, and leaves out each there. Every bag stands for the whole.
    /// </summary>
    private Tensor InSmallBags(int selection, Tensor tiles, Tensor? covariates)
    {
        using var off = no_grad();
        var pass = new ForwardPass { Explains = true };
        network.Forward(tiles, covariates, pass);
        var (scores, block) = (pass.TileScores!, (TopBottomBlock)shape.Blocks[selection].Block);
        var count = (int)tiles.shape[0];
        var size = Math.Min(count, 2 * (block.Top + block.Bottom));
        var (sums, times) = (zeros(count, shape.Outputs), zeros(count, 1));
        if (count == 1)
            return sums;

        var bags = (count + size - 1) / size;
        var others = tensor(Enumerable.Range(0, size).SelectMany(left => Enumerable.Range(0, size).Where(i => i != left))
            .Select(i => (long)i).ToArray());
        long[] order = [.. Enumerable.Range(0, count).Select(i => (long)i)];
        var random = new RandomStream((ulong)count, "", Purposes.Tiles, 0);
        for (var deal = 0; deal < (bags == 1 ? 1 : Deals); deal++)
        {
            using var scope = NewDisposeScope();
            random.Shuffle(order.AsSpan());
            // The last bag is filled up with tiles of the first.
            var dealt = tensor(order.Concat(order.Take(bags * size - count)).ToArray());
            var whole = scores.index_select(0, dealt).view(bags, size, -1);
            var without = whole.index_select(1, others).view(bags * size, size - 1, -1);
            var differences = network.Forward(whole, covariates, ForwardPass.Prediction, selection)
                .sub(network.Forward(without, covariates, ForwardPass.Prediction, selection).view(bags, size, -1));
            sums.AddToRows(dealt, differences.view(bags * size, -1));
            times.AddToRows(dealt, ones(bags * size, 1));
        }

        return sums.div(times).Times((double)size / count);
    }

    /// <summary>
    /// Estimates by the gradient what would change if the tile looked like the average one. Attention between all tiles takes time by the
    /// square of their number, so large bags are dealt into parts that each answer for the whole.
    /// </summary>
    private (Tensor Contributions, Tensor? Attention) Estimate(Tensor tiles, Tensor? covariates)
    {
        var count = tiles.shape[0];
        var parts = shape.Blocks.Any(b => b.Block is SelfAttentionBlock) ? (count + MaxCompared - 1) / MaxCompared : 1;
        if (parts == 1)
            return EstimatePart(tiles, covariates);
        var (contributions, attention) = (empty(count, shape.Outputs), (Tensor?)null);
        for (var part = 0; part < parts; part++)
        {
            using var scope = NewDisposeScope();
            var rows = tensor(Enumerable.Sequence(part, count - 1, parts).ToArray());
            var (own, scores) = EstimatePart(tiles.index_select(0, rows), covariates);
            contributions.index_copy_(0, rows, own.Times(1.0 / parts));
            if (scores is not null)
                (attention ??= empty(count).MoveToOuterDisposeScope()).index_copy_(0, rows, scores.Times(1.0 / parts));
        }

        return (contributions, attention);
    }

    /// <summary>Multiplies each tile's difference from the average one with the output's gradient.</summary>
    private (Tensor Contributions, Tensor? Attention) EstimatePart(Tensor tiles, Tensor? covariates)
    {
        var input = tiles.detach().requires_grad_(true);
        var pass = new ForwardPass { Explains = true };
        var output = network.Forward(input, covariates, pass);
        var differences = tiles.sub(tiles.mean([0], keepdim: true));
        return (stack([.. Enumerable.Range(0, shape.Outputs).Select(k =>
            differences.mul(autograd.grad([output.select(1, k).sum()], [input], retain_graph: true)[0]).sum(1))], 1),
            pass.TileScores is { } scores && scores.numel() == tiles.shape[0] ? scores.detach().reshape(-1) : null);
    }
}
