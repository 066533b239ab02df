namespace Lamella.Pathology;

/// <summary>What the hospital's table and a DICOM file say of a slide. It never leaves the hospital. Unknown texts are empty.</summary>
internal sealed record SlideDescription
{
    /// <summary>Gets the cell of the hospital's table that led to the slide.</summary>
    public string Name { get; init; } = "";

    public string Stain { get; init; } = "";

    /// <summary>Gets how the specimen was collected.</summary>
    public string Specimen { get; init; } = "";

    /// <summary>Gets the words of its <see cref="SampleCodes"/>.</summary>
    public string CodedAs { get; init; } = "";

    /// <summary>Gets the barcode, which may be a placeholder.</summary>
    public string Glass { get; init; } = "";

    public string Accession { get; init; } = "";

    /// <summary>Gets the patient under whom the archive lists the slide, or else the one in its file.</summary>
    public string PatientId { get; init; } = "";

    public string Series { get; init; } = "";

    /// <summary>Gets the UID of the coordinate system, which all images of one scan share.</summary>
    public string FrameOfReference { get; init; } = "";

    /// <summary>Gets the time of the scan as digits, from the year to the second.</summary>
    public string Scanned { get; init; } = "";

    /// <summary>Gets where the first pixel is on the glass, in micrometres.</summary>
    public double OriginX { get; init; }

    /// <inheritdoc cref="OriginX"/>
    public double OriginY { get; init; }

    /// <summary>Gets a hash of the scanner's model and serial number, which tells the scanners of a hospital apart.</summary>
    public string Device { get; init; } = "";

    /// <summary>Gets the <see cref="Device"/> for what a file states of its scanner.</summary>
    public static string NameDevice(params string?[] stated)
    {
        var text = string.Concat(stated);
        return text.Length == 0 ? "" : Readable.Hash(ProtocolEncoding.HashText(text));
    }

    public static SlideDescription Of(DicomHeader header)
    {
        var file = header.Elements;
        var barcode = file.Text(DicomTag.Barcode);
        var container = file.Text(DicomTag.Container);
        var acquired = file.Text(DicomTag.AcquisitionDateTime);
        return new SlideDescription
        {
            Stain = DicomSpecimen.ReadStain(file),
            Specimen = DicomSpecimen.ReadCollection(file),
            CodedAs = SampleCodes.Read(file),
            Glass = container.Length > 0 ? container : barcode,
            Accession = file.Text(DicomTag.AccessionNumber),
            PatientId = file.Text(DicomTag.PatientId),
            Series = header.Series,
            FrameOfReference = file.Text(DicomTag.FrameOfReference),
            Scanned = acquired.Length > 0 ? acquired : file.Text(DicomTag.ContentDate) + file.Text(DicomTag.ContentTime),
            Device = NameDevice(file.Text(DicomTag.Manufacturer), file.Text(DicomTag.Model), file.Text(DicomTag.SerialNumber)),
            OriginX = ReadOrigin(DicomTag.OriginX),
            OriginY = ReadOrigin(DicomTag.OriginY),
        };

        double ReadOrigin(DicomTag axis) => DicomSlide.OriginOf(header, axis) is { } place && double.IsFinite(place) ? place : 0;
    }
}
