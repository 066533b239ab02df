namespace Lamella.Consoles.Tests;

public sealed class StoreTests : ConsoleTests
{
    private const string Tiles = """
        study: tiles
        title: A study that waits for another hospital
        seeds: [1]
        sites: [{id: north}, {id: south}]
        dictionary: [{name: response, type: code, codes: ["no", "yes"], knownAt: later}]
        task: {kind: binary, outcome: response, positive: "yes"}
        inputs: {bags: {dimension: 64}}
        split: {kind: seeded, testShare: 0.3}
        model: {head: deepmil}
        training: {rounds: 1, roundSteps: 1, batch: 4, optimiser: {kind: sgd, learningRate: 0.01}}
        strategies: [{kind: fedavg}]
        """;

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_store_is_listed_with_its_encoder_and_report_and_is_deleted_unless_a_study_reads_it()
    {
        var console = await StartAsync(SiteConsole.Kind);
        var steward = await console.EnterAsync("steward");
        var pathologist = await console.EnterAsync("pathologist");
        await StartViewerAsync();
        await ExtractAsync(steward);
        await ApproveAsync();
        async Task<string> DeleteAsync(string store) => (await steward.SendAsync("/jobs", "/stores/deletion", ("store", store))).Page;

        var list = await pathologist.ReadAsync("/jobs");
        Assert.Matches("(?s)first.*8 slides.*Encoder: built-in.*224 px.*Used by: “A study that waits for another hospital”", list);
        Assert.DoesNotMatch("Delete|Start extraction", list);
        Assert.Contains("data:image/jpeg", await pathologist.ReadAsync("/stores/first/report"));
        var withoutTissue = await steward.ReadAsync("/stores/first/report");
        Assert.Contains("ACC-0008", withoutTissue);
        Assert.Contains("a contract that requires less tissue in a tile.", withoutTissue);
        Assert.DoesNotContain("data:image/jpeg", withoutTissue);

        // A prediction with a later export starts from the extraction's column.
        File.Copy(PathOf("data", "cases.csv"), PathOf("data", "later.csv"));
        Assert.Contains("value=\"accession\" selected", await pathologist.ReadAsync("/columns?table=later.csv"));

        Assert.Contains("has no store", await DeleteAsync(".."));
        Assert.Matches("Study “.+” still reads", await DeleteAsync("first"));
        await Terminal.DoAsync("site", "revoke", Site.FullName, "tiles", "--by", "Steward", "--reason", "a test");
        Assert.Contains("No slides were extracted here yet", await DeleteAsync("first"));
        Assert.Empty(Directory.GetFileSystemEntries(PathOf("north", "stores")));
        await Terminal.DoAsync("site", "cohort", "exclude", Site.FullName, "all", "PAT-0001", "--by", "Steward");
    }

    private async Task ExtractAsync(ConsoleVisitor steward)
    {
        var rows = new List<string> { "patient,accession,response" };
        for (var number = 1; number <= 8; number++)
        {
            ArchiveSlides.Write(PathOf("pacs"), number, levels: 1);
            rows.Add($"PAT-{number:0000},ACC-{number:0000},{(number % 2 == 0 ? "yes" : "no")}");
        }

        await File.WriteAllLinesAsync(PathOf("data", "cases.csv"), rows);
        OpenPolicy.Write(Site.Policy, ArchiveServer.NameCommand("/bin/sh", "-c", $"cp {PathOf("pacs")}/$1/* .", "sh", "{id}"));
        await steward.SendAsync("/jobs", "/jobs/extraction", ("slides", "archive:pacs"), ("table", "cases.csv"), ("store", "first"),
            ("slide", "accession"));
        await Eventually.HoldsAsync(async () => !(await steward.ReadAsync("/jobs")).Contains("Cancel: "));
    }

    private async Task ApproveAsync()
    {
        var south = new SiteId("south");
        await Coordinator.AdmitAsync(south, await Terminal.JoinAsync(PathOf("south"), Coordinator.Invite(south).Code));
        await File.WriteAllTextAsync(PathOf("tiles.yaml"), Tiles);
        await File.WriteAllTextAsync(PathOf("map.yaml"), "tables: [{file: data/cases.csv, patient: patient}]");
        await Terminal.DoAsync("study", "propose", PathOf("tiles.yaml"), "--at", CoordinatorFolder, "--purpose", "a test", "--by", "test");
        await Eventually.HoldsAsync(async () => (await SiteHost.GetStatusAsync()).Studies.Count == 2);
        var store = PathOf("north", "stores", "first");
        await Terminal.DoAsync("site", "cohort", "add", Site.FullName, "all", "--map", PathOf("map.yaml"), "--store", store);
        var review = await Terminal.DoAsync("site", "review", Site.FullName, "tiles", "--cohort", "all", "--out", PathOf("dossier"));
        await Terminal.DoAsync("site", "approve", Site.FullName, "tiles", "--cohort", "all", "--by", "Test", "--role", "steward", "--yes",
            "--dossier", review.Split('\n')[0]);
    }
}
