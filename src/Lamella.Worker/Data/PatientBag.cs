namespace Lamella.Worker;

/// <summary>A patient's rows as the model receives them: each column scaled.</summary>
/// <param name="rows">Tiles, or one row that describes them.</param>
/// <param name="scale">Scales the columns; null: as they are.</param>
internal sealed class PatientBag(IBagSource rows, Standardiser? scale) : IDescribedBag
{
    /// <summary>The rows without a tile that are computed together.</summary>
    private const int RowsAtOnce = 256;

    public int Count => rows.Count;

    public int Dimension => rows.Dimension;

    public bool CanSeek => rows.CanSeek;

    public void Read(Span<float> destination)
    {
        if (TryReadScaled([.. Enumerable.Range(0, Count)], destination))
            return;
        rows.Read(destination);
        ScaleInPlace(destination);
    }

    void IBagSource.ReadRows(ReadOnlySpan<int> numbers, Span<float> destination)
    {
        if (TryReadScaled(numbers, destination))
            return;
        rows.ReadRows(numbers, destination);
        ScaleInPlace(destination);
    }

    /// <summary>Gets the mean of each scaled column. Stored tiles are read for it at most once, whatever the scale.</summary>
    public double[] GetMean() => rows is not StoredBag stored ? this.ComputeMean()
        : [.. (stored.Mean ??= stored.ComputeMean()).Select((x, c) => scale is null ? x : (x - scale.Mean[c]) / scale.Deviation[c])];

    /// <summary>Gets the tiles as they are, also where one row describes them.</summary>
    public IBagSource Tiles => Pooled?.Tiles ?? rows;

    /// <summary>Gets the row that describes all tiles; null if the model receives the tiles themselves.</summary>
    internal PooledBag? Pooled => rows as PooledBag;

    /// <summary>Gets the unscaled row that an <see cref="AveragedRegression"/> reads.</summary>
    internal PooledBag Statistics => field ??= new PooledBag(Tiles, AveragedRegression.Pool);

    public ReadOnlyMemory<float> Describe() => Statistics.GetRow();

    public IEnumerable<float[]> DescribeWithoutEach() => Statistics.WithoutEach(RowsAtOnce).SelectMany(some => some);

    /// <summary>Prepares tiles for a study's model.</summary>
    /// <param name="scale">The scale from sums; null: not scaled.</param>
    internal static PatientBag Create(IBagSource tiles, BagInput input, Standardiser? scale) => new(
        input.ModelPool is { } pool ? new PooledBag(tiles, pool, input.HasShares ? [.. input.GetShareCuts(scale!)] : null) : tiles,
        scale is null ? null : input.AddShares(scale));

    /// <summary>Reads a patient's tiles as they are stored, with their places.</summary>
    public static FeatureBag Load(Example patient) => ((StoredBag)((PatientBag)patient.Bag!).Tiles).Load();

    /// <summary>Prepares other tiles in the same way.</summary>
    public PatientBag Of(IBagSource tiles) => new(Pooled?.Of(tiles) ?? tiles, scale);

    /// <summary>Scales a row that describes tiles.</summary>
    internal PatientBag OfRow(float[] row) => new(new MemoryBag(row, row.Length), scale);

    /// <summary>Gets the label of each tile; null if the bag has none, or if the model does not receive tiles.</summary>
    public byte[]? TileLabels() => (rows as StoredBag)?.Load().TileLabels;

    private static RowConversion CreateScaling(Standardiser scale)
    {
        var reciprocals = new double[scale.Deviation.Length];
        for (var c = 0; c < reciprocals.Length; c++)
            reciprocals[c] = 1 / scale.Deviation[c];
        return (row, destination) => ColumnArithmetic.Scale(row, scale, reciprocals, destination);
    }

    /// <summary>Scales each tile as it comes from its file, which saves a pass through memory.</summary>
    private bool TryReadScaled(ReadOnlySpan<int> numbers, Span<float> destination) =>
        scale is not null && rows is StoredBag stored && stored.TryReadRows(numbers, destination, CreateScaling(scale));

    private void ScaleInPlace(Span<float> values)
    {
        if (scale is null)
            return;

        var scaleRow = CreateScaling(scale);
        for (var width = Dimension; !values.IsEmpty; values = values[width..])
            scaleRow(values[..width], values);
    }
}
