using System.Numerics;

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

    /// <summary>Gets a cell's mean red, green and blue; null if it contains ink, or a pixel that is excluded or was not scanned.</summary>
    public Vector3? ColourOf(int column, int row, PixelKind[] kinds)
    {
        var (sum, count, pixels) = (Vector3.Zero, 0, overview.Pixels);
        for (var y = row * side; y < Math.Min(overview.Height, (row + 1) * side); y++)
        {
            for (var x = column * side; x < Math.Min(overview.Width, (column + 1) * side); x++, count++)
            {
                var i = (y * overview.Width) + x;
                if (kinds[i] is not (PixelKind.Usable or PixelKind.White))
                    return null;
                sum += new Vector3(pixels[3 * i], pixels[(3 * i) + 1], pixels[(3 * i) + 2]);
            }
        }

        return sum / count;
    }

    /// <summary>Converts a mask of pixels into one of the cells whose pixels are all set.</summary>
    public bool[] Reduce(bool[] pixels)
    {
        var cells = new bool[Width * Height];
        Array.Fill(cells, true);
        ForEachPixel((pixel, cell) => cells[cell] &= pixels[pixel]);
        return cells;
    }

    /// <summary>Converts a mask of cells into one of pixels.</summary>
    public bool[] Enlarge(bool[] cells)
    {
        var pixels = new bool[overview.Width * overview.Height];
        ForEachPixel((pixel, cell) => pixels[pixel] = cells[cell]);
        return pixels;
    }

    private void ForEachPixel(Action<int, int> visit)
    {
        for (var y = 0; y < overview.Height; y++)
        {
            for (int x = 0, row = y / side * Width; x < overview.Width; x++)
                visit((y * overview.Width) + x, row + (x / side));
        }
    }
}
