namespace Lamella.Pathology.Tests;

/// <summary>Images of painted tissue and of a label.</summary>
internal static class Scenes
{
    /// <summary>Four tiles of the default contract on a side, at 0.5 um/px.</summary>
    public const int Side = 896;

    private static readonly int[] Glass = [240, 238, 241], Eosin = [225, 140, 190], Nucleus = [90, 50, 140], Paper = [250, 220, 0];

    /// <summary>Gets tissue of 2 x 2 tiles in the middle of glass.</summary>
    public static TiffPage Tissue { get; } = Paint(Side, 224, 672);

    /// <summary>Gets a yellow label; no other image has a pixel with so little blue.</summary>
    public static TiffPage Label { get; } = new(Side + 100, Side + 100, (_, _, colour) => Paper[colour]);

    /// <summary>Paints a square of tissue between two places on both axes.</summary>
    public static TiffPage Paint(int side, int from, int to) => new(side, side, (x, y, colour) =>
        (Math.Min(x, y) < from || Math.Max(x, y) >= to ? Glass : (x + (y / 16 * 5)) % 16 < 6 && y % 16 < 6 ? Nucleus : Eosin)[colour]);

    /// <summary>Reads a whole level, 4 bytes for each pixel: blue, green, red, unused.</summary>
    public static byte[] Read(ISlide slide, int level = 0)
    {
        var (width, height) = ((int)slide.Levels[level].Width, (int)slide.Levels[level].Height);
        var pixels = new byte[width * height * 4];
        slide.Read(level, 0, 0, width, height, pixels);
        return pixels;
    }

    /// <summary>Gets the pixels of an image as <see cref="Read"/> returns them.</summary>
    public static byte[] Expect(TiffPage page) => [.. Enumerable.Range(0, page.Width * page.Height * 4)
        .Select(i => (byte)(i % 4 == 3 ? 255 : page.Value(i / 4 % page.Width, i / 4 / page.Width, 2 - (i % 4))))];
}
