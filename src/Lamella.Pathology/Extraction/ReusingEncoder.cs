namespace Lamella.Pathology;

/// <summary>
/// Gets the features of a slide's tiles. It copies those that another store has for the same slide and place, and encodes the others. Used
/// by the encoding thread only.
/// </summary>
internal sealed class ReusingEncoder(ExtractionJob job)
{
    private readonly ILookup<string, (SlideRecord Row, string Bag)> stored = ListStored(job).ToLookup(slide => slide.Row.Digest);

    /// <summary>The existing features of the current slide, by the position of their tile.</summary>
    private readonly Dictionary<(int X, int Y), ReadOnlyMemory<float>> known = [];

    /// <summary>Fills in the features of a batch. The batches of a slide must come in order.</summary>
    /// <returns>The number of tiles that were not encoded, because they were copied or are left out.</returns>
    public int Encode(TileBuffer buffer)
    {
        var slide = buffer.Slide;
        if (buffer.First == 0)
            ReadKnown(slide.Record);

        var dimension = job.Encoder.Dimension;
        var features = slide.Features.AsSpan(buffer.First * dimension, buffer.Count * dimension);
        var missing = new List<int>();
        for (var i = 0; i < buffer.Count; i++)
        {
            if (slide.FindSoundTile(buffer.First + i) is not { } tile)
                continue;
            if (known.TryGetValue((tile.X, tile.Y), out var row))
                row.Span.CopyTo(features[(i * dimension)..]);
            else
                missing.Add(i);
        }

        if (missing.Count > 0)
            EncodeSome(buffer, missing, features);
        return buffer.Count - missing.Count;
    }

    private static IEnumerable<(SlideRecord Row, string Bag)> ListStored(ExtractionJob job) =>
        from store in job.ReusedStores
        where SlideStoreFolder.CanReuse(store, job.Contract.ToStudy(job.Encoder.Dimension))
        let bags = SlideStoreFolder.BagsIn(store)
        from row in SlideStore.ReadRowsOf(bags).Values
        select (row, Path.Combine(bags, row.Slide + ".h5"));

    /// <summary>Gets whether a place has the same pixels in two readings of a file. Overrides and corrected readers change them.</summary>
    private static bool IsSameReading(SlideRecord one, SlideRecord other) =>
        one.Width == other.Width && one.Height == other.Height
        && one.Measures.MicronsPerPixel == other.Measures.MicronsPerPixel && one.Measures.PixelAspect == other.Measures.PixelAspect
        && one.Measures.UsableLevels == other.Measures.UsableLevels && one.Measures.ReaderVersion == other.Measures.ReaderVersion;

    /// <summary>Reads a bag; null if it is missing, unreadable or changed, so that its tiles are encoded.</summary>
    private static FeatureBag? TryRead(SlideRecord row, string file)
    {
        try
        {
            return FileDigest.Sha256(file) == row.BagSha256 ? BagFile.Read(file) : null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or LamellaException)
        {
            return null;
        }
    }

    private void ReadKnown(SlideRecord slide)
    {
        known.Clear();
        foreach (var (row, file) in stored[slide.Digest].Where(other => IsSameReading(other.Row, slide)))
        {
            if (TryRead(row, file) is not { Coordinates: { } places } bag || bag.Dimension != job.Encoder.Dimension)
                continue;
            for (var i = 0; i < bag.Count; i++)
                known.TryAdd((places[2 * i], places[(2 * i) + 1]), bag.Features.Slice(i * bag.Dimension, bag.Dimension));
        }
    }

    /// <summary>Moves some tiles to the front of their batch, so that one call encodes them.</summary>
    private void EncodeSome(TileBuffer buffer, List<int> tiles, Span<float> features)
    {
        foreach (var (place, tile) in tiles.Index().Where(move => move.Index != move.Item))
            buffer.Tile(tile).CopyTo(buffer.Tile(place));

        var dimension = job.Encoder.Dimension;
        var encoded = new float[tiles.Count * dimension];
        job.Feed.Encode(buffer.Filled[..(tiles.Count * buffer.Tile(0).Length)], encoded);
        foreach (var (place, tile) in tiles.Index())
            encoded.AsSpan(place * dimension, dimension).CopyTo(features[(tile * dimension)..]);
    }
}
