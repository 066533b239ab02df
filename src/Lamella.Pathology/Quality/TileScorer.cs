using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Lamella.Pathology;

/// <summary>
/// Measures focus, ink and folds of a tile at about 0.5 um/px.
/// <list type="bullet">
/// <item>Focus: the squared differences of neighbouring pixels, divided by the same at half the resolution. Stain and contrast are in both
/// and cancel out; blur removes the finest detail first.</item>
/// <item>Ink and fold look at the lightest spot (4 px) of each block (32 px), where the least stain is. Eosin lets red through, and
/// haematoxylin absorbs more green than red. So a block is under ink if its spot lets more green than red through, or much more blue than
/// red. It is folded if even its spot lets through less than a third of the green light.</item>
/// </list>
/// All sums are whole numbers, so any machine gives the same scores. Not thread-safe.
/// </summary>
internal sealed class TileScorer
{
    private const int Spot = 4, Block = 32;

    // Light is compared with that of the glass, in 1/256.
    private const int GreenExcess = 10, BlueExcess = 64, FoldLight = 85;

    private readonly GlassColour glass;
    private readonly TileReduction reduction;
    private readonly short[] green, half;

    /// <param name="tileSize">Side of the tiles in pixels, at least 32.</param>
    /// <param name="micronsPerPixel">um/px of the tiles.</param>
    /// <param name="glass">The colour of the slide's glass.</param>
    public TileScorer(int tileSize, double micronsPerPixel, GlassColour glass)
    {
        (TileSize, this.glass) = (tileSize, glass);
        // It reduces to 1 um/px, so twice the size of a pixel gives 0.5.
        reduction = new TileReduction(tileSize, 2 * micronsPerPixel);
        green = new short[reduction.Side * reduction.Side];
        half = new short[reduction.Side / 2 * (reduction.Side / 2)];
    }

    /// <summary>Gets the side of the tiles in pixels.</summary>
    public int TileSize { get; }

    /// <summary>Gets what also judges whether a tile looks like tissue; null for the contracts that do not ask for it.</summary>
    public TileInspector? Inspector { get; init; }

    /// <summary>Scores a tile before its stains are normalised.</summary>
    /// <param name="rgb">Its pixels, row by row.</param>
    public TileScore Score(ReadOnlySpan<byte> rgb)
    {
        var pixels = reduction.Reduce(rgb);
        var side = reduction.Side;
        var (fine, coarse) = GreenContrast.Measure(pixels, side, green, half);
        var (ink, fold) = Overlays(pixels, side);
        var score = new TileScore(coarse > 0 ? (float)(fine / coarse) : 0, ink, fold);
        return Inspector?.Amend(score, rgb) ?? score;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private (float Ink, float Fold) Overlays(ReadOnlySpan<byte> pixels, int side)
    {
        var (ink, fold, blocks) = (0, 0, side / Block);
        for (var y = 0; y < blocks; y++)
        {
            for (var x = 0; x < blocks; x++)
            {
                var (at, light) = LightestSpot(x * Block, y * Block, side);
                var (red, blue) = (0, 0);
                for (var row = 0; row < Spot; row++)
                {
                    for (var column = 0; column < Spot; column++)
                    {
                        var pixel = pixels.Slice((at + (row * side) + column) * 3, 3);
                        (red, blue) = (red + pixel[0], blue + pixel[2]);
                    }
                }

                var (r, g, b) = (Light(red, glass.Red), Light(light, glass.Green), Light(blue, glass.Blue));
                ink += g - r >= GreenExcess || b - r >= BlueExcess ? 1 : 0;
                fold += g < FoldLight ? 1 : 0;
            }
        }

        return (ink / (float)(blocks * blocks), fold / (float)(blocks * blocks));
    }

    private static int Light(int sum, int ofGlass) => sum * 256 / (Spot * Spot * ofGlass);

    /// <summary>Finds the spot of a block with the most green light. Returns its first pixel and the sum of its green.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private (int At, int Light) LightestSpot(int left, int top, int side)
    {
        // A key is a spot's light, and below it the number of spots after it, so that the first of equal spots is the largest.
        const int SpotsInRow = Block / Spot, Last = (SpotsInRow * SpotsInRow) - 1, PlaceBits = 6;
        var width = side / 2;
        var keys = Vector256<int>.Zero;
        for (var row = 0; row < SpotsInRow; row++)
        {
            var at = ((top + (row * Spot)) / 2 * width) + (left / 2);
            var lights = WeightPairs.Add(Vector256.Create(half, at) + Vector256.Create(half, at + width));
            var later = Vector256.Create(Last - (row * SpotsInRow)) - Vector256<int>.Indices;
            keys = Vector256.Max(keys, (lights << PlaceBits) | later);
        }

        var best = 0;
        for (var lane = 0; lane < SpotsInRow; lane++)
            best = Math.Max(best, keys[lane]);

        var (y, x) = Math.DivRem(Last - (best & Last), SpotsInRow);
        return (((top + (y * Spot)) * side) + left + (x * Spot), best >> PlaceBits);
    }
}
