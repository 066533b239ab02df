using NetVips;

namespace Lamella.Pathology;

/// <summary>Writes a slide as a pyramid of small images, <c>{level}/{column}_{row}.jpg</c>, that a browser opens from the disk.</summary>
/// <param name="Width">Pixels across the finest level.</param>
/// <param name="Height">Pixels down.</param>
/// <param name="Levels">Number of levels; each has half the pixels of the next, and the last is the finest.</param>
/// <param name="Scale">Level-0 pixels of the slide for one pixel of the finest level.</param>
internal sealed record SlidePyramid(int Width, int Height, int Levels, double Scale)
{
    /// <summary>Pixels on each side of an image.</summary>
    public const int Side = 512;

    private const int Quality = 75;

    static SlidePyramid() => VipsLibrary.Prepare();

    /// <summary>Gets the pyramid of a slide.</summary>
    /// <param name="scale">Level-0 pixels for one pixel of the finest level; at least 1.</param>
    public static SlidePyramid Of(ISlide slide, double scale) => Of(slide.Info.Width, slide.Info.Height, scale);

    /// <summary>Gets the pyramid of a slide with a size in level-0 pixels.</summary>
    internal static SlidePyramid Of(long columns, long rows, double scale)
    {
        int width = (int)Math.Ceiling(columns / scale), height = (int)Math.Ceiling(rows / scale);
        return new(width, height, 1 + (int)Math.Ceiling(Math.Log2(Math.Max(1, Math.Max(width, height) / (double)Side))), scale);
    }

    /// <summary>Writes the images; keeps those that exist.</summary>
    /// <param name="scale">Level-0 pixels for one pixel of the finest level; at least 1.</param>
    /// <exception cref="SlideException">The slide is unreadable.</exception>
    public static SlidePyramid Write(ISlide slide, double scale, string folder, CancellationToken cancellation = default)
    {
        var (pyramid, usable) = (Of(slide, scale), PyramidCheck.UsableLevels(slide));
        var images = from level in Enumerable.Range(0, pyramid.Levels)
                     let size = pyramid.SizeOf(level)
                     from row in Enumerable.Range(0, (size.Rows + Side - 1) / Side)
                     from column in Enumerable.Range(0, (size.Columns + Side - 1) / Side)
                     select (Path: Path.Combine(folder, $"{level}", $"{column}_{row}.jpg"), Level: level, Column: column, Row: row);
        Parallel.ForEach(images.Where(i => !File.Exists(i.Path)),
            new ParallelOptions { MaxDegreeOfParallelism = Math.Min(2, Environment.ProcessorCount), CancellationToken = cancellation },
            () => new RegionReader(slide, usable, Fidelity.Overview), (image, _, reader) =>
            {
                Save(image.Path, pyramid.Render(slide, reader, image.Level, image.Column, image.Row)!);
                return reader;
            }, static _ => { });
        return pyramid;
    }

    /// <summary>Writes a square of a slide as an image of its own.</summary>
    /// <param name="x">Left edge in level-0 pixels.</param>
    /// <param name="y">Upper edge in level-0 pixels.</param>
    /// <param name="side">Its side in level-0 pixels.</param>
    /// <param name="pixels">Pixels on each side of the image.</param>
    public static void WriteSquare(ISlide slide, double x, double y, double side, int pixels, string path) =>
        Save(path, RenderSquare(slide, x, y, side, pixels));

    /// <summary>Reads a rectangle of a level back from its images. The rectangle must be inside the level.</summary>
    /// <param name="level">The folder of the level.</param>
    public static RgbImage Read(string level, int left, int top, int columns, int rows)
    {
        var picture = RgbImage.Blank(columns, rows);
        for (var y = top / Side * Side; y < top + rows; y += Side)
        {
            for (var x = left / Side * Side; x < left + columns; x += Side)
            {
                using var image = Image.JpegloadBuffer(File.ReadAllBytes(Path.Combine(level, $"{x / Side}_{y / Side}.jpg")));
                var part = new RgbImage(image.Width, image.Height, image.WriteToMemory<byte>());
                var start = Math.Max(x, left);
                var count = Math.Min(x + part.Width, left + columns) - start;
                for (var row = Math.Max(y, top); row < Math.Min(y + part.Height, top + rows); row++)
                    part.Row(row - y).Slice(3 * (start - x), 3 * count).CopyTo(picture.Row(row - top)[(3 * (start - left))..]);
            }
        }

        return picture;
    }

    /// <summary>Renders a square of a slide as JPEG.</summary>
    internal static byte[] RenderSquare(ISlide slide, double x, double y, double side, int pixels) =>
        Encode(ReadRegion(slide, new RegionReader(slide, slide.Levels.Count, Fidelity.Overview), x, y, side, side, pixels, pixels), 85);

    /// <summary>Renders one image as JPEG; null if the pyramid has none at that place.</summary>
    internal byte[]? Render(ISlide slide, RegionReader reader, int level, int column, int row)
    {
        if (level < 0 || level >= Levels || column < 0 || row < 0)
            return null;
        var (size, x, y, step) = (SizeOf(level), (long)column * Side, (long)row * Side, Scale * (1 << (Levels - 1 - level)));
        var (width, height) = ((int)Math.Clamp(size.Columns - x, 0, Side), (int)Math.Clamp(size.Rows - y, 0, Side));
        return width == 0 || height == 0 ? null
            : Encode(ReadRegion(slide, reader, x * step, y * step, width * step, height * step, width, height), Quality);
    }

    /// <summary>Gets the pixels across and down a level.</summary>
    private (int Columns, int Rows) SizeOf(int level)
    {
        var reduced = 1 << (Levels - 1 - level);
        return ((Width + reduced - 1) / reduced, (Height + reduced - 1) / reduced);
    }

    /// <summary>Reads a rectangle. What lies beyond the slide is white.</summary>
    private static RgbImage ReadRegion(ISlide slide, RegionReader reader, double x, double y, double width, double height, int columns,
        int rows)
    {
        double inside = Math.Min(1, (slide.Info.Width - x) / width), down = Math.Min(1, (slide.Info.Height - y) / height);
        int w = Math.Clamp((int)(columns * inside), 1, columns), h = Math.Clamp((int)(rows * down), 1, rows);
        var pixels = new byte[w * h * 3];
        reader.Read(x, y, width * w / columns, height * h / rows, w, h, pixels);
        if (w == columns && h == rows)
            return new RgbImage(columns, rows, pixels);
        var image = RgbImage.Blank(columns, rows);
        for (var row = 0; row < h; row++)
            pixels.AsSpan(row * w * 3, w * 3).CopyTo(image.Row(row));
        return image;
    }

    private static void Save(string path, byte[] picture) => DurableFile.Replace(path, stream => stream.Write(picture));

    /// <summary>Encodes a picture as JPEG, without metadata.</summary>
    internal static byte[] Encode(RgbImage picture, int quality)
    {
        using var raw = Image.NewFromMemory(picture.Pixels, picture.Width, picture.Height, 3, Enums.BandFormat.Uchar);
        using var image = raw.Copy(interpretation: Enums.Interpretation.Srgb);
        return image.JpegsaveBuffer(q: quality, keep: Enums.ForeignKeep.None);
    }
}
