namespace Lamella.Cli;

/// <summary>Runs both consoles and the viewer of a demo on loopback, with an account for each role.</summary>
internal static class DemoConsoles
{
    /// <summary>Prints the sign-in links, and runs until the demo is stopped.</summary>
    /// <param name="site">The hospital that has a console.</param>
    public static async Task RunAsync(DemoFolder folder, DemoFederation federation, SiteId site, TextWriter output,
        CancellationToken cancellation)
    {
        ConsoleOptions consortium = new(federation.CoordinatorPlace, ChooseAddress()),
            hospital = new(federation.PlaceOf(site), ChooseAddress());
        string[] links = [.. CreateLinks(consortium, CoordinatorConsole.Kind), .. CreateLinks(hospital, SiteConsole.Kind)];
        await using var first = await StartAsync("coordinator", "console", consortium.Host, consortium.Address);
        await using var second = await StartAsync("site", "console", hospital.Host, hospital.Address);
        await using var viewer = await StartAsync("site", "viewer", hospital.Host, ChooseAddress());
        using var client = SiteVerb.Ask(hospital.Host);
        var standing = (await client.GetAsync<SiteStatus>("status", cancellation)).Studies.Any(study => study.Answer is null)
            ? $"one study has finished, and one waits for the approval of {site}" : $"no study waits for {site}";
        output.WriteLine($"""

            The federation is running: {standing}.
            Open a link to sign in. A browser has one role in each console at a time.

            {string.Join('\n', links)}

            The steward approves studies and answers a question about patient numbers. The researcher drafts a study from the answers.
            The pathologist refutes cases.
            Ctrl-C stops everything; the same command continues.
            """);
        await Task.Delay(Timeout.Infinite, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        Task<HostProcess> StartAsync(string host, string verb, string place, WebAddress address) => HostProcess.StartAsync(
            Path.Combine(folder.Logs, $"{host}-{verb}.log"), [host, verb, place, "--listen", $"{address.Listen}"], cancellation);
    }

    private static WebAddress ChooseAddress() => WebAddress.Parse($"127.0.0.1:{DemoFederation.FreePort()}");

    private static IEnumerable<string> CreateLinks(ConsoleOptions console, ConsoleKind kind) => kind.Everyone
        .Select(role => $"  {role,-14} {DemoAccounts.Create(console, role, $"Demo {role}", role)}").Prepend($"{kind.Title}:");
}
