using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Lamella.Consoles.Tests.BrowserPerson;

namespace Lamella.Consoles.Tests;

/// <summary>A federation of real processes under the starting policy, whose people use Chromium.</summary>
public abstract partial class Journey : FolderTests, IAsyncLifetime
{
    private protected const string Title = $"Response from tissue {Markup}";

    private IPlaywright? playwright;

    private protected Dictionary<string, LamellaProcess> Programs { get; } = [];

    private protected Dictionary<string, BrowserPerson> People { get; } = [];

    private protected IBrowser Browser { get; private set; } = null!;

    private protected BrowserPerson Operator => People["c"];

    private protected BrowserPerson Birch => People["birch"];

    public async ValueTask InitializeAsync()
    {
        playwright = await Playwright.CreateAsync();
        Browser = await LaunchAsync(playwright);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var program in Programs.Values)
            program.Dispose();
        if (Browser is not null)
            await Browser.DisposeAsync();
        playwright?.Dispose();
        Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Gets the options that say where a console or the viewer listens; the same after a restart.</summary>
    private protected abstract Task<string[]> PlaceAsync(string program);

    /// <summary>Starts a hospital's console, and signs in a person with all roles.</summary>
    private protected abstract Task<BrowserPerson> OpenConsoleAsync(string site);

    /// <summary>Closes the browsers, and checks that no page and no program had an error.</summary>
    private protected async Task LeaveAsync()
    {
        List<string> complaints = [];
        foreach (var person in People.Values)
            complaints.AddRange(await person.LeaveAsync());
        Assert.True(complaints.Count == 0, string.Join('\n', complaints));
        Assert.All(Programs.Values, program => Assert.DoesNotContain(ErrorCodes.ProgramFault, program.Output));
    }

    private protected async Task FoundAsync()
    {
        var address = $"127.0.0.1:{Ports.FindFree()}";
        await Terminal.DoAsync("coordinator", "init", PathOf("c"), "--federation", "Trees", "--address", address, "--listen", address);
        await StartAsync("listens on", "coordinator", "run", "c");
        await OpenFirstAccountAsync("coordinator", "c", $"Operator {Markup}");
        await Operator.InspectAsync("overview-empty");
        await Operator.ClickAsync("People");
        await Operator.ClickAsync("Change");
        await Operator.Page.GetByLabel("Researcher").First.CheckAsync();
        await Operator.ClickAsync("Save");
    }

    private protected async Task AdmitAsync(string site)
    {
        await Operator.ClickAsync("Hospitals");
        await Operator.TypeAsync("Short name", site);
        await Operator.Page.GetByText("Create a join code").DblClickAsync();
        var words = await Terminal.JoinAsync(PathOf(site), await Operator.CopyAsync());
        await Operator.SeeAsync($"{site} waits for admission");
        await Operator.TypeAsync("Its six words", words);
        if (site == "elm")
            await Operator.InspectAsync("hospitals");
        await Operator.ClickAsync($"Admit {site}");
        if (!WorkerSandbox.Detect().IsActive)
            File.WriteAllText(PathOf(site, "policy.yaml"), File.ReadAllText(PathOf(site, "policy.yaml")).Replace("required", "optional"));
        await StartSiteAsync(site);
        await Operator.Page.Locator("li", new() { HasText = site }).GetByText("Connected", new() { Exact = true }).WaitForAsync();
        if (site != "alder")
            People[site] = await OpenConsoleAsync(site);
    }

    private protected async Task<BrowserPerson> OpenFirstAccountAsync(string host, string place, string name)
    {
        var person = People[place] = await OpenAsync(Browser, Link().Match((await StartWebAsync(host, "console", place)).Output).Value);
        await person.TypeAsync("Your name", name);
        await person.TypeAsync("Account", "first");
        await person.SetUpAsync();
        return person;
    }

    private protected Task<LamellaProcess> StartSiteAsync(string site) =>
        StartAsync("Connected to the coordinator", "site", "run", site, "--data", PathOf("data", site));

    private protected async Task<LamellaProcess> StartWebAsync(string host, string verb, string place, params string[] more) =>
        await StartAsync($"The {verb} is running", host, verb, place,
            [.. await PlaceAsync(verb == "viewer" ? $"{place} {verb}" : place), .. more]);

    [GeneratedRegex(@"http\S+/welcome\S+")]
    private static partial Regex Link();

    /// <summary>Starts a service with the program that hospitals and servers install.</summary>
    private async Task<LamellaProcess> StartAsync(string ready, string host, string verb, string place, params string[] more)
    {
        Programs.GetValueOrDefault($"{host} {verb} {place}")?.Dispose();
        var program = Programs[$"{host} {verb} {place}"] = LamellaProcess.StartAs([], [host, verb, PathOf(place), .. more],
            host == "site" ? "Lamella.Site.Program" : "Lamella.Coordinator.Program");
        await program.HearAsync(ready);
        if (verb == "run")
        {
            // A host can be connected before it has opened the socket of its console.
            using var client = new LocalClient(new GuestSocket(GuestSocket.Console, PathOf(place)).Socket, "");
            await Eventually.HoldsAsync(() => client.IsRunningAsync(default));
        }

        return program;
    }
}
