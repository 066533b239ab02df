namespace Lamella.Cli;

/// <summary>A published model at one commit.</summary>
/// <param name="Page">Where its terms are.</param>
/// <param name="Files">The files that an import needs.</param>
internal sealed record RemoteModel(Uri Page, string Commit, string Licence, ImmutableArray<RemoteFile> Files);

/// <param name="Sha256">Its hash; null for a small file, of which the server states none.</param>
internal sealed record RemoteFile(string Name, long Bytes, string? Sha256);
