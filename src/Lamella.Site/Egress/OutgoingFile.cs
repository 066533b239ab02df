namespace Lamella.Site;

/// <summary>A file that a statement names, and where it is at the site.</summary>
internal sealed record OutgoingFile(StatementFile Named, string Path);
