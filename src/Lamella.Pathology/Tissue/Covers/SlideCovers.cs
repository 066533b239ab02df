using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>What lies on a slide without being tissue: ink, and the edges of glass. The masks have the overview's pixels.</summary>
internal sealed class SlideCovers
{
    /// <summary>So much around each stroke belongs to it.</summary>
    private const double RimMicrons = 16;

    private readonly RgbImage overview;

    /// <summary>The inner part of the strokes; null without ink.</summary>
    private readonly bool[]? innerInk;

    private SlideCovers(RgbImage overview, double micronsPerPixel, GlassColour glass, CloseUp? closeUp)
    {
        this.overview = overview;
        Glass = glass;
        Stains = new StainRange(Glass);
        var cells = new CoarseOverview(overview, micronsPerPixel);
        var colours = cells.Average();
        var signs = Compare(cells, colours);
        var ink = new InkFinder(cells, signs, Stains, closeUp).Find();

        Edges = cells.Enlarge(GlassEdges.Find(cells, colours, PixelMasks.Select(signs, ColourSigns.Grey)));
        if (ink.Contains(true))
            innerInk = cells.Enlarge(cells.Shrink([.. ink], 1));
        Pen = cells.Enlarge(cells.Grow(ink, cells.GetRadius(RimMicrons)));
    }

    public GlassColour Glass { get; }

    public StainRange Stains { get; }

    /// <summary>Gets the ink with its rim.</summary>
    public bool[] Pen { get; }

    public bool[] Edges { get; }

    /// <summary>Finds the ink and the edges; null for the methods that do not look for them in this way.</summary>
    /// <param name="closeUp">Null to judge by the overview alone.</param>
    public static SlideCovers? Find(RgbImage overview, double micronsPerPixel, TissueMethod method, CloseUp? closeUp)
    {
        if (method is not (TissueMethod.Structure or TissueMethod.Gaps))
            return null;

        var glass = GlassColour.Estimate(overview);
        if (method is TissueMethod.Gaps && closeUp is not null)
            glass = TissueGaps.CorrectGlass(glass, overview, micronsPerPixel, closeUp);
        return new SlideCovers(overview, micronsPerPixel, glass, closeUp);
    }

    /// <summary>Removes the tiles that ink reaches into, since a model could learn even from a sliver of it.</summary>
    public TileGrid RemoveInked(TileGrid grid, SlideInfo slide)
    {
        if (innerInk is null)
            return grid;

        var scaleX = overview.Width / (double)slide.Width;
        var scaleY = overview.Height / (double)slide.Height;
        return grid with { Tiles = [.. grid.Tiles.Where(tile => !HasInk(tile))] };

        // Only pixels that lie wholly inside the tile count.
        bool HasInk(GridTile tile)
        {
            var right = Math.Min(overview.Width, (int)((tile.X + grid.Width) * scaleX));
            var bottom = Math.Min(overview.Height, (int)((tile.Y + grid.Height) * scaleY));
            for (var y = (int)Math.Ceiling(tile.Y * scaleY); y < bottom; y++)
            {
                for (var x = (int)Math.Ceiling(tile.X * scaleX); x < right; x++)
                {
                    if (IsInk((y * overview.Width) + x))
                        return true;
                }
            }

            return false;
        }
    }

    private bool IsInk(int pixel)
    {
        if (!Pen[pixel])
            return false;
        return innerInk![pixel] || (Stains.Compare(overview.Pixels.AsSpan(3 * pixel)) & ColourSigns.Clear) != 0;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private ColourSigns[] Compare(CoarseOverview cells, RgbImage colours)
    {
        var signs = new ColourSigns[cells.Width * cells.Height];
        var black = new bool[signs.Length];
        for (var cell = 0; cell < signs.Length; cell++)
        {
            var rgb = colours.Pixels.AsSpan(3 * cell, 3);
            signs[cell] = Stains.Compare(rgb);
            black[cell] = StainedPixel.IsBlack(rgb[0], rgb[1], rgb[2]);
        }

        // Pure black that reaches the border was not scanned. Elsewhere it is taken for ink.
        PixelObjects.KeepAtBorder(black, cells.Width, cells.Height);
        PixelMasks.Fill(signs, ColourSigns.None, cells.Grow(black, 1));
        return signs;
    }
}
