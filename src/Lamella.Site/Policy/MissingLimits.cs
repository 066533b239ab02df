namespace Lamella.Site;

/// <summary>Finds the limits of the starting policy that an older policy lacks. A missing one allows any value.</summary>
internal static class MissingLimits
{
    private static readonly (string Key, Func<SitePolicy, double?> Get)[] Limits =
    [
        ("minBatch", p => p.MinBatchSize),
        ("maxWidth", p => p.MaxWidth),
        ("maxDropout", p => p.MaxDropout),
        ("maxRebuilt", p => p.MaxRebuiltPatients),
        ("maxSeeds", p => p.MaxSeeds),
    ];

    /// <summary>Lists the missing keys under <c>updates</c>, each with the starting policy's value.</summary>
    public static IReadOnlyList<(string Key, double? Value)> Of(SitePolicy policy) =>
        [.. Limits.Where(limit => limit.Get(policy) is null).Select(limit => (limit.Key, limit.Get(DefaultPolicy.Starting)))];
}
