namespace Lamella.Pathology;

/// <summary>
/// Reads single tiles of a patient straight from the files, numbered as in <see cref="BagStore.Load"/>. It keeps no features in memory.
/// Thread-safe.
/// </summary>
internal sealed class IndexedBag
{
    private readonly RowIndex[] slides;
    private readonly int[]? kept;

    internal IndexedBag(string patient, RowIndex[] slides, BagStoreOptions options)
    {
        this.slides = slides;
        var count = slides.Sum(slide => slide.Header.Count);
        if (options.MaxTiles > 0 && count > options.MaxTiles)
            kept = TileDraw.Choose(patient, count, options.MaxTiles, options.Seed);
    }

    /// <summary>Reads tiles; returns false if a file has changed or is unreadable.</summary>
    /// <param name="tiles">Numbers of the tiles, ascending.</param>
    /// <param name="destination">Receives their features, row-major.</param>
    public bool TryRead(ReadOnlySpan<int> tiles, Span<float> destination) => TryRead(tiles, destination, RowIndex.CopyRow);

    /// <summary>Gets whether all values are finite.</summary>
    internal bool Validate() => Array.TrueForAll(slides, slide => slide.Validate());

    /// <summary>Reads and converts tiles; also returns false if a file that it reads has a value that is not finite.</summary>
    internal bool TryRead(ReadOnlySpan<int> tiles, Span<float> destination, RowConversion convert)
    {
        var rows = new int[tiles.Length];
        var (done, first) = (0, 0);
        foreach (var slide in slides)
        {
            var start = done;
            while (done < tiles.Length && (kept?[tiles[done]] ?? tiles[done]) - first is var row && row < slide.Header.Count)
                rows[done++] = row;
            if (done > start && !slide.TryRead(rows.AsSpan(start..done), destination[(start * slide.Header.Dimension)..], convert))
                return false;
            first += slide.Header.Count;
        }

        return done == tiles.Length;
    }
}
