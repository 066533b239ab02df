namespace Lamella.Worker;

/// <summary>A patient's bag in the site's store, read on demand.</summary>
internal sealed class StoredBag(BagStore store, string patient, int count, int dimension) : IBagSource
{
    private readonly Lazy<IndexedBag?> index = new(() => store.TryLocateTiles(patient), LazyThreadSafetyMode.PublicationOnly);

    public int Count => count;

    public int Dimension => dimension;

    public bool CanSeek => index.Value is not null;

    /// <summary>Gets or sets the mean of each feature, so that all seeds and scales share it; null until it is computed.</summary>
    internal double[]? Mean { get; set; }

    public void Read(Span<float> destination)
    {
        if (index.Value?.TryRead([.. Enumerable.Range(0, count)], destination) is not true)
            store.CopyFeatures(patient, destination);
    }

    public void ReadRows(ReadOnlySpan<int> rows, Span<float> destination)
    {
        if (index.Value?.TryRead(rows, destination) is not true)
            IBagSource.SelectRows(this, rows, destination);
    }

    /// <summary>Reads the bag with the tiles' positions and labels.</summary>
    public FeatureBag Load() => store.Load(patient);

    /// <summary>Reads and converts some rows; false if they cannot be read by themselves.</summary>
    internal bool TryReadRows(ReadOnlySpan<int> rows, Span<float> destination, RowConversion convert) =>
        index.Value?.TryRead(rows, destination, convert) is true;

    /// <summary>Gets the files of the patient's slides.</summary>
    internal IReadOnlyList<string> Files => store.GetFiles(patient);
}
