namespace Lamella.Site;

/// <summary>Resolves the host name of the coordinator or proxy.</summary>
/// <param name="probe">Connects to the coordinator.</param>
internal sealed class NameCheck(CoordinatorProbe probe) : IDoctorCheck
{
    public string Name => "name";

    public string? Prerequisite => SettingsCheck.CheckName;

    public async Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        var found = await probe.ResolveAsync(cancellation);
        return new HealthFinding(Name, HealthVerdict.Pass, $"{probe.Target} resolves to {string.Join(", ", found)}.");
    }
}
