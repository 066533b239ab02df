using System.Collections.Frozen;

namespace Lamella.Pathology;

/// <summary>What a DICOM file says of itself before its pixels.</summary>
internal sealed record DicomHeader
{
    /// <summary>Place of the mark that every DICOM file has.</summary>
    private const int MarkAt = 128;

    /// <summary>Buffers the many small reads of elements.</summary>
    private const int BufferBytes = 1 << 14;

    /// <summary>Object class of whole-slide images.</summary>
    private const string SlideClass = "1.2.840.10008.5.1.4.1.1.77.1.6";

    /// <summary>Object class of a list of files (DICOMDIR), which is no image.</summary>
    private const string ListClass = "1.2.840.10008.1.3.10";

    private static readonly FrozenDictionary<string, string> OtherClasses = new Dictionary<string, string>
    {
        [ListClass] = "a list of files (DICOMDIR)",
        ["1.2.840.10008.5.1.4.1.1.2"] = "a CT image",
        ["1.2.840.10008.5.1.4.1.1.2.1"] = "a CT image",
        ["1.2.840.10008.5.1.4.1.1.4"] = "an MR image",
        ["1.2.840.10008.5.1.4.1.1.4.1"] = "an MR image",
        ["1.2.840.10008.5.1.4.1.1.66.4"] = "a segmentation",
        ["1.2.840.10008.5.1.4.1.1.66.7"] = "a segmentation",
        ["1.2.840.10008.5.1.4.1.1.91.1"] = "annotations",
        ["1.2.840.10008.5.1.4.1.1.77.1.2"] = "a photo from a microscope",
        ["1.2.840.10008.5.1.4.1.1.104.1"] = "a PDF document",
    }.ToFrozenDictionary();

    public required string File { get; init; }

    /// <summary>Gets the series: all levels of a slide have the same.</summary>
    public required string Series { get; init; }

    /// <summary>Gets the kind of object if it is no slide; null for slides.</summary>
    public required string? OtherKind { get; init; }

    /// <summary>Gets whether the file only lists others.</summary>
    public required bool IsList { get; init; }

    /// <summary>Gets whether the file has tissue, and not a photo of the label or of the whole glass.</summary>
    public bool IsTissue => Flavour == "VOLUME";

    /// <summary>Gets what the image shows, which is the third value of ImageType; empty if it is missing.</summary>
    public required string Flavour { get; init; }

    public required string Syntax { get; init; }

    public required long Width { get; init; }

    public required long Height { get; init; }

    /// <summary>Gets the numbers by which the hospital's own table may know the slide. They never leave the hospital.</summary>
    public required ImmutableArray<string> Ids { get; init; }

    /// <summary>Gets the kinds of data that may identify a person, without values.</summary>
    public required ImmutableArray<IdentifyingInfo> Identifying { get; init; }

    /// <summary>Gets all elements.</summary>
    public required DicomDataSet Elements { get; init; }

    /// <summary>Gets the value of an element, which several files can share; the path of the file if it has none.</summary>
    public string NameIn(DicomTag tag) => Elements.Text(tag) is { Length: > 0 } name ? name : File;

    /// <summary>Gets whether a file is DICOM, by its mark.</summary>
    public static bool IsDicom(string path)
    {
        if (SpecialFile.Is(path))
            return false;
        Span<byte> head = stackalloc byte[MarkAt + 4];
        using var file = OpenFile(path, 1);
        return file.ReadAtLeast(head, head.Length, throwOnEndOfStream: false) == head.Length && head[MarkAt..].SequenceEqual("DICM"u8);
    }

    /// <summary>Reads a file up to its pixels.</summary>
    /// <param name="withPlaces">Whether to read the place of each frame, too.</param>
    /// <exception cref="SlideException">The file is damaged.</exception>
    public static DicomHeader Read(string path, bool withPlaces = false)
    {
        using var file = Open(path);
        var elements = new DicomDataSet();
        try
        {
            new DicomParser(file).Read(elements, withPlaces ? DicomTag.FrameOffsets : DicomTag.EachFrame);
        }
        catch (Exception fault) when (fault is EndOfStreamException or InvalidDataException)
        {
            throw SlideException.Damaged(fault is InvalidDataException ? fault.Message : "its end is missing", fault);
        }

        // A list of files has its class in the first group only.
        var kind = elements.Text(DicomTag.ObjectClass) is { Length: > 0 } own ? own : elements.Text(DicomTag.FileClass);
        var flavour = elements.Text(DicomTag.ImageType).Split('\\') is [_, _, var third, ..] ? third.Trim() : "";
        return new DicomHeader
        {
            File = path,
            Series = elements.Text(DicomTag.Series),
            OtherKind = kind == SlideClass ? null : OtherClasses.GetValueOrDefault(kind, "another kind of DICOM object"),
            IsList = kind == ListClass,
            Flavour = flavour,
            Syntax = elements.Text(DicomTag.TransferSyntax),
            Width = elements.Number(DicomTag.TotalColumns) ?? 0,
            Height = elements.Number(DicomTag.TotalRows) ?? 0,
            Ids = [.. new[] { DicomTag.Series, DicomTag.Container, DicomTag.Barcode, DicomTag.AccessionNumber, DicomTag.PatientId }
                .Select(elements.Text).Where(id => id.Length > 0)],
            Identifying = [.. DicomIdentity.Find(elements, flavour)],
            Elements = elements,
        };
    }

    /// <summary>Opens a file at its first element.</summary>
    public static FileStream Open(string path)
    {
        var file = OpenFile(path, BufferBytes);
        file.Position = MarkAt + 4;
        return file;
    }

    private static FileStream OpenFile(string path, int buffer) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, buffer);
}
