namespace Lamella.Site;

/// <summary>Contains the number and size of deleted files of one kind.</summary>
/// <param name="Kind">Description of the kind.</param>
internal sealed record PurgedKind(string Kind, int Files, long Bytes);
