using System.CommandLine;

namespace Lamella.Site;

/// <summary><c>site health FOLDER</c>: checks the site for monitoring, with the exit codes of Nagios and Icinga.</summary>
internal static class SiteHealthVerb
{
    public static Command Create() => HealthVerb.Create("site", SiteVerb.Folder(), AskAsync);

    private static async Task<HealthReport> AskAsync(string folder, CancellationToken cancellation)
    {
        try
        {
            using var client = SiteVerb.Ask(folder);
            var status = await client.GetSiteAsync(cancellation);
            return new HealthReport(status.Site, status.Health);
        }
        catch (LamellaException fault)
        {
            var identity = Path.Combine(folder, SiteFolder.IdentityName);
            return HealthReport.Unreachable(SiteIdentity.Exists(identity) ? SiteIdentity.SiteOf(identity).Value : folder, fault);
        }
    }
}
