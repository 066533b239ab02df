using System.CommandLine;
using System.Security.Cryptography.X509Certificates;

namespace Lamella.Site;

/// <summary>
/// <c>site doctor FOLDER</c>: checks everything that the site needs, also before joining; <c>--ticket FILE</c> writes a request to the
/// firewall's administrators.
/// </summary>
internal static class SiteDoctorVerb
{
    public static Command Create()
    {
        var folder = SiteVerb.Folder();
        var coordinator =
            new Option<string?>("--coordinator") { Description = "The coordinator, host:port; only before joining." };
        var proxy = new Option<string?>("--proxy")
        {
            Description = "The hospital's proxy, http://host:port or http://user:password@host:port; only before joining."
        };
        var ticket =
            new Option<string?>("--ticket")
            {
                Description = "Write a request to the firewall's administrators to this file, and run no checks."
            };
        var json = VerbJson.CreateOption();
        var command = new Command("doctor",
            "Check whether the site is running and connected, and whether this machine is suitable: name, proxy, TLS, clock, disk, "
                + "libraries, key, sandbox, policy. Each problem comes with a remedy.") { folder, coordinator, proxy, ticket, json };
        command.SetAction(async (parsed, cancellation) =>
        {
            var (place, output) = (parsed.GetRequiredValue(folder), parsed.InvocationConfiguration.Output);
            var (address, authority) = ReadCoordinator(place, parsed.GetValue(coordinator));
            using var owned = authority;
            if (parsed.GetValue(ticket) is { } file)
            {
                var through = ReadProxy(place, parsed.GetValue(proxy));
                DurableFile.ReplaceText(file, FirewallTicket.Of(
                    Environment.MachineName, address ?? throw NoCoordinator(),
                    through is null ? null : $"{through.Host}:{through.Port}",
                    await KnownStudies.GetAsync(place, isApproved: false, cancellation)));
                output.WriteLine(Path.GetFullPath(file));
                return 0;
            }

            var needed = (await KnownStudies.GetAsync(place, isApproved: true, cancellation))
                .Sum(s => DiskCheck.GetNeededBytes(SiteVerb.Open(place), s));
            var checks = DoctorChecks.Of(place, address, authority, FindProxy(place, parsed.GetValue(proxy)), needed,
                stop => AskAsync(place, stop), TimeProvider.System);
            if (SiteSettings.DescribeIgnoredProxy(FindProxy(place, parsed.GetValue(proxy)) is not null) is { } ignored)
                parsed.InvocationConfiguration.Error.WriteLine(ignored);
            var isJson = parsed.GetValue(json);

            // Before joining there is no service to ask. Programs still get each check.
            var shown = checks.Where(check => isJson || authority is not null || check is not ServiceCheck);
            var findings = await new SiteDoctor(TimeProvider.System, SiteDoctor.DefaultTimeout).RunAsync(shown, cancellation,
                isJson ? null : finding => Show(finding, output));
            if (isJson)
                VerbJson.Write(findings, output);
            else if (address is null)
                output.WriteLine("The connection to the coordinator was not checked. To check it, add --coordinator HOST:PORT.");
            return findings.Any(f => f.Verdict == HealthVerdict.Fail) ? 1 : 0;
        });
        return command;
    }

    /// <summary>Gets the running site's status; null before joining.</summary>
    private static async Task<SiteStatus?> AskAsync(string folder, CancellationToken cancellation)
    {
        if (!SiteIdentity.Exists(Path.Combine(folder, SiteFolder.IdentityName)))
            return null;
        using var client = SiteVerb.Ask(folder);
        return await client.GetSiteAsync(cancellation);
    }

    /// <summary>Gets the coordinator's address and authority from the site's folder, or the given address before joining.</summary>
    private static (string? Address, X509Certificate2? Authority) ReadCoordinator(string folder, string? given)
    {
        var identity = Path.Combine(folder, SiteFolder.IdentityName);
        if (!SiteIdentity.Exists(identity))
            return (given, null);
        var (address, authority) = SiteIdentity.ReadCoordinator(identity);
        if (given is null || given == address)
            return (address, authority);
        authority.Dispose();
        throw new LamellaException(ErrorCodes.UsageWrong, $"This site has already joined the coordinator at {address}.",
            "Repeat the command without --coordinator.");
    }

    /// <summary>Gets the proxy; null also when the settings are invalid, which a check of its own reports.</summary>
    private static Uri? FindProxy(string folder, string? given)
    {
        try
        {
            return ReadProxy(folder, given);
        }
        catch (LamellaException) when (given is null)
        {
            return null;
        }
    }

    private static Uri? ReadProxy(string folder, string? given)
    {
        var settings = given is null ? SiteSettings.Read(Path.Combine(folder, SiteFolder.SettingsName))
            : new SiteSettings { Proxy = given };
        return settings.ToProxy() is null ? null : new Uri(settings.Proxy!);
    }

    private static void Show(HealthFinding finding, TextWriter output)
    {
        var code = finding.Code.Length > 0 ? $"{finding.Code} " : "";
        var line = $"{Mark(finding.Verdict)}  {finding.Check,-11}  {code}{EventDescriber.Plain(finding.Found)}";
        output.WriteLine(finding.Verdict == HealthVerdict.Fail ? TerminalAlert.In(output, line) : line);
        if (finding.Remedy.Length == 0)
            return;

        // Further lines of the policy's remedy are meant for pasting, so they keep their own indentation.
        var isPolicy = finding.Check == PolicyCheck.CheckName;
        output.WriteLine(
            $"                   {(isPolicy ? EventDescriber.PlainLines(finding.Remedy) : EventDescriber.Plain(finding.Remedy))}");
    }

    private static string Mark(HealthVerdict verdict) => verdict switch
    {
        HealthVerdict.Pass => "pass",
        HealthVerdict.Warn => "WARN",
        HealthVerdict.Fail => "FAIL",
        _ => "-   ",
    };

    private static LamellaException NoCoordinator() =>
        new(ErrorCodes.UsageWrong, "The coordinator's address is missing, because this site has not joined yet.",
            "Add --coordinator HOST:PORT.");
}
