namespace Lamella.Site;

/// <summary>Tests a TCP connection to the coordinator or proxy.</summary>
/// <param name="probe">Connects to the coordinator.</param>
internal sealed class ConnectionCheck(CoordinatorProbe probe) : IDoctorCheck
{
    public string Name => "connection";

    public string? Prerequisite => "name";

    public async Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        await probe.ConnectAsync(cancellation);
        return new HealthFinding(Name, HealthVerdict.Pass, $"{probe.Target} accepts connections.");
    }
}
