namespace Lamella.Site;

/// <summary>Reports one finding of the running site about its own health.</summary>
/// <param name="getStatus">Asks the site; null when it has not joined.</param>
internal sealed class ServiceCheck(string name, Func<CancellationToken, Task<SiteStatus?>> getStatus) : IDoctorCheck
{
    private const string First = "running";

    public string Name => name;

    public string? Prerequisite => name == First ? null : First;

    /// <summary>Creates the checks that only the running site can answer.</summary>
    /// <param name="getStatus">Asks the site; null when it has not joined.</param>
    public static IReadOnlyList<IDoctorCheck> CreateAll(Func<CancellationToken, Task<SiteStatus?>> getStatus) =>
        [.. new[] { First, "connected", "ledger", "records", "work", "approval", "statements" }.Concat(SiteFaults.Kinds)
            .Select(check => new ServiceCheck(check, getStatus))];

    public async Task<HealthFinding> RunAsync(CancellationToken cancellation) =>
        await getStatus(cancellation) is not { } status ? new(name, HealthVerdict.NotTried, "The site has not joined a federation.")
        : status.Health.FirstOrDefault(f => f.Check == name) ?? new(name, HealthVerdict.NotTried, "The site runs an earlier version.");
}
