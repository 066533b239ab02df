namespace Lamella.Pathology;

/// <summary>
/// Reads an SVS or TIFF slide by decoding its JPEG tiles directly, because OpenSlide spends most of its time putting them together. The
/// pixels are OpenSlide's: the first tiles of each level are compared with it, and it reads whatever is unusual or damaged.
/// </summary>
internal sealed class DirectJpegSlide : ISlide
{
    private const int MaxTileSide = 2048;

    private readonly ISlide openSlide;

    /// <summary>Null for each level that only OpenSlide reads.</summary>
    private readonly DirectJpegLevel?[] levels;

    private DirectJpegSlide(ISlide openSlide, DirectJpegLevel?[] levels)
    {
        this.openSlide = openSlide;
        this.levels = levels;
    }

    public SlideInfo Info => openSlide.Info;

    public IReadOnlyList<SlideLevel> Levels => openSlide.Levels;

    public IReadOnlyList<IdentifyingInfo> Identifying => openSlide.Identifying;

    /// <summary>Wraps a slide that OpenSlide has opened; returns it as it is if its tiles are of another kind.</summary>
    public static ISlide Wrap(ISlide openSlide, string path)
    {
        try
        {
            using var file = LibTiffReader.IsAvailable && openSlide.Info.Format is "aperio" or "generic-tiff" ? TiffFile.Open(path) : null;
            if (file?.FindFirstImage() is not { } first || !IsDecodable(first) || !HasSize(first, openSlide.Levels[0]))
                return openSlide;

            var levels = new DirectJpegLevel?[openSlide.Levels.Count];
            foreach (var (level, place) in FindLevels(file, openSlide.Levels))
                levels[level] = new DirectJpegLevel(openSlide, level, file.ImageAt(place), () => new LibTiffReader(path, place));
            return new DirectJpegSlide(openSlide, levels);
        }
        catch (IOException)
        {
            return openSlide;
        }
    }

    public (double X, double Y) Read(int level, long x, long y, int width, int height, Span<byte> bgrx)
    {
        if (levels[level] is { } direct && direct.TryRead(x, y, width, height, bgrx))
            return (x, y);
        return openSlide.Read(level, x, y, width, height, bgrx);
    }

    public void Dispose()
    {
        foreach (var level in levels)
            level?.Dispose();
        openSlide.Dispose();
    }

    /// <summary>Gets whether tiles of a level have been compared, and are decoded directly.</summary>
    internal bool IsDirect(int level) => levels[level] is { IsProven: true };

    /// <summary>Finds the levels whose stored pixels OpenSlide does not change, and the places of their images.</summary>
    private static IEnumerable<(int Level, long Place)> FindLevels(TiffFile file, IReadOnlyList<SlideLevel> levels)
    {
        yield return (0, file.Pages().First());

        var places = file.Pages().Take(TiffFile.MaxImages).Where(place => file.ImageAt(place).IsTiled).ToList();

        // OpenSlide paints over the reduced tiles that cover a missing one.
        if (places.Exists(place => file.ImageAt(place).Lengths.Contains(0)))
            yield break;

        for (var index = 1; index < levels.Count; index++)
        {
            // Unless the scale is whole, OpenSlide interpolates between the pixels.
            var level = levels[index];
            var scale = levels[0].Width / level.Width;
            var isWhole = scale * level.Width == levels[0].Width && scale * level.Height == levels[0].Height;
            var candidates = places.FindAll(place => HasSize(file.ImageAt(place), level));
            if (isWhole && candidates is [var only] && IsDecodable(file.ImageAt(only)))
                yield return (index, only);
        }
    }

    private static bool IsDecodable(TiffImage image) => image is { IsJpeg: true, IsDecodable: true, Samples: 3, HasPlanes: false }
        and { IsTiled: true, TileWidth: <= MaxTileSide, TileHeight: <= MaxTileSide };

    private static bool HasSize(TiffImage image, SlideLevel level) => image.Width == level.Width && image.Height == level.Height;
}
