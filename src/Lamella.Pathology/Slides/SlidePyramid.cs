using NetVips;

namespace Lamella.Pathology;

/// <summary>Writes a slide as a pyramid of small images, <c>{level}/{column}_{row}.jpg</c>, that a browser opens from the disk.</summary>
/// <param name="Width">Pixels across the finest level.</param>
/// <param name="Height">Pixels down.</param>
/// <param name="Levels">Number of levels; each has half the pixels of the next, and the last is the finest.</param>
/// <param name="Scale">Level-0 pixels of the slide for one pixel of the finest level.</param>
public sealed record SlidePyramid(int Width, int Height, int Levels, double Scale)
{
    /// <summary>Pixels on each side of an image.</summary>
    public const int Side = 512;

    private const int Quality = 75;

    static SlidePyramid() => VipsLibrary.Prepare();

    /// <summary>Writes the images; keeps those that exist.</summary>
    /// <param name="scale">Level-0 pixels for one pixel of the finest level; at least 1.</param>
    /// <exception cref="SlideException">The slide is unreadable.</exception>
    public static SlidePyramid Write(ISlide slide, double scale, string folder, CancellationToken cancellation = default)
    {
        int width = (int)Math.Ceiling(slide.Info.Width / scale), height = (int)Math.Ceiling(slide.Info.Height / scale);
        var levels = 1 + (int)Math.Ceiling(Math.Log2(Math.Max(1, Math.Max(width, height) / (double)Side)));
        var usable = PyramidCheck.UsableLevels(slide);
        var images = from level in Enumerable.Range(0, levels)
                     let reduced = 1 << (levels - 1 - level)
                     let columns = (width + reduced - 1) / reduced
                     let rows = (height + reduced - 1) / reduced
                     from row in Enumerable.Range(0, (rows + Side - 1) / Side)
                     from column in Enumerable.Range(0, (columns + Side - 1) / Side)
                     select (Path: Path.Combine(folder, $"{level}", $"{column}_{row}.jpg"), Step: scale * reduced, X: column * Side,
                         Y: row * Side, Width: Math.Min(Side, columns - (column * Side)), Height: Math.Min(Side, rows - (row * Side)));
        Parallel.ForEach(images.Where(i => !File.Exists(i.Path)),
            new ParallelOptions { MaxDegreeOfParallelism = Math.Min(2, Environment.ProcessorCount), CancellationToken = cancellation },
            () => new RegionReader(slide, usable, Fidelity.Overview),
            (image, _, reader) =>
            {
                Save(image.Path, ReadRegion(slide, reader, image.X * image.Step, image.Y * image.Step, image.Width * image.Step,
                    image.Height * image.Step, image.Width, image.Height), Quality);
                return reader;
            },
            static _ => { });
        return new SlidePyramid(width, height, levels, scale);
    }

    /// <summary>Writes a square of a slide as an image of its own.</summary>
    /// <param name="x">Left edge in level-0 pixels.</param>
    /// <param name="y">Upper edge in level-0 pixels.</param>
    /// <param name="side">Its side in level-0 pixels.</param>
    /// <param name="pixels">Pixels on each side of the image.</param>
    public static void WriteSquare(ISlide slide, double x, double y, double side, int pixels, string path) =>
        Save(path, ReadRegion(slide, new RegionReader(slide, slide.Levels.Count, Fidelity.Overview), x, y, side, side, pixels, pixels), 85);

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

    private static void Save(string path, RgbImage picture, int quality)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        using var raw = Image.NewFromMemory(picture.Pixels, picture.Width, picture.Height, 3, Enums.BandFormat.Uchar);
        using var image = raw.Copy(interpretation: Enums.Interpretation.Srgb);
        var bytes = image.JpegsaveBuffer(q: quality, keep: Enums.ForeignKeep.None);
        DurableFile.Replace(path, stream => stream.Write(bytes));
    }
}
