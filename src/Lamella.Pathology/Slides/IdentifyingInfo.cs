namespace Lamella.Pathology;

/// <summary>A kind of data in a slide file that may identify a person.</summary>
internal enum IdentifyingKind
{
    /// <summary>A photo of the label, which often shows a name or a case number.</summary>
    LabelImage,

    /// <summary>A photo of the whole slide, including the label.</summary>
    MacroImage,

    /// <summary>Another image in the file.</summary>
    OtherImage,

    /// <summary>The time of scanning.</summary>
    Date,

    /// <summary>A number or code of slide, case, image or barcode.</summary>
    Identifier,

    /// <summary>The scanner's operator or the patient.</summary>
    Person,

    /// <summary>Serial number or name of the scanner.</summary>
    Device,

    /// <summary>Free text, which may contain any of these.</summary>
    FreeText,

    /// <summary>The file name may contain a person's name.</summary>
    FileName,
}

/// <summary>Data in a slide that may identify a person, without its value.</summary>
/// <param name="Where">Name of the property or image.</param>
internal sealed record IdentifyingInfo(IdentifyingKind Kind, string Where)
{
    /// <summary>Gets the name of the property or image. Files choose such names, too.</summary>
    public string Where { get; } = PrintableText.Of(Where);

    /// <summary>Classifies properties and associated images by their names.</summary>
    internal static IReadOnlyList<IdentifyingInfo> Of(IEnumerable<string> properties, IEnumerable<string> images) =>
        [.. images.Select(OfImage).Concat(properties.Select(OfProperty).OfType<IdentifyingInfo>()).OrderBy(matter => matter.Kind)
            .ThenBy(matter => matter.Where, StringComparer.Ordinal)];

    /// <summary>Lists the images of a file that are not read.</summary>
    /// <param name="photos">The words by which photos are named.</param>
    /// <param name="otherCount">Number of other images.</param>
    internal static IReadOnlyList<IdentifyingInfo> OfImages(IEnumerable<string> photos, int otherCount) =>
        Of([], photos.Concat(otherCount > 0 ? [Readable.Counted(otherCount, "other image")] : []).Distinct());

    private static IdentifyingInfo OfImage(string name) => new(
        name.Contains("label", StringComparison.OrdinalIgnoreCase) ? IdentifyingKind.LabelImage
        : name.Contains("macro", StringComparison.OrdinalIgnoreCase) ? IdentifyingKind.MacroImage
        : IdentifyingKind.OtherImage,
        name);

    private static IdentifyingInfo? OfProperty(string name)
    {
        bool Has(params ReadOnlySpan<string> words)
        {
            foreach (var word in words)
            {
                if (name.Contains(word, StringComparison.OrdinalIgnoreCase))
                    return true;
            }

            return false;
        }

        // The library's own hash and structural properties reveal nothing beyond the pixels.
        if (name.StartsWith("openslide.", StringComparison.Ordinal) && name != "openslide.comment")
            return null;
        IdentifyingKind? kind = Has("date", "time zone", "acquisitiontime", "contenttime", "studytime", "seriestime")
            || name.EndsWith(".Time", StringComparison.OrdinalIgnoreCase) ? IdentifyingKind.Date
            : Has("patient", "user", "operator", "physician", "person", "author", "artist", "copyright") ? IdentifyingKind.Person
            : Has("barcode", "imageid", "image id", "slide_id", "slideid", "slide_name", "slidename", "accession", "caseid", "specimen",
                "container", "filename", "title", "reference", "uid", "uuid", "label", "documentname") ? IdentifyingKind.Identifier
            : Has("scanscope id", "serial", "device", "scanner", "station", "manufacturer", "hostcomputer", "make", "model", "software")
            ? IdentifyingKind.Device
            : Has("comment", "description", "xml", "notes") ? IdentifyingKind.FreeText
            : null;
        return kind is { } found ? new IdentifyingInfo(found, name) : null;
    }
}
