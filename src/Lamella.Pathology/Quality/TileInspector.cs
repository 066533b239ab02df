using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>
/// Tells whether a tile looks like tissue: it has structure of the size of nuclei, and lets light through between its cells. It looks at
/// spots of 2 um, in which a sensor's noise has averaged out. Contracts rely on the limits. Not thread-safe.
/// </summary>
internal sealed class TileInspector
{
    public const double SpotMicrons = 2;

    /// <summary>Larger pixels show no gaps between cells.</summary>
    public const double MaxMicronsPerPixel = 3;

    /// <summary>Tissue has a light spot in every square of so many spots a side.</summary>
    private const int SquareSpots = 16;

    /// <summary>Fewer squares without a light spot may be a clot or a knot of nuclei. The mask finds parts of strokes.</summary>
    private const float MinCover = 0.5f;

    /// <summary>The least mean squared difference between neighbouring spots, in levels of green. Glass and haze have less.</summary>
    private const double MinContrast = 20;

    /// <summary>The least share of the contrast at half the resolution. A smooth slope has a quarter.</summary>
    private const double MinDetail = 0.4;

    private readonly StainRange stains;
    private readonly TileReduction reduction;
    private readonly short[] green, half;

    private TileInspector(int tileSize, double micronsPerPixel, StainRange stains)
    {
        this.stains = stains;
        reduction = new TileReduction(tileSize, micronsPerPixel / SpotMicrons);
        green = new short[reduction.Side * reduction.Side];
        half = new short[green.Length / 4];
    }

    /// <summary>Creates an inspector; null if the tiles are too coarse or too small to show cells and their gaps.</summary>
    public static TileInspector? Create(int tileSize, double micronsPerPixel, StainRange stains)
    {
        var showsCells = micronsPerPixel <= MaxMicronsPerPixel && tileSize * micronsPerPixel >= SquareSpots * SpotMicrons;
        return showsCells ? new TileInspector(tileSize, micronsPerPixel, stains) : null;
    }

    /// <summary>Finds the spot with the most green, which stains absorb most, in a square that begins at the first spot.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static ReadOnlySpan<byte> FindLightest(ReadOnlySpan<byte> spots, int rowLength, int side)
    {
        var lightest = 0;
        for (var y = 0; y < side; y++)
        {
            var start = 3 * y * rowLength;
            for (var at = start; at < start + (3 * side); at += 3)
            {
                if (spots[at + 1] > spots[lightest + 1])
                    lightest = at;
            }
        }

        return spots.Slice(lightest, 3);
    }

    /// <summary>Amends a tile's score: what is covered counts as ink, and an uncovered tile without structure has no focus.</summary>
    public TileScore Amend(TileScore score, ReadOnlySpan<byte> rgb)
    {
        var spots = reduction.Reduce(rgb);
        var amended = score with { Ink = Math.Max(score.Ink, MeasureCover(spots)) };
        return amended.Has(TileDefect.Ink) || HasStructure(spots) ? amended : amended with { Focus = 0 };
    }

    public bool IsTissue(ReadOnlySpan<byte> rgb)
    {
        var spots = reduction.Reduce(rgb);
        return MeasureCover(spots) == 0 && HasStructure(spots);
    }

    private float MeasureCover(ReadOnlySpan<byte> spots)
    {
        var squares = reduction.Side / SquareSpots;
        var side = reduction.Side / squares;
        var covered = 0;
        for (var row = 0; row < squares; row++)
        {
            for (var column = 0; column < squares; column++)
            {
                var corner = side * ((row * reduction.Side) + column);
                if (stains.IsCovered(FindLightest(spots[(3 * corner)..], reduction.Side, side)))
                    covered++;
            }
        }

        var share = covered / (float)(squares * squares);
        return share < MinCover ? 0 : share;
    }

    private bool HasStructure(ReadOnlySpan<byte> spots)
    {
        var (fine, coarse) = GreenContrast.Measure(spots, reduction.Side, green, half);
        return fine >= MinContrast && fine >= MinDetail * coarse;
    }
}
