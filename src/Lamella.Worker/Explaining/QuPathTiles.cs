namespace Lamella.Worker;

/// <summary>Writes a slide's decisive tiles as annotations that QuPath reads (GeoJSON, in level-0 pixels).</summary>
internal static class QuPathTiles
{
    /// <summary>Red, green and blue of what speaks for and against the output.</summary>
    public static readonly int[] ForColor = [213, 94, 0], AgainstColor = [0, 114, 178];

    /// <summary>Writes the file.</summary>
    /// <param name="extent">Width and height of a tile.</param>
    /// <param name="output">What a positive contribution speaks for.</param>
    /// <param name="tiles">Place and contribution of each tile.</param>
    public static void Write(string path, (double Across, double Down) extent, string output,
        IEnumerable<(double X, double Y, double Contribution)> tiles)
    {
        var features = tiles.Select(t => new
        {
            type = "Feature",
            geometry = new
            {
                type = "Polygon",
                coordinates = new[] { ListCorners(t.X, t.Y, t.X + extent.Across, t.Y + extent.Down) },
            },
            properties = new
            {
                objectType = "annotation",
                classification = new
                {
                    name = $"{(t.Contribution > 0 ? "For" : "Against")} {output}",
                    color = t.Contribution > 0 ? ForColor : AgainstColor,
                },
                measurements = new { contribution = t.Contribution },
            },
        });
        DurableFile.Replace(path, stream => JsonSerializer.Serialize(stream, new { type = "FeatureCollection", features }));
    }

    private static double[][] ListCorners(double left, double top, double right, double bottom) =>
        [[left, top], [right, top], [right, bottom], [left, bottom], [left, top]];
}
