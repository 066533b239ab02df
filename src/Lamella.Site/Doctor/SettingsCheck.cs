namespace Lamella.Site;

/// <summary>Checks that the site's settings are valid.</summary>
/// <param name="path">The file, which need not exist.</param>
internal sealed class SettingsCheck(string path) : IDoctorCheck
{
    public const string CheckName = "settings";

    public string Name => CheckName;

    public string? Prerequisite => null;

    public Task<HealthFinding> RunAsync(CancellationToken cancellation) => Task.FromResult(Judge(path, HealthVerdict.Fail));

    /// <param name="wrong">The verdict of invalid settings: a running site works until its next start.</param>
    internal static HealthFinding Judge(string path, HealthVerdict wrong)
    {
        try
        {
            _ = SiteSettings.Read(path);
            return new HealthFinding(CheckName, HealthVerdict.Pass, "The settings (site.json) are valid.");
        }
        catch (LamellaException fault)
        {
            return HealthFinding.Of(CheckName, fault) with { Verdict = wrong };
        }
    }
}
