using NetVips;

namespace Lamella.Worker;

/// <summary>
/// Writes a slide's whole map as a picture for QuPath, and its decisive tiles as annotations. A world file says where the picture lies: six
/// lines with the width of its pixels, two zeros, their height, and the centre of the first one, in level-0 pixels.
/// </summary>
/// <param name="extent">Width and height of a tile.</param>
/// <param name="output">What a positive contribution speaks for.</param>
/// <param name="tiles">Contribution of each tile, and its place from the corner of the scanned area, as QuPath counts.</param>
/// <param name="decisive">Numbers of the decisive tiles.</param>
internal sealed class QuPathMap((double Across, double Down) extent, string output,
    IReadOnlyList<(double X, double Y, double Contribution)> tiles, IReadOnlyList<int> decisive)
{
    /// <summary>Pixels on each side of a tile, because tiles need not lie on one grid.</summary>
    private const int Detail = 4;

    /// <summary>Opacity of the strongest colour; QuPath can make it weaker.</summary>
    private const int MaxOpacity = 200;

    /// <summary>Gets the red, green, blue and opacity of a contribution.</summary>
    /// <param name="range">Contribution at which colours end.</param>
    public static byte[] GetColor(double contribution, double range)
    {
        var color = contribution > 0 ? QuPathTiles.ForColor : QuPathTiles.AgainstColor;
        var opacity = (byte)Math.Ceiling(MaxOpacity * Math.Pow(Math.Min(1, Math.Abs(contribution) / range), 0.7));
        return [(byte)color[0], (byte)color[1], (byte)color[2], opacity];
    }

    /// <summary>Writes the files, the world file first.</summary>
    /// <param name="path">Their path without their extensions.</param>
    /// <param name="range">Contribution at which colours end.</param>
    public void Write(string path, double range)
    {
        var (left, top) = (tiles.Min(t => t.X), tiles.Min(t => t.Y));
        var (across, down) = (extent.Across / Detail, extent.Down / Detail);
        int Column(double x) => (int)Math.Round((x - left) / across);
        int Row(double y) => (int)Math.Round((y - top) / down);
        var (width, height) = (Column(tiles.Max(t => t.X)) + Detail, Row(tiles.Max(t => t.Y)) + Detail);
        var pixels = new byte[checked(width * height * 4)];
        foreach (var (x, y, contribution) in tiles)
        {
            var pixelOfTile = GetColor(contribution, range);
            for (var i = 0; i < Detail * Detail; i++)
                pixelOfTile.CopyTo(pixels.AsSpan(4 * (((Row(y) + (i / Detail)) * width) + Column(x) + (i % Detail))));
        }

        using var raw = Image.NewFromMemory(pixels, width, height, 4, Enums.BandFormat.Uchar);
        using var image = raw.Copy(interpretation: Enums.Interpretation.Srgb);
        var png = image.PngsaveBuffer(keep: Enums.ForeignKeep.None);
        DurableFile.ReplaceText(path + CaseBookFiles.WorldFile,
            string.Concat(new[] { across, 0, 0, down, left + (across / 2), top + (down / 2) }.Select(value => $"{value:R}\n")));
        DurableFile.Replace(path + ".png", stream => stream.Write(png));
        QuPathTiles.Write(path + ".geojson", extent, output, decisive.Select(tile => tiles[tile]));
    }
}
