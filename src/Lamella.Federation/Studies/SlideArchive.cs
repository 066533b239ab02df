namespace Lamella.Federation;

/// <summary>Describes an archive from which a hospital's policy allows slides to be fetched. It has an address or a command.</summary>
internal sealed record SlideArchive(string Name)
{
    /// <summary>The placeholders of a command.</summary>
    public const string IdMark = "{id}", FolderMark = "{folder}";

    /// <summary>The values of <see cref="Match"/>, which are DICOM's keywords.</summary>
    public const string Accession = "AccessionNumber", StudyUid = "StudyInstanceUID", StudyId = "StudyID",
        SeriesUid = "SeriesInstanceUID", Barcode = "ContainerIdentifier";

    /// <summary>Gets the address of a DICOMweb service, without a final slash.</summary>
    public string? Address { get; init; }

    /// <summary>Gets the attribute that identifiers are compared with; null: a UID or an accession number, by their form.</summary>
    public string? Match { get; init; }

    /// <summary>Gets the file with a bearer token.</summary>
    public string? TokenFile { get; init; }

    /// <summary>Gets the file with <c>user:password</c>.</summary>
    public string? PasswordFile { get; init; }

    /// <summary>Gets the PEM file of the hospital's certificate authority; null: the system's authorities.</summary>
    public string? AuthorityFile { get; init; }

    /// <summary>Gets the address of a proxy; null: connections are direct.</summary>
    public string? Proxy { get; init; }

    /// <summary>Gets the program and its arguments.</summary>
    public ImmutableArray<string> Command { get; init; } = [];

    /// <summary>Gets the maximum number of fetched slides in a scratch folder.</summary>
    public int AtOnce { get; init; } = 4;

    /// <summary>Gets the maximum size of one.</summary>
    public long MaxBytes { get; init; } = 20_000_000_000;

    /// <summary>Gets whether all settings are equal.</summary>
    public bool IsSameAs(SlideArchive other) => Command.SequenceEqual(other.Command) && this == other with { Command = Command };
}
