namespace Lamella.Federation;

/// <summary>The licence of an encoder's weights.</summary>
/// <param name="Name">Its SPDX identifier, if it has one.</param>
internal sealed record EncoderLicence(string Name)
{
    private static readonly string[] Permissive = ["Apache-2.0", "MIT", "BSD-2-Clause", "BSD-3-Clause", "CC0-1.0", "CC-BY-4.0"];

    /// <summary>
    /// Gets whether anybody may use the weights and pass them on. Only a bare name counts, because any further word may be a restriction.
    /// </summary>
    public bool IsPermissive => Permissive.Contains(Name.Trim().Replace(' ', '-'), StringComparer.OrdinalIgnoreCase);
}
