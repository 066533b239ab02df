namespace Lamella.Demo;

/// <summary>A tile from which slides are assembled.</summary>
/// <param name="File">Path relative to the tile folder.</param>
/// <param name="Patient">The patient's id; the file if unknown.</param>
/// <param name="Lesion">True if the tile shows a lesion.</param>
internal sealed record SourceTile(string File, string Patient, bool Lesion);
