namespace Lamella.Pathology;

/// <summary>Reads QuPath's GeoJSON. Limits size, nesting and number of corners, because the file is not trusted.</summary>
internal static class GeoJsonReader
{
    private const int MaxDepth = 32;

    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    public static Regions Read(byte[] file)
    {
        try
        {
            using var text = new StreamReader(new MemoryStream(file), StrictUtf8);
            using var document = JsonDocument.Parse(text.ReadToEnd(), new JsonDocumentOptions { MaxDepth = MaxDepth });
            return new Reading().All(document.RootElement);
        }
        catch (JsonException fault)
        {
            throw RegionErrors.Invalid($"The region file is not valid JSON, or nested deeper than {MaxDepth} "
                + $"(line {fault.LineNumber + 1}, byte {fault.BytePositionInLine})", inner: fault);
        }
        catch (Exception fault) when (fault is DecoderFallbackException or InvalidOperationException)
        {
            // An invalid escape fails only when the string is read.
            throw RegionErrors.Invalid("The region file contains text that is not Unicode", "Save it as UTF-8.", fault);
        }
    }

    private sealed class Reading
    {
        private readonly List<Region> regions = [];
        private readonly List<(int, string?)> lines = [];
        private int position, vertices;
        private RegionOrigin origin = RegionOrigin.ScannedArea;

        public Regions All(JsonElement root)
        {
            if (root.ValueKind is JsonValueKind.Array)
                Each(root);
            else if (Member(root, "features") is { ValueKind: JsonValueKind.Array } features)
                Each(features);
            else if (Text(root, "type") == "Feature")
                Feature(root);
            else
                throw RegionErrors.Invalid("The region file is not a FeatureCollection, a Feature or an array of Features");
            return new Regions(regions, lines.Count) { Origin = origin, Lines = lines };
        }

        private void Each(JsonElement features)
        {
            foreach (var feature in features.EnumerateArray())
                Feature(feature);
        }

        private void Feature(JsonElement feature)
        {
            position++;
            if (feature.ValueKind is not JsonValueKind.Object
                || Member(feature, "geometry") is not { ValueKind: JsonValueKind.Object } geometry)
                throw Wrong("has no geometry");
            var coordinates = Member(geometry, "coordinates") ?? throw Wrong("has no coordinates");
            var properties = Member(feature, "properties") ?? default;
            List<Polygon> polygons = [];
            switch (Text(geometry, "type"))
            {
                case "Polygon":
                    polygons.Add(Polygon(coordinates));
                    break;
                case "MultiPolygon":
                    polygons.AddRange(Items(coordinates).Select(Polygon));
                    break;
                case "LineString" when IsClosed(coordinates):
                    polygons.Add(new Polygon([Ring(coordinates)]));
                    break;
                case "Point" or "MultiPoint" or "LineString" or "MultiLineString":
                    lines.Add((position, ClassOf(properties)));
                    return;
                default:
                    throw Wrong("is not a Polygon or MultiPolygon");
            }

            regions.Add(Classify(properties, polygons) with { Number = position });
        }

        private bool IsClosed(JsonElement line) => line.ValueKind is JsonValueKind.Array && line.GetArrayLength() is > 3 and var count
            && Corner(line[0]) == Corner(line[count - 1]);

        private Region Classify(JsonElement properties, List<Polygon> polygons)
        {
            var region = Region.Create(ClassOf(properties), Text(properties, "name"), polygons);
            var objectType = Text(properties, "objectType") ?? Text(properties, "object_type");

            // TRIDENT numbers the pieces of tissue that it finds.
            if (objectType is null && Member(properties, "tissue_id") is not null)
                origin = RegionOrigin.Slide;

            // Cells and tiles that QuPath detected automatically select no tissue without a class.
            return objectType is null or "annotation" or "root" || (region.ClassName is not null && !region.HasOnlyName) ? region
                : new Region(region.ClassName, RegionUse.Annotation, polygons);
        }

        private static string? ClassOf(JsonElement properties) => Member(properties, "classification") switch
        {
            { ValueKind: JsonValueKind.Object } named => Text(named, "name") ?? Names(named),
            { ValueKind: JsonValueKind.String } text => text.GetString(),
            _ => null,
        };

        /// <summary>A class of several parts, as QuPath 0.4 and later write it.</summary>
        private static string? Names(JsonElement named) => Member(named, "names") is { ValueKind: JsonValueKind.Array } parts
            ? string.Join(": ",
                parts.EnumerateArray().Where(part => part.ValueKind is JsonValueKind.String).Select(part => part.GetString()))
            : null;

        private Polygon Polygon(JsonElement rings)
        {
            var all = Items(rings).Select(Ring).ToArray();
            return all.Length > 0 ? new Polygon(all) : throw Wrong("has a polygon without a ring");
        }

        private Vertex[] Ring(JsonElement ring)
        {
            var corners = new List<Vertex>();
            foreach (var corner in Items(ring))
            {
                if (++vertices > Regions.MaxVertices)
                    throw RegionErrors.TooLarge($"{Regions.MaxVertices} corners, reached at feature {position}");
                corners.Add(Corner(corner));
            }

            return Pathology.Polygon.IsRing(corners) ? [.. corners] : throw Wrong("has a ring of fewer than three corners");
        }

        private Vertex Corner(JsonElement corner)
        {
            if (corner.ValueKind is JsonValueKind.Array && corner.GetArrayLength() is >= 2 and <= 4)
                return new Vertex(Number(corner[0]), Number(corner[1]));
            throw Wrong("has a corner that is not a pair of numbers");
        }

        private double Number(JsonElement number) =>
            number.ValueKind is JsonValueKind.Number && number.TryGetDouble(out var value) && Math.Abs(value) <= Regions.MaxCoordinate
                ? value
                : throw Wrong($"has a coordinate that is not a number of at most {Regions.MaxCoordinate:0} pixels");

        private JsonElement.ArrayEnumerator Items(JsonElement array) =>
            array.ValueKind is JsonValueKind.Array ? array.EnumerateArray() : throw Wrong("has coordinates that do not match its type");

        private LamellaException Wrong(string what) => RegionErrors.Invalid($"Feature {position} of the region file {what}");

        private static JsonElement? Member(JsonElement element, string name) =>
            element.ValueKind is JsonValueKind.Object && element.TryGetProperty(name, out var member) ? member : null;

        private static string? Text(JsonElement element, string name) =>
            Member(element, name) is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;
    }
}
