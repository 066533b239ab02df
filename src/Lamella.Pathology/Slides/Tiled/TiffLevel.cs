namespace Lamella.Pathology;

/// <summary>One size of a slide in a TIFF file. Its colours are in one image, or in one for each. Thread-safe.</summary>
internal sealed class TiffLevel : ITileLevel
{
    private readonly TiffFile file;
    private readonly TiffPlane[] planes;

    /// <param name="images">One image; or those of red, green and blue.</param>
    /// <param name="significantBits">Bits that values use; null: all.</param>
    /// <exception cref="SlideException">The images are damaged.</exception>
    public TiffLevel(TiffFile file, IReadOnlyList<TiffImage> images, int? significantBits = null)
    {
        var first = images[0];
        (this.file, Width, Height) = (file, first.Width, first.Height);
        planes = first.HasPlanes ? [.. Enumerable.Range(0, 3).Select(colour => new TiffPlane(file, first, colour, significantBits))]
            : [.. images.Select(image => new TiffPlane(file, image, 0, significantBits))];
        (TileWidth, TileHeight) = (first.TileWidth, planes[0].TileHeight);
        if (images.Any(i => (i.Width, i.Height, i.TileWidth) != (Width, Height, TileWidth)) || planes.Any(p => p.TileHeight != TileHeight))
            throw SlideException.Damaged("its colours differ in size");
    }

    public long Width { get; }

    public long Height { get; }

    public int TileWidth { get; }

    public int TileHeight { get; }

    /// <summary>Opens an image and its smaller copies, finest first.</summary>
    /// <param name="pages">One image; or those of red, green and blue.</param>
    /// <param name="others">Images that may be copies, besides those that it lists itself.</param>
    /// <param name="statedBits">Bits that values use as the file states; null for nothing.</param>
    /// <exception cref="SlideException">It is damaged, or its pixels are stored in a way that is not supported.</exception>
    public static List<ITileLevel> OpenPyramid(TiffFile file, IReadOnlyList<TiffImage> pages, IEnumerable<TiffImage> others,
        int? statedBits)
    {
        if (pages.FirstOrDefault(page => !page.IsDecodable || (pages.Count > 1 && page.Samples > 1)) is { } odd)
            throw SlideException.Unsupported($"Its pixels are stored in a way that is not supported: {odd.Samples} values of {odd.Bits} "
                + $"bits, TIFF compression {odd.Compression}.", "Export it in colour with 8 or 16 bits, as LZW, zlib, JPEG or JPEG 2000.");
        var pyramids = pages.Select(page => ListPyramid(file, page, others).ToList()).ToList();
        var levels = Enumerable.Range(0, pyramids.Min(pyramid => pyramid.Count)).Select(i => pyramids.ConvertAll(p => p[i])).ToList();
        int? bits = pages[0].Bits == SignificantBits.All && new TiffLevel(file, levels[^1]) is var coarsest && TiledSlide.CanRead(coarsest)
            ? SignificantBits.Find(coarsest, statedBits) : null;
        return [.. levels.Select(level => new TiffLevel(file, level, bits))];
    }

    /// <summary>Lists an image and its smaller copies, finest first.</summary>
    /// <param name="others">Images that may be copies, besides those that it lists itself.</param>
    public static IEnumerable<TiffImage> ListPyramid(TiffFile file, TiffImage image, IEnumerable<TiffImage> others) =>
        file.ImagesAt(image.Smaller).Concat(others).Where(s => s.IsDecodable && s.Samples == image.Samples && s.IsSmallerCopyOf(image))
            .Where(s => s.Description == image.Description || !PictureNames.NamesPhoto(s.Description))
            .Prepend(image).DistinctBy(s => s.Width).OrderByDescending(s => s.Width);

    public RgbImage? Decode(long column, long row)
    {
        if (planes[0].Decode(column, row) is not { } tile)
            return null;
        for (var colour = 1; colour < planes.Length; colour++)
        {
            if (planes[colour].Decode(column, row) is not { } other || (other.Width, other.Height) != (tile.Width, tile.Height))
                throw SlideException.Damaged("a tile lacks a colour");
            for (var at = colour; at < tile.Pixels.Length; at += 3)
                tile.Pixels[at] = other.Pixels[at];
        }

        return tile;
    }

    public void Dispose() => file.Dispose();
}
