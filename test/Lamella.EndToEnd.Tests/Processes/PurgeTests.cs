namespace Lamella.EndToEnd.Tests;

/// <summary>What a real study leaves at real sites is purged, and looked for byte by byte.</summary>
public class PurgeTests
{
    /// <summary>What may still name a purged study (docs/guides/steward/purge.md).</summary>
    private static readonly string[] Stays = ["ledger.db", "ledger.db-wal", "egress.log", "answers.log", "purges"];

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_running_and_a_stopped_site_purge_a_study_and_nothing_of_it_is_found_or_comes_back()
    {
        using var hospitals = new TableConsortium();
        await using var consortium = new DeployedConsortium(hospitals.StudyFile, hospitals.Data) { Processes = ["north", "south"] };
        await consortium.BeginAsync();
        var models = await consortium.FetchAsync();
        var study = (await consortium.StatusAsync()).GetProperty("study").GetString()!;
        Assert.All(DeployedConsortium.Sites, site => Plant(consortium.PlaceOf(site), study, site + "012"));
        var (north, south) = (RemainsOf(consortium, hospitals, "north", study, models.Values),
            RemainsOf(consortium, hospitals, "south", study, models.Values));
        Before(north, "north012");
        Before(south, "south012");

        // A running site.
        var home = consortium.PlaceOf("north");
        var proof = JsonElement.Parse(await DeployedConsortium.DoAsync("site", "purge", home, "small", "--json"));
        Assert.True(proof.GetProperty("isComplete").GetBoolean(), proof.ToString());
        After(north, study);
        Assert.True(proof.GetProperty("deleted").EnumerateArray().Sum(d => d.GetProperty("bytes").GetInt64()) > 10_000, proof.ToString());
        Assert.True(await IsPurgedAsync(home));
        await DeployedConsortium.DoAsync("site", "egress", "verify", home);

        // It is killed and comes back, and the coordinator with it: nothing is fetched or made again, and nobody approves it again.
        await consortium.KillSiteAsync("north");
        await consortium.StartSiteAsync("north");
        var (exit, _, told) = await LamellaCommand.RunAsync("site", "review", home, "small", "--cohort", "all", "--out",
            consortium.PathOf("dossier"));
        Assert.True(exit == 1 && told.Contains(ErrorCodes.RequestRefused), told);
        After(north, study);

        // The same again says the same, and what was deleted.
        Assert.Contains("received models and totals", await DeployedConsortium.DoAsync("site", "purge", home, study[..12]));

        // A site that does not run.
        await consortium.EndSitesAsync();
        var stopped = consortium.PlaceOf("south");
        var words = await DeployedConsortium.DoAsync("site", "purge", stopped, "small");
        Assert.Contains("only the files below contain them", words);
        After(south, study);
        await DeployedConsortium.DoAsync("site", "egress", "verify", stopped);
        await consortium.StartSiteAsync("south");
        await Eventually.HoldsAsync(() => IsPurgedAsync(stopped));
        After(south, study);

        // What rests on a patient cannot be told any more, and that is said.
        Assert.Contains(study[..12], await TraceAsync(home, "north012"));
    }

    private static SiteRemains RemainsOf(DeployedConsortium consortium, TableConsortium hospitals, string site, string study,
        IEnumerable<string> models) => new(
        consortium.PlaceOf(site), study, models,
            File.ReadLines(Path.Combine(hospitals.Data, site, "table.csv")).Skip(1).Select(l => l.Split(',')[0]));

    /// <summary>All of it is there to be found, or finding none later says nothing.</summary>
    private static void Before(SiteRemains remains, string planted)
    {
        var found = remains.Find();
        Assert.Empty(remains.Names.Except(found.Keys));
        Assert.True(remains.Weights.Count > 20, $"{remains.Weights.Count}");
        Assert.Empty(remains.Weights.Except(found.Keys));

        // The worker's own state may name her too.
        Assert.Contains("worker.log", found[planted]);
    }

    private static void After(SiteRemains remains, string study)
    {
        var found = remains.Find();
        Assert.Empty(remains.Weights.Intersect(found.Keys));
        Assert.Empty(remains.Patients.Intersect(found.Keys));
        Assert.Empty(found.Values.SelectMany(f => f).Select(f => f.Split(Path.DirectorySeparatorChar)[0]).Distinct().Except(Stays));
        Assert.Contains(study, found.Keys);
    }

    /// <summary>A worker that died, with a patient in the words that it wrote.</summary>
    private static void Plant(string place, string study, string patient) =>
        new WorkerIncidentLog(new SiteFolder(place).WorkerLog)
            .Add(new WorkerIncident(DateTimeOffset.UnixEpoch, new RunId(study, "fedavg", 1), "planted", null, $"cannot read {patient}"));

    private static async Task<bool> IsPurgedAsync(string home)
    {
        using var status = JsonDocument.Parse(await DeployedConsortium.DoAsync("site", "status", home, "--json"));
        return status.RootElement.GetProperty("studies")[0].GetProperty("purged").ValueKind == JsonValueKind.String;
    }

    private static Task<string> TraceAsync(string home, string patient) =>
        DeployedConsortium.DoAsync("ledger", "show", home, "--touched-by", patient);
}
