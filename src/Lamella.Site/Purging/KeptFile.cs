namespace Lamella.Site;

/// <summary>Describes a file that still names a purged study.</summary>
internal sealed record KeptFile(string File, string Why);
