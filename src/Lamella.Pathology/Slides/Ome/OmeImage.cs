using System.Xml;
using System.Xml.Linq;

namespace Lamella.Pathology;

/// <summary>An image as the metadata of an OME-TIFF file describe it.</summary>
internal sealed class OmeImage
{
    private readonly XElement pixels;
    private readonly XElement[] parts;

    /// <param name="isOwn">Gets whether a reference to a file means the file that is read.</param>
    private OmeImage(XElement image, Func<XElement, bool> isOwn)
    {
        Name = (string?)image.Attribute("Name") ?? "";
        pixels = Children(image, "Pixels").FirstOrDefault() ?? image;
        var all = Children(pixels, "TiffData").ToArray();
        parts = [.. all.Where(part => Children(part, "UUID").All(isOwn))];
        IsElsewhere = all.Length > 0 && parts.Length == 0;
        Channels = [.. Children(pixels, "Channel")];
        var (x, y) = (MeasurePixel("X"), MeasurePixel("Y"));
        Resolution = (x ?? y) is { } either ? new Resolution(x ?? either, y ?? either, ResolutionSource.Vendor) : null;
    }

    /// <summary>Gets the name. It may contain a patient's name.</summary>
    public string Name { get; }

    /// <summary>Gets whether all its pixels are in other files.</summary>
    public bool IsElsewhere { get; }

    public Resolution? Resolution { get; }

    public IReadOnlyList<XElement> Channels { get; }

    public int? SignificantBits => Whole(pixels, "SignificantBits");

    /// <summary>Returns true if the description of a TIFF file is OME's metadata.</summary>
    public static bool IsOme(string description) =>
        description.Contains("<OME", StringComparison.Ordinal) || description.Contains("<ome:OME", StringComparison.OrdinalIgnoreCase);

    /// <summary>Reads the images of a file; none if its description is invalid or refers to another file.</summary>
    public static IReadOnlyList<OmeImage> ReadAll(string description)
    {
        if (!IsOme(description))
            return [];
        try
        {
            // Converters copy control characters from the scanner's metadata.
            using var reader = XmlReader.Create(new StringReader(description[description.IndexOf('<')..]),
                new XmlReaderSettings { CheckCharacters = false });
            reader.MoveToContent();
            var (own, images) = (reader.GetAttribute("UUID"), new List<OmeImage>());
            reader.Read();
            while (reader.Depth > 0)
            {
                if (reader is { NodeType: XmlNodeType.Element, LocalName: "Image" })
                    images.Add(new OmeImage((XElement)XNode.ReadFrom(reader), file => own is null || TextOf(file) == own));
                else
                    reader.Skip();
            }

            return images;
        }
        catch (XmlException)
        {
            return [];
        }

        static string? TextOf(XElement element) => (element.FirstNode as XText)?.Value.Trim();
    }

    /// <summary>Gets the number of channels that have pages of their own.</summary>
    /// <param name="samples">Number of values of a pixel in a page.</param>
    public int CountChannels(int samples) => Math.Max(1, SizeOf('C') / samples);

    /// <summary>Gets the number of its pages.</summary>
    public long CountPages(int samples) => (long)CountChannels(samples) * SizeOf('Z') * SizeOf('T');

    /// <summary>Gets whether a page has the image's size.</summary>
    public bool Fits(TiffImage page) => (page.Width, page.Height) == (SizeOf('X'), SizeOf('Y'));

    /// <summary>Gets the number of one of its pages.</summary>
    /// <param name="next">The page after those of the images before; it applies where no page is stated.</param>
    public long GetAnyPage(long next) => parts.Length > 0 && Whole(parts[0], "IFD") is { } page ? page : next;

    /// <summary>Finds the page of a channel at the middle depth of focus; null if it is in another file.</summary>
    /// <param name="next">The page after those of the images before; it applies where no page is stated.</param>
    public long? FindPage(int channel, int samples, long next)
    {
        var plane = IndexOf(axis => axis switch { 'C' => channel, 'Z' => SizeOf('Z') / 2, _ => 0 }, samples);
        foreach (var part in parts)
        {
            var (first, page) = (IndexOf(axis => Whole(part, $"First{axis}") ?? 0, samples), Whole(part, "IFD"));
            if (plane >= first && plane - first < (Whole(part, "PlaneCount") ?? (page is null || parts.Length == 1 ? int.MaxValue : 1)))
                return (page ?? next) + plane - first;
        }

        return parts.Length == 0 ? next + plane : null;
    }

    private static IEnumerable<XElement> Children(XElement parent, string name) => parent.Elements().Where(e => e.Name.LocalName == name);

    private static int? Whole(XElement element, string name) =>
        int.TryParse((string?)element.Attribute(name), CultureInfo.InvariantCulture, out var number) && number >= 0 ? number : null;

    private int SizeOf(char axis) => Math.Max(1, Whole(pixels, $"Size{axis}") ?? 1);

    /// <summary>Gets the number of a plane, from its place on the axes of channel, depth and time.</summary>
    private long IndexOf(Func<char, int> place, int samples) =>
        ((string?)pixels.Attribute("DimensionOrder") is ['X', 'Y', _, _, _] order ? order[2..] : "CZT").Reverse()
            .Aggregate(0L, (index, axis) => (index * (axis == 'C' ? CountChannels(samples) : SizeOf(axis))) + place(axis));

    /// <summary>Reads the size of a pixel in micrometres; null if it is missing or its unit is no length.</summary>
    private double? MeasurePixel(string axis)
    {
        var size = Resolution.ParseNumber(((string?)pixels.Attribute($"PhysicalSize{axis}"))?.Replace(',', '.'));
        var micrometres = Resolution.ToMicrometres(size, (string?)pixels.Attribute($"PhysicalSize{axis}Unit"));
        return micrometres > 0 ? micrometres : null;
    }
}
