namespace Lamella.Storage;

/// <summary>A file or folder that a command or job was given.</summary>
/// <param name="Name">Its role, as it completes "belongs to", such as "--out" or "the output folder".</param>
internal sealed record FileRole(string Name, string Path);
