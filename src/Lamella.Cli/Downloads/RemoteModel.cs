namespace Lamella.Cli;

/// <summary>A published model at one commit.</summary>
/// <param name="Page">Where its terms are.</param>
/// <param name="Files">The files that an import needs.</param>
internal sealed record RemoteModel(Uri Page, string Commit, string Licence, ImmutableArray<RemoteFile> Files);
