using System.Net;

namespace Lamella.Consoles.Tests;

/// <summary>A hospital whose slides are only in its archive.</summary>
public sealed class ArchiveTests : ConsoleTests
{
    private const string Tiles = """
        study: tiles
        title: Slides from the archive
        seeds: [1]
        sites: [{id: north}]
        dictionary: [{name: response, type: code, codes: ["no", "yes"], knownAt: later}]
        task: {kind: binary, outcome: response, positive: "yes"}
        inputs: {bags: {dimension: 64}}
        split: {kind: seeded, testShare: 0.3}
        model: {head: deepmil}
        training: {rounds: 1, roundSteps: 1, batch: 4, optimiser: {kind: sgd, learningRate: 0.01}}
        strategies: [{kind: fedavg}]
        reporting: {bootstrap: 20, minimumCell: 1, tileCategories: [tumour, stroma]}
        """;

    [Fact]
    public async Task The_console_chooses_or_removes_an_archive_but_supplies_no_address_and_no_command()
    {
        var named = ArchiveServer.NameCommand("/bin/false", "{id}");
        OpenPolicy.Write(Site.Policy, named);
        var (manager, text) = (await (await StartAsync(SiteConsole.Kind)).EnterAsync("administrator"), File.ReadAllText(Site.Policy));
        async Task<string> SaveAsync(string old, string part) =>
            (await manager.SendAsync("/policy", "/policy", ("policy", text.Replace(old, part)))).Page;

        Assert.Contains("pacs (archive)", await manager.ReadAsync("/jobs"));
        Assert.Contains("Choose one of: slides, archive:pacs.",
            (await manager.SendAsync("/jobs", "/jobs/extraction", ("slides", "archive:other"), ("store", "s"))).Page);
        Assert.Contains("cannot add or change an archive", await SaveAsync("/bin/false", "/bin/true"));
        Assert.Contains("cannot add or change an archive", await SaveAsync(named, ArchiveServer.NameOrthanc(Ports.FindFree())));
        await SaveAsync("smallestCell: 1", "smallestCell: 2");
        Assert.Contains("smallestCell: 2", File.ReadAllText(Site.Policy));
        await SaveAsync(named, "");
        Assert.DoesNotContain("pacs", await manager.ReadAsync("/jobs"));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task Slides_are_extracted_shown_reviewed_predicted_and_purged()
    {
        for (var number = 1; number <= 20; number++)
            ArchiveSlides.Write(PathOf("pacs"), number, levels: 1);
        await File.WriteAllLinesAsync(PathOf("data", "cases.csv"), Enumerable.Range(1, 20)
            .Select(n => $"PAT-{n:0000},ACC-{n:0000},{(n % 2 == 0 ? "yes" : "no")}").Prepend("patient,accession,response"));
        OpenPolicy.Write(Site.Policy, ArchiveServer.NameCommand("/bin/sh", "-c", $"cp {PathOf("pacs")}/$1/* . || exit 3", "sh", "{id}"));
        var console = await StartAsync(SiteConsole.Kind);
        var (steward, pathologist) = (await console.EnterAsync("steward"), await console.EnterAsync("pathologist"));
        await steward.SendAsync("/jobs", "/jobs/extraction", ("slides", "archive:pacs"), ("table", "cases.csv"), ("store", "all"));
        await Eventually.HoldsAsync(async () => !(await steward.ReadAsync("/jobs")).Contains("Cancel: "));
        Assert.Contains("20 slides ready", await steward.ReadAsync("/jobs"));
        await TrainAsync();

        await SiteAsync("result", "tiles", "--out", PathOf("result"));
        await SiteAsync("explain", PathOf("result", "passport"), "--cohort", "all", "--cases", "2", "--out", PathOf("page"));
        Assert.All(["slides", "tiles"], kind => Assert.Equal(2, Directory.GetDirectories(PathOf("page", kind)).Length));
        ArchiveSlides.WriteTable(PathOf("data", "new.csv"), 2);
        Assert.Contains("Predicted 2 patients", await SiteAsync("predict", "tiles", "--table", "new.csv", "--slides", "archive:pacs"));
        Assert.Empty(ListSlides());

        await StartViewerAsync();
        using var entered = await pathologist.Http.GetAsync("/studies/tiles/cases");
        var (http, page) = (pathologist.Http, entered.RequestMessage!.RequestUri!);
        Task<JsonElement> ShowAsync(string patient) => PollAsync(() => http.PostAsJsonAsync(new Uri(page, "case"), new { patient }));
        var pictures = (await ShowAsync("PAT-0001")).GetProperty("slides")[0].GetProperty("folder").GetString();
        await PollAsync(() => http.GetAsync(new Uri(page, "review.json")));
        foreach (var picture in new[] { $"{pictures}/0/0_0.jpg", "tiles/0001.jpg" })
            Assert.Equal([0xFF, 0xD8], (await http.GetByteArrayAsync(new Uri(page, picture)))[..2]);
        Directory.Delete(PathOf("pacs", "ACC-0002"), recursive: true);
        ArchiveSlides.Write(PathOf("pacs"), 3, levels: 2);
        Assert.Contains("The archive has no slide", (await ShowAsync("PAT-0002")).GetProperty("notice").GetString());
        Assert.Contains("differs from the one", (await ShowAsync("PAT-0003")).GetProperty("notice").GetString());

        Assert.NotEmpty(ListSlides());
        await SiteAsync("purge", "tiles");
        Assert.Empty(ListSlides());
        Assert.DoesNotContain("ACC-", await steward.ReadAsync("/jobs") + console.ReadActs() + string.Concat(Log.Messages));
    }

    private static async Task<JsonElement> PollAsync(Func<Task<HttpResponseMessage>> send)
    {
        var (status, text) = (HttpStatusCode.Accepted, "");
        await Eventually.HoldsAsync(async () =>
        {
            using var reply = await send();
            (status, text) = (reply.StatusCode, await reply.Content.ReadAsStringAsync());
            return status != HttpStatusCode.Accepted;
        });
        Assert.True(status == HttpStatusCode.OK, text);
        return JsonElement.Parse(text);
    }

    private string[] ListSlides() => Directory.GetFiles(Site.FullName, "*.dcm", SearchOption.AllDirectories);

    private Task<string> SiteAsync(string verb, params string[] words) => Terminal.DoAsync(["site", verb, Site.FullName, .. words]);

    private async Task TrainAsync()
    {
        await File.WriteAllTextAsync(PathOf("tiles.yaml"), Tiles);
        await File.WriteAllTextAsync(PathOf("data", "map.yaml"), "tables: [{file: cases.csv, patient: patient}]");
        await Terminal.DoAsync("study", "propose", PathOf("tiles.yaml"), "--at", CoordinatorFolder, "--purpose", "a test", "--by", "test");
        await Terminal.DoAsync("site", "cohort", "add", Site.FullName, "all", "--map", PathOf("data", "map.yaml"),
            "--store", PathOf("north", "stores", "all"));
        await Eventually.HoldsAsync(async () => (await SiteHost.GetStatusAsync()).Studies.Count == 2);
        var dossier = (await SiteAsync("review", "tiles", "--cohort", "all", "--out", PathOf("dossier"))).Split('\n')[0];
        await SiteAsync("approve", "tiles", "--cohort", "all", "--by", "test", "--role", "steward", "--yes", "--dossier", dossier);
        await Terminal.DoAsync("study", "watch", "tiles", "--at", CoordinatorFolder);
        await Eventually.HoldsAsync(async () => await SiteHost.GetHeadAsync() == Coordinator.State.Head);
    }
}
