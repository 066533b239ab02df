using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;

namespace Lamella.Bench;

/// <summary>A coordinator and its sites in this process, on loopback. A retraining needs them, since a simulation has no past.</summary>
internal sealed class AuditedFederation(string folder, string data, RunningCoordinator coordinator) : IAsyncDisposable
{
    private const string Person = "the benchmark";

    private readonly Dictionary<string, WebApplication> sites = [];

    public string Coordinator => Path.Combine(folder, "hub");

    public static async Task<AuditedFederation> StartAsync(string folder, string data)
    {
        var place = Path.Combine(folder, "hub");
        var address = $"127.0.0.1:{Ports.FindFree()}";
        await TypeAsync("coordinator", "init", place, "--federation", "audit", "--address", address, "--listen", address);
        return new AuditedFederation(folder, data, await RunningCoordinator.StartAsync(CoordinatorFolder.Open(place)));
    }

    public static Task<string> TypeAsync(params string[] words) => DemoTerminal.DoAsync(CancellationToken.None, words);

    /// <summary>Starts a site with the starting policy and an agreement, except that its worker needs no sandbox.</summary>
    public async Task AddSiteAsync(string name)
    {
        var id = new SiteId(name);
        var site = new SiteFolder(Path.Combine(folder, name));
        var code = Path.Combine(folder, "code");
        await File.WriteAllTextAsync(code, coordinator.Invite(id).Code);
        var joined = await TypeAsync("site", "join", site.FullName, "--code-file", code);
        await coordinator.AdmitAsync(id, Regex.Match(joined, "(?m)^  [a-z]+( [a-z]+){5}$").Value.Trim());
        await TypeAsync("site", "policy", site.FullName, "--agreement", "Made-up agreement");
        await File.WriteAllTextAsync(site.Policy, (await File.ReadAllTextAsync(site.Policy)).Replace("required", "optional"));
        sites[name] = await InProcessSiteHost.StartAsync(site, data);
    }

    /// <summary>Proposes a study, approves it at each hospital, and fetches its results.</summary>
    /// <param name="maps">The folder with the hospitals' maps.</param>
    public async Task RunAsync(string protocol, string maps, string results)
    {
        var study = ProtocolReader.ReadOrThrow(protocol).Study;
        await TypeAsync("study", "propose", protocol, "--at", Coordinator, "--purpose", "An audit.", "--by", Person);
        foreach (var site in sites.Keys)
        {
            var place = Path.Combine(folder, site);
            await Eventually.HoldsAsync(async () => (await TypeAsync("site", "status", place, "--json")).Contains($"\"{study}\""));
            await TypeAsync("site", "cohort", "add", place, "all", "--map", Path.Combine(maps, $"{site}.map.yaml"), "--data", data);
            var review = await TypeAsync("site", "review", place, study, "--cohort", "all", "--out", $"{place}-{study}");
            var dossier = review.Split().SkipWhile(word => word != "--dossier").ElementAt(1);
            string[] ownModel = review.Contains(SiteApproveVerb.OwnModelOption) ? [SiteApproveVerb.OwnModelOption] : [];
            await TypeAsync(["site", "approve", place, study, "--cohort", "all", "--by", Person, "--role", "steward", "--dossier", dossier,
                "--yes", .. ownModel]);
        }

        await Eventually.HoldsAsync(async () =>
            (await coordinator.ShowAsync()).Studies.Any(known => known.Name == study && known.IsOver && known.IsScored));
        await TypeAsync("study", "fetch", study, "--at", Coordinator, "--out", results);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var site in sites.Values)
        {
            await site.StopLocalAsync();
            await site.DisposeAsync();
        }

        await coordinator.DisposeAsync();
    }
}
