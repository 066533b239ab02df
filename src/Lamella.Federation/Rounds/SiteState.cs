namespace Lamella.Federation;

/// <summary>The state of a site in the federation.</summary>
internal sealed record SiteState(SiteId Site, string PublicKey)
{
    /// <summary>Gets whether its identity was revoked.</summary>
    public bool IsRemoved => RemovalReason is not null;

    /// <summary>Gets the reason of the revocation; null if it was not revoked.</summary>
    public string? RemovalReason { get; init; }

    /// <summary>Gets when its key was last replaced, milliseconds since 1970 UTC; null if never.</summary>
    public long? KeyReplacedAt { get; init; }

    /// <summary>Gets the index of the entry that last changed its key; -1 if it has its first.</summary>
    public long KeyChangeIndex { get; init; } = -1;

    /// <summary>Gets its state when its key was last replaced; null if it has its first.</summary>
    internal SiteState? Replaced { get; init; }

    /// <summary>Gets the number of its statements.</summary>
    public long StatementCount { get; init; }

    /// <summary>Gets the head in its last statement; null before the first.</summary>
    public Head? LastSeenHead { get; init; }

    /// <summary>Gets the reason why it is suspected; null if it is not.</summary>
    public string? SuspicionReason { get; init; }

    /// <summary>Describes that another machine has joined under a site's name.</summary>
    public static string DescribeReplacement(SiteId site, long time) =>
        string.Create(CultureInfo.InvariantCulture,
            $"Another machine joined as \"{site}\" on {DateTimeOffset.FromUnixTimeMilliseconds(time).UtcDateTime:d MMM yyyy, HH:mm} UTC.");
}
