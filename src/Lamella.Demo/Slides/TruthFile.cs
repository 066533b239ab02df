namespace Lamella.Demo;

/// <summary>Writes lesion outlines as GeoJSON for QuPath: one annotation of class <c>Tumor</c> per region, in level-0 pixels.</summary>
internal static class TruthFile
{
    public const string ClassName = "Tumor";

    /// <summary>Writes the file; an empty collection means that the slide has no lesions.</summary>
    public static void Write(string path, IEnumerable<SlideRegion> regions) => DurableFile.Replace(path, stream =>
    {
        using var json = new Utf8JsonWriter(stream);
        json.WriteStartObject();
        json.WriteString("type", "FeatureCollection");
        json.WriteStartArray("features");
        foreach (var region in regions)
            WriteFeature(json, region);
        json.WriteEndArray();
        json.WriteEndObject();
    });

    private static void WriteFeature(Utf8JsonWriter json, SlideRegion region)
    {
        json.WriteStartObject();
        json.WriteString("type", "Feature");
        json.WriteStartObject("geometry");
        json.WriteString("type", "Polygon");
        json.WriteStartArray("coordinates");
        WriteRing(json, region.Exterior);
        foreach (var hole in region.Holes)
            WriteRing(json, hole);
        json.WriteEndArray();
        json.WriteEndObject();
        json.WriteStartObject("properties");
        json.WriteString("objectType", "annotation");
        json.WriteStartObject("classification");
        json.WriteString("name", ClassName);
        json.WriteEndObject();
        json.WriteEndObject();
        json.WriteEndObject();
    }

    private static void WriteRing(Utf8JsonWriter json, IReadOnlyList<(int X, int Y)> ring)
    {
        json.WriteStartArray();
        // GeoJSON closes a ring by saying its first corner again.
        foreach (var (x, y) in ring.Append(ring[0]))
        {
            json.WriteStartArray();
            json.WriteNumberValue(x);
            json.WriteNumberValue(y);
            json.WriteEndArray();
        }

        json.WriteEndArray();
    }
}
