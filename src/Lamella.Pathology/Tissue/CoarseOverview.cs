using System.Numerics;
using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>An overview in cells of about 8 um, so that a small picture is judged like a whole slide, without its pixels' noise.</summary>
internal sealed class CoarseOverview
{
    private readonly RgbImage overview;
    private readonly int side;

    public CoarseOverview(RgbImage overview, double micronsPerPixel)
    {
        this.overview = overview;
        side = (int)Math.Clamp(Math.Round(Overview.Standard / micronsPerPixel), 1, Math.Max(overview.Width, overview.Height));
        (Width, Height) = ((overview.Width + side - 1) / side, (overview.Height + side - 1) / side);
        Microns = side * micronsPerPixel;
    }

    /// <summary>Gets the cells per row.</summary>
    public int Width { get; }

    /// <summary>Gets the number of rows.</summary>
    public int Height { get; }

    /// <summary>Gets the side of a cell in micrometres.</summary>
    public double Microns { get; }

    /// <summary>Reads the mean colours of a square of cells. It skips those with an inked, excluded or unscanned pixel.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Read(int left, int top, int squareSide, PixelKind[] kinds, CellBlock block)
    {
        block.Clear();
        var right = Math.Min(Width, left + squareSide);
        for (var row = top; row < Math.Min(Height, top + squareSide); row++)
        {
            if (side == 1)
                block.AddPixels((row * Width) + left, right - left, overview.Pixels, kinds);
            else
                ReadCells(row, left, right, kinds, block);
        }
    }

    /// <summary>Gets the mean colour of every cell.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public RgbImage Average()
    {
        if (side == 1)
            return overview;

        var means = RgbImage.Blank(Width, Height);
        for (var cell = 0; cell < Width * Height; cell++)
        {
            var (row, column) = Math.DivRem(cell, Width);
            int red = 0, green = 0, blue = 0, count = 0;
            for (var y = row * side; y < Math.Min(overview.Height, (row + 1) * side); y++)
            {
                var pixels = overview.Row(y).Slice(3 * column * side, 3 * GetWidth(column));
                for (var at = 0; at < pixels.Length; at += 3, count++)
                {
                    red += pixels[at];
                    green += pixels[at + 1];
                    blue += pixels[at + 2];
                }
            }

            means.Pixels[3 * cell] = (byte)(red / count);
            means.Pixels[(3 * cell) + 1] = (byte)(green / count);
            means.Pixels[(3 * cell) + 2] = (byte)(blue / count);
        }

        return means;
    }

    /// <summary>Converts a mask of pixels into one of the cells whose pixels are all set.</summary>
    public bool[] Reduce(bool[] pixels)
    {
        if (side == 1)
            return [.. pixels];

        var cells = new bool[Width * Height];
        Array.Fill(cells, true);
        for (var y = 0; y < overview.Height; y++)
        {
            for (var column = 0; column < Width; column++)
                cells[(y / side * Width) + column] &= !Slice(pixels, column, y).Contains(false);
        }

        return cells;
    }

    /// <summary>Converts a mask of cells into one of pixels, which may be the same array.</summary>
    public bool[] Enlarge(bool[] cells)
    {
        if (side == 1)
            return cells;

        var pixels = new bool[overview.Width * overview.Height];
        foreach (var cell in PixelMasks.List(cells))
        {
            var (row, column) = Math.DivRem(cell, Width);
            for (var y = row * side; y < Math.Min(overview.Height, (row + 1) * side); y++)
                Slice(pixels, column, y).Fill(true);
        }

        return pixels;
    }

    /// <summary>Converts a length into cells, at least one.</summary>
    public int GetRadius(double microns) => (int)Math.Clamp(Math.Round(microns / Microns), 1, Width + Height);

    public int CountCells(double squareMicrons) => (int)Math.Ceiling(squareMicrons / (Microns * Microns));

    /// <summary>Gets the middle of a cell, in shares of the overview's width and height.</summary>
    public (double X, double Y) Locate(int cell)
    {
        var (row, column) = Math.DivRem(cell, Width);
        return ((column + 0.5) * side / overview.Width, (row + 0.5) * side / overview.Height);
    }

    /// <summary>Divides cells by the squares of a coarser grid.</summary>
    public List<List<int>> Divide(IEnumerable<int> cells, int squareSide)
    {
        return [.. cells.GroupBy(GetSquare).Select(square => square.ToList())];

        int GetSquare(int cell)
        {
            var (row, column) = Math.DivRem(cell, Width);
            return (row / squareSide * Width) + (column / squareSide);
        }
    }

    /// <summary>Dilates a mask of cells in place.</summary>
    public bool[] Grow(bool[] mask, int radius)
    {
        Dilation.Square(mask, Width, Height, radius);
        return mask;
    }

    /// <summary>Erodes a mask of cells in place.</summary>
    public bool[] Shrink(bool[] mask, int radius)
    {
        PixelMasks.Invert(mask);
        PixelMasks.Invert(Grow(mask, radius));
        return mask;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void ReadCells(int row, int left, int right, PixelKind[] kinds, CellBlock block)
    {
        for (var column = left; column < right; column++)
        {
            if (ColourOf(column, row, kinds) is { } colour)
                block.Add((row * Width) + column, colour.X, colour.Y, colour.Z);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vector3? ColourOf(int column, int row, PixelKind[] kinds)
    {
        var pixels = overview.Pixels;
        var width = overview.Width;
        var right = Math.Min(width, (column + 1) * side);
        var bottom = Math.Min(overview.Height, (row + 1) * side);
        int red = 0, green = 0, blue = 0, count = 0;
        for (var y = row * side; y < bottom; y++)
        {
            for (var i = (y * width) + (column * side); i < (y * width) + right; i++, count++)
            {
                if (!CellBlock.IsJudged(kinds[i]))
                    return null;
                red += pixels[3 * i];
                green += pixels[(3 * i) + 1];
                blue += pixels[(3 * i) + 2];
            }
        }

        return new Vector3(red, green, blue) / count;
    }

    private int GetWidth(int column) => Math.Min(side, overview.Width - (column * side));

    private Span<bool> Slice(bool[] pixels, int column, int y) => pixels.AsSpan((y * overview.Width) + (column * side), GetWidth(column));
}
