using System.Numerics;
using System.Runtime.CompilerServices;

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
            Mark(block, glass, background, darkness, stained);
        return stained;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Mark(CellBlock block, Vector3 glass, Vector3 background, float minDarkness, bool[] stained)
    {
        for (var first = 0; first < block.Count; first += Vector<float>.Count)
        {
            var colour = Colours.Load(block, first);
            var isStained = IsDetail(colour.GetAbsorbed(background), minDarkness) | (IsPink(colour) & IsPinker(colour.GetAbsorbed(glass)));
            if (isStained == Vector<int>.Zero)
                continue;

            for (var lane = 0; lane < Math.Min(Vector<float>.Count, block.Count - first); lane++)
                stained[block.Cells[first + lane]] = isStained[lane] != 0;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<int> IsPink(Colours colour) => Vector.LessThan(colour.Green, Vector.MinNative(colour.Red, colour.Blue));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<int> IsPinker(Colours absorbed) =>
        Vector.GreaterThanOrEqual(absorbed.Green - Vector.MinNative(absorbed.Red, absorbed.Blue), Vector.Create(MinPink));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<int> IsDetail(Colours absorbed, float minDarkness)
    {
        var darkness = absorbed.GetGrey();
        var most = Vector.MaxNative(absorbed.Red, Vector.MaxNative(absorbed.Green, absorbed.Blue));
        var hue = most - Vector.MinNative(absorbed.Red, Vector.MinNative(absorbed.Green, absorbed.Blue));

        // Faint yellow is old mounting medium; only strong brown is an immunostain.
        var isBrown = Vector.Equals(absorbed.Blue, most);
        var neededDarkness = Vector.ConditionalSelect(isBrown, Vector.Create(MinBrownDarkness), Vector.Create(minDarkness));
        var neededHue = Vector.MaxNative(Vector.Create(MinHue), MinHueShare * darkness);
        return Vector.GreaterThanOrEqual(darkness, neededDarkness) & Vector.GreaterThanOrEqual(hue, neededHue);
    }

    /// <summary>Gets the mean colour of a block's brighter cells, and how much brighter than the whole block they are.</summary>
    /// <remarks>Contracts rely on the rounding, so each sum adds the cells in their order.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static (Vector3 Background, float Noise) Describe(CellBlock block)
    {
        Span<float> greys = stackalloc float[block.Red.Length];
        for (var first = 0; first < block.Count; first += Vector<float>.Count)
            Colours.Load(block, first).GetGrey().CopyTo(greys[first..]);
        greys = greys[..block.Count];

        var mean = 0f;
        foreach (var grey in greys)
            mean += grey / greys.Length;

        float red = 0, green = 0, blue = 0, count = 0;
        for (var i = 0; i < greys.Length; i++)
        {
            // The margin keeps all cells of a flat block, whatever the rounding. A factor avoids a branch that noise makes unpredictable.
            float weight = Unsafe.BitCast<bool, byte>(greys[i] >= mean - 0.1f);
            red += weight * block.Red[i];
            green += weight * block.Green[i];
            blue += weight * block.Blue[i];
            count += weight;
        }

        var background = new Vector3(red, green, blue) / count;
        return (background, Grey(background) - mean);
    }

    /// <summary>Reads the usable cells of each block that has some, always into the same object.</summary>
    private static IEnumerable<CellBlock> ReadBlocks(CoarseOverview cells, PixelKind[] kinds)
    {
        var side = (int)Math.Clamp(Math.Round(BlockMicrons / cells.Microns), MinBlockCells, 4 * MinBlockCells);
        var block = new CellBlock(side * side);
        for (var top = 0; top < cells.Height; top += side)
        {
            for (var left = 0; left < cells.Width; left += side)
            {
                cells.Read(left, top, side, kinds, block);
                if (block.Count > 0)
                    yield return block;
            }
        }
    }

    private static float Grey(Vector3 colour) => (colour.X + colour.Y + colour.Z) / 3;

    /// <summary>The colours of one vector of cells.</summary>
    private readonly record struct Colours(Vector<float> Red, Vector<float> Green, Vector<float> Blue)
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public static Colours Load(CellBlock block, int first) =>
            new(new(block.Red, first), new(block.Green, first), new(block.Blue, first));

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Vector<float> GetGrey() => (Red + Green + Blue) / 3;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Colours GetAbsorbed(Vector3 background) =>
            new(GetAbsorbed(Red, background.X), GetAbsorbed(Green, background.Y), GetAbsorbed(Blue, background.Z));

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        private static Vector<float> GetAbsorbed(Vector<float> light, float background) =>
            255 * (Vector.Create(background) - light) / (background + 1);
    }
}
