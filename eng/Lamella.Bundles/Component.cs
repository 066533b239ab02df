namespace Lamella.Bundles;

/// <summary>A third-party component of a bundle.</summary>
/// <param name="Purl">Its package URL.</param>
internal sealed record Component(string Name, string Version, string Purl)
{
    /// <summary>SPDX's value for unknown information.</summary>
    public const string Unknown = "NOASSERTION";

    /// <summary>Gets the SPDX licence expression; <see cref="Unknown"/> if the package does not state one.</summary>
    public string Licence { get; init; } = Unknown;

    /// <summary>Gets the full paths of its licences and notices.</summary>
    public IReadOnlyList<string> Texts { get; init; } = [];

    /// <summary>Gets the component's own licences, without third-party notices.</summary>
    public IEnumerable<string> LicenceTexts =>
        Texts.Where(t => !Path.GetFileName(t).StartsWith("THIRD", StringComparison.OrdinalIgnoreCase));

    /// <summary>Gets its copyright notice, or else its authors; null if only its texts name them.</summary>
    public string? Copyright { get; init; }

    /// <summary>Gets where to get its source code; null if unknown.</summary>
    public string? Source { get; init; }

    /// <summary>Gets the SHA-512 of its package in hex; null if unknown.</summary>
    public string? Sha512 { get; init; }

    /// <summary>Gets the folder for its licences in the bundle.</summary>
    public string TextFolder => $"licenses/{Word(Name)}-{Word(Version)}";

    /// <summary>Gets its id in an SPDX document.</summary>
    public string SpdxId => $"SPDXRef-{Word(Purl)}";

    /// <summary>Creates an SPDX id for a licence that is not in SPDX's list.</summary>
    public static string LicenceOf(string name) => $"LicenseRef-{Word(name)}";

    /// <summary>Replaces characters that SPDX does not allow.</summary>
    private static string Word(string text) => string.Concat(text.Select(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' ? c : '-'));
}
