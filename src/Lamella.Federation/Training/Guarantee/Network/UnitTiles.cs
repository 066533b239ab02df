namespace Lamella.Federation;

/// <summary>Fills memory with some of a patient's tiles, whose numbers ascend.</summary>
internal delegate void TileReader(ReadOnlySpan<int> rows, Span<float> destination);

/// <summary>A patient's tiles, each with the length 1. It remembers what several rounds ask for. Not thread-safe.</summary>
internal sealed class UnitTiles(int count, int dimension, TileReader read)
{
    private const int BlockRows = 256;

    private (double[] Attention, double[] Row)? pooled;

    public int Count => count;

    /// <summary>Gets whether reading a few tiles costs as much as reading all.</summary>
    public bool IsReadWhole { get; init; }

    public double[] Mean => field ??= PoolAll(attention: null);

    /// <summary>Gets the root of the tiles' mean squared distance from their mean.</summary>
    public double Spread => Math.Sqrt(Math.Max(0, 1 - Vectors.Dot(Mean, Mean)));

    /// <summary>Gets the mean of all tiles, weighted by the softmax of their products with a direction.</summary>
    public double[] Pool(double[] attention)
    {
        if (pooled is not { } known || !known.Attention.AsSpan().SequenceEqual(attention))
            pooled = (attention, PoolAll(attention));

        return pooled.Value.Row;
    }

    /// <summary>Reads evenly spaced tiles. Successive turns take the others.</summary>
    public TileSample Sample(int most, int turn)
    {
        var stride = ((count - 1) / most) + 1;
        return new TileSample([.. Enumerable.Sequence(turn % stride, count - 1, stride)], dimension, read);
    }

    /// <summary>Takes one block at a time, and rescales the earlier ones whenever a higher logit appears.</summary>
    private double[] PoolAll(double[]? attention)
    {
        var sum = new double[dimension];
        var total = 0.0;
        var highest = double.MinValue;
        foreach (var rows in Enumerable.Range(0, count).Chunk(IsReadWhole ? count : BlockRows))
        {
            using var block = new TileSample(rows, dimension, read);
            var logits = attention is null ? new double[rows.Length] : block.Project(attention);
            var raised = Math.Max(highest, logits.Max());
            var ofEarlier = Math.Exp(highest - raised);
            var weights = Array.ConvertAll(logits, logit => Math.Exp(logit - raised));
            sum = Vectors.Add(Vectors.Multiply(sum, ofEarlier), block.Combine(weights));
            total = (ofEarlier * total) + weights.Sum();
            highest = raised;
        }

        return Vectors.Multiply(sum, 1 / total);
    }
}
