namespace Lamella.Site;

/// <summary>Checks that the hospital's proxy connects to the coordinator.</summary>
/// <param name="probe">Connects to the coordinator.</param>
internal sealed class ProxyCheck(CoordinatorProbe probe, bool isThere) : IDoctorCheck
{
    public string Name => "proxy";

    public string? Prerequisite => "connection";

    public async Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        if (!isThere)
            return new HealthFinding(Name, HealthVerdict.Pass, "No proxy is used.");
        await probe.ConnectProxyAsync(cancellation);
        return new HealthFinding(Name, HealthVerdict.Pass, $"{probe.Target} connects to {probe.Address}.");
    }
}
