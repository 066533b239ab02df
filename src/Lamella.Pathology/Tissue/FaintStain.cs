using System.Numerics;

namespace Lamella.Pathology;

/// <summary>
/// Finds the cells of an overview that have some stain: those that are pinker than the slide's glass, and details, such as nuclei and the
/// walls of fat cells, that are darker than their block and have another hue. Shadows and dust have no hue, and tints have no details.
/// </summary>
internal static class FaintStain
{
    private const double BlockMicrons = 64;
    private const int MinBlockCells = 4;

    // All in levels of 255, as shares of the light of the background.
    private const float MinPink = 12, MinHue = 4, MinDarkness = 6, MaxDarkness = 16, MinBrownDarkness = 30;

    // A detail's hue is at least this share of its darkness, and its darkness this multiple of the noise.
    private const float MinHueShare = 0.25f, NoiseFactor = 6;

    // The calmest and the brightest blocks stand for glass.
    private const double GlassShare = 0.05;

    /// <returns>True for each stained cell, row by row.</returns>
    public static bool[] Find(CoarseOverview cells, PixelKind[] kinds)
    {
        var stained = new bool[cells.Width * cells.Height];
        var blocks = ReadBlocks(cells, kinds).Select(Describe).ToList();
        if (blocks.Count == 0)
            return stained;
        var rank = (int)(GlassShare * blocks.Count);
        var glass = blocks.Select(block => block.Background).OrderByDescending(Grey).ElementAt(rank);
        var darkness = Math.Clamp(NoiseFactor * blocks.Select(block => block.Noise).Order().ElementAt(rank), MinDarkness, MaxDarkness);
        foreach (var (block, (background, _)) in ReadBlocks(cells, kinds).Zip(blocks))
        {
            foreach (var (cell, colour) in block)
                stained[cell] = (IsPink(colour) && IsPinker(Absorbed(colour, glass))) || IsDetail(Absorbed(colour, background), darkness);
        }

        return stained;
    }

    private static bool IsPink(Vector3 colour) => colour.Y < Math.Min(colour.X, colour.Z);

    private static bool IsPinker(Vector3 absorbed) => absorbed.Y - Math.Min(absorbed.X, absorbed.Z) >= MinPink;

    // Faint yellow is old mounting medium; only strong brown is an immunostain.
    private static bool IsDetail(Vector3 absorbed, float minDarkness)
    {
        var (darkness, most) = (Grey(absorbed), Math.Max(absorbed.X, Math.Max(absorbed.Y, absorbed.Z)));
        var hue = most - Math.Min(absorbed.X, Math.Min(absorbed.Y, absorbed.Z));
        return darkness >= (absorbed.Z == most ? MinBrownDarkness : minDarkness) && hue >= Math.Max(MinHue, MinHueShare * darkness);
    }

    /// <summary>Gets the mean colour of a block's brighter cells, and how much brighter than the whole block they are.</summary>
    private static (Vector3 Background, float Noise) Describe(List<(int Cell, Vector3 Colour)> block)
    {
        var (mean, sum, count) = (0f, Vector3.Zero, 0);
        foreach (var (_, colour) in block)
            mean += Grey(colour) / block.Count;
        foreach (var (_, colour) in block)
        {
            // The margin keeps all cells of a flat block, whatever the rounding.
            if (Grey(colour) >= mean - 0.1f)
                (sum, count) = (sum + colour, count + 1);
        }

        return (sum / count, Grey(sum / count) - mean);
    }

    /// <summary>Reads the usable cells of each block that has some, always into the same list.</summary>
    private static IEnumerable<List<(int Cell, Vector3 Colour)>> ReadBlocks(CoarseOverview cells, PixelKind[] kinds)
    {
        var side = (int)Math.Clamp(Math.Round(BlockMicrons / cells.Microns), MinBlockCells, 4 * MinBlockCells);
        var block = new List<(int, Vector3)>();
        for (var top = 0; top < cells.Height; top += side)
        {
            for (var left = 0; left < cells.Width; left += side)
            {
                Read(left, top);
                if (block.Count > 0)
                    yield return block;
            }
        }

        void Read(int left, int top)
        {
            block.Clear();
            for (var y = top; y < Math.Min(cells.Height, top + side); y++)
            {
                for (var x = left; x < Math.Min(cells.Width, left + side); x++)
                {
                    if (cells.ColourOf(x, y, kinds) is { } colour)
                        block.Add(((y * cells.Width) + x, colour));
                }
            }
        }
    }

    private static Vector3 Absorbed(Vector3 colour, Vector3 background) => 255 * (background - colour) / (background + Vector3.One);

    private static float Grey(Vector3 colour) => (colour.X + colour.Y + colour.Z) / 3;
}
