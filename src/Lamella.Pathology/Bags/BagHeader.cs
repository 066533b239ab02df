namespace Lamella.Pathology;

/// <summary>The header of a bag file, without its features.</summary>
/// <param name="PatientId">The patient, or the file's name if unknown.</param>
/// <param name="Layout">The program that wrote it.</param>
/// <param name="Count">Rows n.</param>
/// <param name="Dimension">Features per row d.</param>
/// <param name="Contract">The contract of the features; null if unknown.</param>
/// <param name="HasCoordinates">True if the positions of the tiles are known.</param>
/// <param name="HasTileLabels">True if the tiles have labels.</param>
/// <param name="SourceSha256">Hash of its source; empty if unknown.</param>
internal sealed record BagHeader(
    string Path,
    string PatientId,
    BagLayout Layout,
    int Count,
    int Dimension,
    FeatureContract? Contract,
    bool HasCoordinates,
    bool HasTileLabels,
    string SourceSha256)
{
    /// <summary>Gets the encoder that a file of another program names; empty if it names none.</summary>
    public string Encoder { get; init; } = "";

    /// <summary>Gets the arithmetic of the features. Empty if the contract allows only one, and from 0.7.0 and earlier.</summary>
    public string Arithmetic { get; init; } = "";

    /// <summary>Gets whether the tiles can be drawn as a heatmap: their positions are known in some unit.</summary>
    public bool HasPlaces { get => field || HasCoordinates; init; }

    /// <summary>Gets how the file contradicts a declaration that is accepted all the same; null if it agrees.</summary>
    internal string? Objection { get; init; }
}
