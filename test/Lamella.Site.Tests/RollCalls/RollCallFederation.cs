using System.CommandLine;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Lamella.Site.Tests;

/// <summary>A coordinator and sites on loopback, composed as their <c>run</c> verbs do.</summary>
internal sealed class RollCallFederation : IAsyncDisposable
{
    private readonly TemporaryFolder home = new();
    private readonly Dictionary<string, WebApplication> running = [];

    public RunningCoordinator Coordinator { get; private set; } = null!;

    public SiteFolder FolderOf(string site) => new(home.File(site));

    public async Task StartAsync(params string[] sites)
    {
        var address = $"127.0.0.1:{Ports.FindFree()}";
        var settings = new CoordinatorSettings { Federation = "trial", Listen = address, PublicAddress = address };
        Coordinator = await RunningCoordinator.StartAsync(CoordinatorFolder.Create(home.File("hub"), settings, TimeProvider.System));
        foreach (var site in sites)
        {
            await JoinAsync(site);
            await StartSiteAsync(site);
        }

        await WaitForCopiesAsync();
    }

    /// <summary>Joins and admits a site, without starting it.</summary>
    /// <param name="folder">The folder of another machine that replaces the site; null for a new site.</param>
    public async Task JoinAsync(string site, string? folder = null)
    {
        var place = FolderOf(folder ?? site);
        using var log = new EgressLog(place.EgressLog, TimeProvider.System);
        var code = JoinCode.Parse(Coordinator.Invite(new SiteId(site), replace: folder is not null).Code);
        using var identity = await EgressGate.JoinAsync(code, place.Identity, log, null, CancellationToken.None);
        await Coordinator.AdmitAsync(identity.Site, identity.Words);
    }

    public async Task StartSiteAsync(string site)
    {
        var place = FolderOf(site);
        var builder = LocalServer.CreateBuilder(place.Socket);
        builder.Services.AddSingleton<IExecutor>(new InProcessExecutor()).AddSite(options => options.Folder = place.FullName);
        var app = running[site] = builder.Build();
        app.UseLocalFaults();
        app.MapSite();
        await app.StartLocalAsync(place.Socket, CancellationToken.None);
    }

    public async Task StopSiteAsync(string site)
    {
        await using var app = running[site];
        running.Remove(site);
        await app.StopLocalAsync();
    }

    /// <summary>Waits until each running site has the coordinator's entries.</summary>
    public async Task WaitForCopiesAsync()
    {
        var last = await Coordinator.AskAsync(coordinator => coordinator.State.Head.Index);
        foreach (var app in running.Values)
            await app.Services.GetRequiredService<SiteHost>().WhenAsync(agent => agent.Head.Index >= last);
    }

    /// <summary>Runs <c>site roll-call</c> and returns what it prints.</summary>
    public async Task<string> CallAsync(string site, params string[] options)
    {
        using var output = new StringWriter { NewLine = "\n" };
        var exit = await SiteVerb.Create().Parse(["roll-call", home.File(site), .. options]).InvokeAsync(
            new InvocationConfiguration { Output = output, EnableDefaultExceptionHandler = false, ProcessTerminationTimeout = null });
        Assert.Equal(0, exit);
        return output.ToString();
    }

    public async Task<string> GetWordsAsync(string site) =>
        JsonElement.Parse(await CallAsync(site, "--json")).GetProperty("words").GetString()!;

    public async ValueTask DisposeAsync()
    {
        foreach (var site in running.Keys.ToList())
            await StopSiteAsync(site);
        if (Coordinator is not null)
            await Coordinator.DisposeAsync();
        home.Dispose();
    }
}
