namespace Lamella.Pathology;

/// <summary>Finds the features that other stores have for a slide's tiles, so that these are not encoded again. Thread-safe.</summary>
internal sealed class StoredFeatures(ExtractionJob job)
{
    private readonly ILookup<string, (SlideRecord Row, string Bag)> stored = ListStored(job).ToLookup(slide => slide.Row.Digest);

    /// <summary>Reads the features of a slide, by the position of their tile.</summary>
    public Dictionary<(int X, int Y), ReadOnlyMemory<float>> Read(SlideRecord slide)
    {
        var known = new Dictionary<(int X, int Y), ReadOnlyMemory<float>>();
        foreach (var (row, file) in stored[slide.Digest].Where(other => IsSameReading(other.Row, slide)))
        {
            if (TryRead(row, file) is not { Coordinates: { } places } bag || bag.Dimension != job.Encoder.Dimension)
                continue;
            for (var i = 0; i < bag.Count; i++)
                known.TryAdd((places[2 * i], places[(2 * i) + 1]), bag.Features.Slice(i * bag.Dimension, bag.Dimension));
        }

        return known;
    }

    private static IEnumerable<(SlideRecord Row, string Bag)> ListStored(ExtractionJob job) =>
        from store in job.ReusedStores
        where SlideStoreFolder.CanReuse(store, job.Contract.ToStudy(job.Encoder.Dimension))
        where StoreArithmetic.IsEightBits(store) == (job.Arithmetic == Arithmetic.EightBits)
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
}
