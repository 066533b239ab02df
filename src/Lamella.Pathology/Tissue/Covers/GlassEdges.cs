namespace Lamella.Pathology;

/// <summary>Finds the edges and cracks of glass. They are grey, and run in one direction, while a grey immunostain is mottled.</summary>
internal static class GlassEdges
{
    private const double MinSquareMicrons = 12_800;

    /// <summary>An edge is about straight within a square of this side.</summary>
    private const double StraightMicrons = 128;

    private const double MinCoherence = 0.65;

    /// <param name="colours">The mean colour of each cell.</param>
    /// <param name="grey">The grey cells. The array is changed.</param>
    /// <returns>True for each cell of an edge.</returns>
    public static bool[] Find(CoarseOverview cells, RgbImage colours, bool[] grey)
    {
        if (PixelObjects.RemoveSmall(grey, cells.Width, cells.Height, cells.CountCells(MinSquareMicrons)) == 0)
            return grey;

        foreach (var piece in PixelObjects.ListPieces(grey, cells.Width, cells.Height))
        {
            var squares = cells.Divide(piece, cells.GetRadius(StraightMicrons)).ConvertAll(square => MeasureSlopes(colours, square));
            if (squares.Sum(square => square.Directed) <= MinCoherence * squares.Sum(square => square.All))
                piece.ForEach(cell => grey[cell] = false);
        }

        return cells.Grow(grey, 1);
    }

    /// <summary>
    /// Gets the difference and the sum of the eigenvalues of the structure tensor (Bigun and Granlund 1987). Their ratio, the coherence,
    /// is 1 if all slopes have one direction.
    /// </summary>
    private static (double Directed, double All) MeasureSlopes(RgbImage colours, List<int> square)
    {
        double across = 0, down = 0, mixed = 0;
        foreach (var cell in square)
        {
            var (y, x) = Math.DivRem(cell, colours.Width);
            var slopeX = ReadGreen(colours, x + 1, y) - ReadGreen(colours, x - 1, y);
            var slopeY = ReadGreen(colours, x, y + 1) - ReadGreen(colours, x, y - 1);
            across += slopeX * slopeX;
            down += slopeY * slopeY;
            mixed += slopeX * slopeY;
        }

        return (double.Hypot(across - down, 2 * mixed), across + down);
    }

    private static int ReadGreen(RgbImage colours, int x, int y)
    {
        var row = colours.Row(Math.Clamp(y, 0, colours.Height - 1));
        return row[(3 * Math.Clamp(x, 0, colours.Width - 1)) + 1];
    }
}
