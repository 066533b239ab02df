using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Runs a made-up study between processes on loopback, and collects what only they have: egress logs and consoles.</summary>
internal sealed class ShapedFederation(StudyTrail trail, ShapedDraft draft, UserTerminal terminal, DemoFederation hosts)
{
    private const string Person = "the benchmark";
    private const string Cohort = "all";

    /// <summary>Gets the folder for the dossiers.</summary>
    private string Audits { get; init; } = trail.Audits;

    public static async Task RunAsync(StudyTrail trail, ShapedDraft draft, UserTerminal terminal, CancellationToken cancellation)
    {
        var folder = Prepare(trail, await File.ReadAllTextAsync(draft.Protocol, cancellation));
        var sites = folder.ReadProtocol().Sites.Select(site => site.Id).ToList();
        await using (var hosts = await StartAsync(folder, cancellation))
        {
            var federation = new ShapedFederation(trail, draft, terminal, hosts);
            if (!await federation.RunStudyAsync(draft.Edited, sites, trail.Results, cancellation))
                return;

            await federation.SavePageAsync("coordinator", hosts.CoordinatorPlace, "researcher", cancellation);
            await federation.SavePageAsync("site", hosts.PlaceOf(sites[0]), "steward", cancellation);
            await federation.SaveRostersAsync(sites);
        }

        foreach (var site in sites)
            File.Copy(Path.Combine(folder.Hosts, site.Value, "egress.log"), Path.Combine(trail.Audits, site.Value, "egress.log"));

        // The noise of differential privacy cannot be drawn again, so such a study has no predictions to compare with.
        if (!trail.Shape.Has(Trait.Privacy))
            await terminal.TypeAsync(["simulate", .. draft.Edited, .. draft.Hospitals, "--draws-of", folder.Hosts, "--out", trail.Replay]);
    }

    /// <summary>Runs the study with a further training hospital, which rejects it.</summary>
    public static async Task RunWithRejectionAsync(StudyTrail trail, ShapedDraft draft, UserTerminal terminal,
        CancellationToken cancellation)
    {
        var text = await File.ReadAllTextAsync(draft.Protocol, cancellation);
        var training = ProtocolReader.ParseOrThrow(text, draft.Protocol).MainSites.Length;
        if (training < SecureAggregationSpec.UsualMinSites)
            return;

        // Without a quorum, the study would wait for the hospital that rejects it.
        text = Regex.Replace(text, "(?m)^quorum:.*", "") + $"\nquorum: {{sites: {SecureAggregationSpec.UsualMinSites}}}\n";
        text = Regex.Replace(text, "(?m)^sites:.*", $"$0\n  - {{id: {ShapedSequel.Refuser}, role: train}}");
        var protocol = Path.Combine(trail.Folder, "invited.yaml");
        await File.WriteAllTextAsync(protocol, text, cancellation);
        var folder = Prepare(trail, text);
        var sites = folder.ReadProtocol().Sites.Select(site => site.Id).ToList();
        await using var hosts = await StartAsync(folder, cancellation);
        var federation = new ShapedFederation(trail, draft, terminal, hosts) { Audits = trail.Rejected + "-audits" };
        await federation.RunStudyAsync([protocol, .. draft.Edited[1..]], sites, trail.Rejected, cancellation);
    }

    private static DemoFolder Prepare(StudyTrail trail, string protocol)
    {
        var folder = DemoFolder.Open(Path.Combine(trail.Folder, "federation"), protocol);
        foreach (var site in folder.ReadProtocol().Sites)
            Directory.CreateDirectory(Path.Combine(folder.Data, site.Id.Value));
        return folder;
    }

    private static Task<DemoFederation> StartAsync(DemoFolder folder, CancellationToken cancellation) =>
        DemoFederation.StartAsync(folder, folder.ReadProtocol(), new DemoTerminal(TextWriter.Null), cancellation);

    private async Task<bool> RunStudyAsync(string[] protocol, List<SiteId> sites, string results, CancellationToken cancellation)
    {
        // The check has told the researcher which figures the hospitals must leave out.
        var without = Regex.Matches(draft.Check, @"--without [\w-]+").SelectMany(match => match.Value.Split(' ')).ToList();
        string[] coordinator = ["--at", hosts.CoordinatorPlace];
        if (!await terminal.TypeAsync(["study", "propose", .. protocol, .. coordinator, "--purpose", "A check.", "--by", Person]))
            return false;
        foreach (var site in sites)
        {
            if (!await ApproveAsync(site, without, cancellation))
                return false;
        }

        return await terminal.TypeAsync(["study", "watch", ShapedDraft.Name, .. coordinator])
            && await terminal.TypeAsync(["study", "fetch", ShapedDraft.Name, .. coordinator, "--out", results]);
    }

    /// <summary>Saves each site's roster. A growing table has grown by then, and is restored for the replay.</summary>
    private async Task SaveRostersAsync(List<SiteId> sites)
    {
        var original = trail.Shape.Has(Trait.GrowingTable) ? new ShapedSlides(trail.Shape, trail.Folder).Grow() : null;
        Directory.CreateDirectory(trail.Rosters);
        foreach (var site in sites)
        {
            if (await terminal.TypeAsync("site", "roster", hosts.PlaceOf(site), ShapedDraft.Name))
                File.Copy(terminal.LastOutput.Split("Roster: ")[1].Split('\n')[0], Path.Combine(trail.Rosters, $"{site}.csv"));
        }

        if (original is not null)
            await File.WriteAllLinesAsync(Path.Combine(trail.Folder, ShapedPatients.Table), original);
    }

    private async Task<bool> ApproveAsync(SiteId site, List<string> without, CancellationToken cancellation)
    {
        var place = hosts.PlaceOf(site);
        DurableFile.ReplaceText(Path.Combine(place, "policy.yaml"), ShapedPolicy.GetText(trail.Shape));
        while (!(await DemoTerminal.DoAsync(cancellation, "site", "status", place, "--json")).Contains($"\"{ShapedDraft.Name}\""))
            await Task.Delay(TimeSpan.FromMilliseconds(100), cancellation);
        if (site.Value == ShapedSequel.Refuser)
            return await terminal.TypeAsync("site", "reject", place, ShapedDraft.Name, "--by", Person, "--reason", "No time.");

        string[] study = [place, ShapedDraft.Name, "--cohort", Cohort];
        if (!await terminal.TypeAsync("site", "cohort", "add", place, Cohort, "--map", draft.GetMap(site.Value), "--data", trail.Folder))
            return false;
        if (!await terminal.TypeAsync(["site", "review", .. study, "--out", Path.Combine(Audits, site.Value)]))
            return false;
        string[] signature = ["--by", Person, "--role", "data steward", "--yes", "--dossier", terminal.LastOutput.Split('\n')[0]];
        return await terminal.TypeAsync(["site", "approve", .. study, .. signature, .. without]);
    }

    private async Task SavePageAsync(string host, string place, string role, CancellationToken cancellation)
    {
        const int MaxReloads = 60;
        var address = $"127.0.0.1:{DemoFederation.FreePort()}";
        var link = Web.DemoAccounts.Create(new Web.ConsoleOptions(place, Web.WebAddress.Parse(address)), role, Person, role);
        var file = Path.Combine(Directory.CreateDirectory(trail.ConsolePages).FullName, host);
        await using var console = await HostProcess.StartAsync(file + ".log", [host, "console", place, "--listen", address], cancellation);
        using var visitor = await ConsoleVisitor.EnterAsync(link);

        // A console prepares the answers in the background.
        var page = "";
        for (var i = 0; i < MaxReloads && !page.Contains("class=\"headline\""); i++)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(500), cancellation);
            page = await visitor.ReadAsync($"/studies/{ShapedDraft.Name}");
        }

        await File.WriteAllTextAsync(file + ".html", page, cancellation);
    }
}
