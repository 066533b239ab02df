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

    /// <summary>Lists an image and its smaller copies, finest first.</summary>
    /// <param name="others">Images that may be copies, besides those that it lists itself.</param>
    public static IEnumerable<TiffImage> ListPyramid(TiffFile file, TiffImage image, IEnumerable<TiffImage> others) =>
        file.ImagesAt(image.Smaller).Concat(others).Where(s => s.IsDecodable && s.Samples == image.Samples && s.IsSmallerCopyOf(image))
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
