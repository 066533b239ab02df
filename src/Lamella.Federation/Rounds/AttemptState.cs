namespace Lamella.Federation;

/// <summary>The current attempt of a study.</summary>
/// <param name="Sites">Its sites, each with the key that signs its statements.</param>
/// <param name="OpenedAt">Milliseconds since 1970 UTC.</param>
/// <param name="Reason">Why the attempt before has ended.</param>
internal sealed record AttemptState(int Number, ImmutableSortedDictionary<SiteId, string> Sites, long OpenedAt, string Reason)
{
    /// <summary>Gets the mask key of each site that has offered one.</summary>
    public ImmutableSortedDictionary<SiteId, string> Keys { get; init; } = ImmutableSortedDictionary<SiteId, string>.Empty;

    /// <summary>Gets whether rounds can start.</summary>
    public bool HasAllKeys => Keys.Count == Sites.Count;
}

/// <summary>What a site has done in a study.</summary>
/// <param name="Attempts">The attempts that it has entered since its last approval.</param>
/// <param name="Shortenings">Those of them that lacked a site of the one before.</param>
/// <param name="LastAttempt">The last attempt for which it offered a key.</param>
/// <param name="LastSites">The sites of the last attempt that it entered.</param>
/// <param name="Updates">All training updates that it has submitted.</param>
internal sealed record AttemptUse(int Attempts, int Shortenings, int LastAttempt, ImmutableArray<SiteId> LastSites, long Updates)
{
    /// <summary>Gets the use of a site that has not begun.</summary>
    public static AttemptUse None { get; } = new(0, 0, 0, [], 0);

    /// <summary>Gets the use after the site has entered an attempt.</summary>
    internal AttemptUse Enter(AttemptState attempt) => this with
    {
        Attempts = Attempts + 1,
        Shortenings = Shortenings + (LastSites.All(attempt.Sites.ContainsKey) ? 0 : 1),
        LastSites = [.. attempt.Sites.Keys],
    };
}
