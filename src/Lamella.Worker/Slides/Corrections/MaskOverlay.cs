using NetVips;

namespace Lamella.Worker;

/// <summary>Draws a mask to lay over its slide. Tissue stays clear inside a line, and everything else is veiled.</summary>
internal static class MaskOverlay
{
    /// <summary>The longer side of the overlay, and the width of its line, in pixels.</summary>
    private const int Side = 900, LineWidth = 2;

    private const int Bands = 4;

    /// <summary>Red, green, blue and opacity. The page's key has the same colours.</summary>
    private static readonly byte[] Line = [0, 150, 60, 255], Veil = [140, 150, 165, 110], Dropped = [255, 140, 0, 170];

    static MaskOverlay() => VipsLibrary.Prepare();

    /// <returns>Null if a file of the slide is missing or damaged.</returns>
    public static MaskPictures? Draw(SlideStore store, SlideRecord slide, ExtractionContract contract)
    {
        var isPrivate = File.Exists(store.OverviewOf(slide.Slide, isPrivate: true));
        try
        {
            using var stored = Image.PngloadBuffer(File.ReadAllBytes(store.MaskOf(slide.Slide, isPrivate)));
            using var mask = stored.Resize(Side / (double)Math.Max(stored.Width, stored.Height), Enums.Kernel.Nearest);
            var pixels = Paint(mask);
            if (slide is { TilesInBag: > 0, Measures: { BadTiles.LeftOut: > 0, MicronsPerPixel: { } resolution } })
            {
                var tiles = BagFile.ReadScores(store.BagOf(slide.Slide)).Where(tile => !tile.IsInBag);
                var side = contract.TileSize * contract.MicronsPerPixel / resolution;
                PaintTiles(pixels, mask, tiles, side, scale: mask.Width / (double)slide.Width);
            }

            using var raw = Image.NewFromMemory(pixels, mask.Width, mask.Height, Bands, Enums.BandFormat.Uchar);
            using var overlay = raw.Copy(interpretation: Enums.Interpretation.Srgb);
            var png = overlay.PngsaveBuffer(filter: Enums.ForeignPngFilter.None, keep: Enums.ForeignKeep.None);
            return new MaskPictures(File.ReadAllBytes(store.OverviewOf(slide.Slide, isPrivate)), png);
        }
        catch (Exception fault) when (fault is IOException or VipsException or LamellaException)
        {
            return null;
        }
    }

    private static byte[] Paint(Image mask)
    {
        // Only tissue is white in a stored mask.
        using var allBands = mask.BandAnd();
        var grey = allBands.WriteToMemory<byte>();
        var width = mask.Width;
        var height = mask.Height;
        bool IsTissue(int x, int y) => x >= 0 && x < width && y >= 0 && y < height && grey[(y * width) + x] == byte.MaxValue;
        bool IsNearTissue(int x, int y) =>
            IsTissue(x - LineWidth, y) || IsTissue(x + LineWidth, y) || IsTissue(x, y - LineWidth) || IsTissue(x, y + LineWidth);

        var pixels = new byte[grey.Length * Bands];
        for (var i = 0; i < grey.Length; i++)
        {
            if (grey[i] == byte.MaxValue)
                continue;
            var colour = IsNearTissue(i % width, i / width) ? Line : Veil;
            colour.CopyTo(pixels.AsSpan(i * Bands));
        }

        return pixels;
    }

    /// <param name="side">The side of a tile in the slide's pixels.</param>
    /// <param name="scale">The mask's pixels for each of the slide's.</param>
    private static void PaintTiles(byte[] pixels, Image mask, IEnumerable<ScoredTile> tiles, double side, double scale)
    {
        var width = mask.Width;
        foreach (var tile in tiles)
        {
            var right = Math.Min(width, (tile.X + side) * scale);
            var bottom = Math.Min(mask.Height, (tile.Y + side) * scale);
            for (var y = (int)(tile.Y * scale); y < bottom; y++)
            {
                for (var x = (int)(tile.X * scale); x < right; x++)
                    Dropped.CopyTo(pixels.AsSpan(((y * width) + x) * Bands));
            }
        }
    }
}
