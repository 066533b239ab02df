using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;

namespace Lamella.Pathology;

/// <summary>Reads the annotations of ASAP, where a group is a class, and of Aperio ImageScope, where a layer is one.</summary>
/// <remarks>
/// ImageScope's negative regions are cut out of their layer.
/// </remarks>
internal sealed partial class XmlRegionReader
{
    private const int EllipseCorners = 64, MaxGroupDepth = 16;

    private readonly List<Region> regions = [];
    private readonly List<(int, string?)> lines = [];
    private int vertices, position;

    public static Regions Read(byte[] file)
    {
        var (root, reader) = (Parse(file), new XmlRegionReader());
        var isAsap = root.Name == "ASAP_Annotations";
        if (isAsap)
            reader.ReadAsap(root);
        else if (root.Name == "Annotations" && root.Elements("Annotation").All(IsImageScopeLayer))
            reader.ReadImageScope(root);
        else
            throw RegionErrors.Invalid("The region file is XML of another program than ASAP or Aperio ImageScope");
        return new Regions(reader.regions, reader.lines.Count)
        {
            Origin = isAsap ? RegionOrigin.Slide : RegionOrigin.Unknown,
            Lines = reader.lines,
        };
    }

    private static XElement Parse(byte[] file)
    {
        // XML names its own encoding, which may be a code page of Windows.
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        try
        {
            using var xml = XmlReader.Create(new MemoryStream(file), new XmlReaderSettings { DtdProcessing = DtdProcessing.Prohibit });
            return XElement.Load(xml, LoadOptions.SetLineInfo);
        }
        catch (XmlException fault)
        {
            throw RegionErrors.Invalid($"The region file is not valid XML (line {fault.LineNumber}), or not in UTF-8",
                "Save it as UTF-8, or save it again from ASAP or ImageScope.", fault);
        }
    }

    // HALO has the same outer elements, with other corners.
    private static bool IsImageScopeLayer(XElement layer) => layer.Elements("Regions").Any()
        && !layer.Elements("Regions").Elements("Region").Elements("Vertices").Elements("V").Any();

    private void ReadAsap(XElement root)
    {
        var parents = root.Elements("AnnotationGroups").Elements("Group").ToLookup(group => Text(group, "Name"), GroupOf);
        foreach (var annotation in root.Elements("Annotations").Elements("Annotation"))
        {
            var corners = ReadCorners(annotation.Elements("Coordinates").Elements("Coordinate")
                .OrderBy(corner => corner.Attribute("Order") is null ? 0 : Number(corner, "Order")));
            var ring = Text(annotation, "Type") switch
            {
                "Dot" or "PointSet" or "Measurement" => [],
                "Rectangle" => Rectangle(corners),
                _ => corners,
            };
            var groups = new List<string>();
            for (var group = GroupOf(annotation); group is not null && !groups.Contains(group) && groups.Count < MaxGroupDepth;
                group = parents[group].FirstOrDefault())
                groups.Insert(0, group);
            if (Create(groups.Count > 0 ? string.Join(": ", groups) : null, Text(annotation, "Name"), ring) is { } made)
                regions.Add(made);
        }

        static string? GroupOf(XElement element) => Text(element, "PartOfGroup") is not ("None" or "") and var group ? group : null;
    }

    private void ReadImageScope(XElement root)
    {
        foreach (var layer in root.Elements("Annotation"))
        {
            var className = Text(layer, "Name") is { } name && !DefaultLayerName().IsMatch(name) ? name : null;

            // An analysis repeats the regions that it ran on.
            foreach (var shape in layer.Elements("Regions").Elements("Region").Where(r => Text(r, "InputRegionId") is null or "0"))
            {
                if (Create(className, Text(shape, "Text"), RingOf(shape)) is not { } made)
                    continue;
                regions.Add(Text(shape, "NegativeROA") is not "1" ? made
                    : made.Use is RegionUse.Include ? new Region(ClassName: null, RegionUse.Exclude, made.Polygons) { Number = made.Number }
                    : made with { IsHole = made.Use is RegionUse.Annotation });
            }
        }
    }

    private Vertex[] RingOf(XElement shape)
    {
        var corners = ReadCorners(shape.Elements("Vertices").Elements("Vertex"));
        return (Text(shape, "Type"), Text(shape, "GeoShape")) switch
        {
            ("3" or "4" or "5", _) or (_, "Points" or "Polyline" or "Line") => [],
            ("1", _) => Rectangle(corners),
            ("2", _) when corners is [var a, var b] => Ellipse(a, b),
            _ => corners,
        };
    }

    /// <summary>Creates a region; counts a point or a line, and returns null.</summary>
    private Region? Create(string? className, string? name, Vertex[] ring)
    {
        position++;
        if (Polygon.IsRing(ring))
            return Region.Create(className, name, [new Polygon([ring])]) with { Number = position };
        lines.Add((position, className));
        return null;
    }

    private Vertex[] ReadCorners(IEnumerable<XElement> corners)
    {
        Vertex[] all = [.. corners.Select(corner => new Vertex(Number(corner, "X"), Number(corner, "Y")))];
        Count(all.Length);
        return all;
    }

    private Vertex[] Ellipse(Vertex a, Vertex b)
    {
        Count(EllipseCorners);
        return [.. Enumerable.Range(0, EllipseCorners).Select(i => Math.SinCos(Math.Tau * i / EllipseCorners))
            .Select(at => new Vertex((a.X + b.X + ((b.X - a.X) * at.Cos)) / 2, (a.Y + b.Y + ((b.Y - a.Y) * at.Sin)) / 2))];
    }

    private void Count(int corners)
    {
        if ((vertices += corners) > Regions.MaxVertices)
            throw RegionErrors.TooLarge($"{Regions.MaxVertices} corners");
    }

    private static Vertex[] Rectangle(Vertex[] corners) => corners is [var a, var b] ? [a, new(b.X, a.Y), b, new(a.X, b.Y)] : corners;

    // Both programs write a decimal comma where the computer's language has one.
    private static double Number(XElement corner, string name) =>
        double.TryParse(Text(corner, name)?.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
            && Math.Abs(value) <= Regions.MaxCoordinate ? value
            : throw RegionErrors.Invalid($"Line {((IXmlLineInfo)corner).LineNumber} of the region file has a corner whose {name} is not "
                + $"a number of at most {Regions.MaxCoordinate:0}");

    private static string? Text(XElement element, string name) => element.Attribute(name)?.Value.Trim();

    [GeneratedRegex(@"\ALayer ?\d*\z")]
    private static partial Regex DefaultLayerName();
}
