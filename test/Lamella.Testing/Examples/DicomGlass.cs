namespace Lamella.Testing;

/// <summary>What a written DICOM file says of its glass slide and of the scan.</summary>
internal sealed record DicomGlass(string Barcode)
{
    public string[] Dyes { get; init; } = [];

    public string Collection { get; init; } = "";

    /// <summary>Gets the code that modifies the anatomic structure.</summary>
    public string Modifier { get; init; } = "";

    /// <summary>Gets the code of the embedding medium.</summary>
    public string Medium { get; init; } = "";

    public string Scanned { get; init; } = "20200101120000";

    public string FrameOfReference { get; init; } = "";

    /// <summary>Gets the size of the finest pixels, in millimetres.</summary>
    public double Pixel { get; init; } = 0.0005;

    /// <summary>Gets where the scanned area starts, in millimetres.</summary>
    public double X { get; init; }
}
