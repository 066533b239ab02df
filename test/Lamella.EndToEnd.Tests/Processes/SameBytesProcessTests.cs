namespace Lamella.EndToEnd.Tests;

/// <summary>A study of four processes ends in the bytes of the simulated one, whatever is killed while it runs.</summary>
public class SameBytesProcessTests
{
    /// <summary>Well within one model and beyond all that is said beside it.</summary>
    private const long PartOfAModel = 700_000;

    /// <summary>A model of 2 MB, trained long enough to be killed in the middle.</summary>
    private static readonly string[] Large = ["model.hidden=[1024,450]", "training.roundSteps=25"];

    [Fact]
    [Trait("Tier", "long")]
    public async Task Simulated_and_deployed_and_what_left_agrees_with_the_ledger()
    {
        using var hospitals = new TableConsortium();
        await using var consortium = new DeployedConsortium(hospitals.StudyFile, hospitals.Data) { Processes = ["north"] };
        await consortium.BeginAsync();
        var models = await consortium.FetchAsync();
        Assert.Equal(2, models.Count);
        Assert.Equal(await consortium.SimulateAsync(), models);
        await VerifyAsync(consortium);
        await ApplyAsync(consortium, Path.Combine(hospitals.Data, "north"));
    }

    [Fact(Explicit = true)]
    public async Task Killed_in_training_in_upload_and_in_download()
    {
        await using var relay = new ShapedRelay(new ConnectionShape()) { Target = Ports.FindFree() };
        using var hospitals = new TableConsortium();
        await using var consortium = new DeployedConsortium(hospitals.StudyFile,
            hospitals.Data)
        { Listen = $"127.0.0.1:{relay.Target}", Address = $"127.0.0.1:{relay.Port}", Set = Large };
        await consortium.BeginAsync();

        await TrainingAsync(consortium, "north");
        await consortium.KillSiteAsync("north");
        await consortium.StartSiteAsync("north");

        // Whose upload it is that stops halfway is chance, so every site is killed.
        await relay.StallAfter(PartOfAModel, up: true).WaitAsync(Eventually.Longest);
        foreach (var site in DeployedConsortium.Sites)
            await consortium.KillSiteAsync(site);
        relay.Open();
        foreach (var site in DeployedConsortium.Sites)
            await consortium.StartSiteAsync(site);

        await relay.StallAfter(PartOfAModel, up: false).WaitAsync(Eventually.Longest);
        await consortium.KillCoordinatorAsync();
        relay.Open();
        await consortium.StartCoordinatorAsync();

        var models = await consortium.FetchAsync();
        Assert.Equal(2, models.Count);
        Assert.Equal(await consortium.SimulateAsync(), models);
        await VerifyAsync(consortium);
    }

    private static async Task TrainingAsync(DeployedConsortium consortium, string site)
    {
        static bool IsTraining(JsonElement s) =>
            s.GetProperty("work") is { ValueKind: JsonValueKind.Object } work && work.GetProperty("step").GetInt32() > 0;
        await Eventually.HoldsAsync(
            async () => (await consortium.StatusAsync()).GetProperty("sites").EnumerateArray()
                .Any(s => s.GetProperty("site").GetString() == site && IsTraining(s)));
    }

    /// <summary>
    /// A hospital applies the model that came back with its passport: the result on its test patients is the one it signed.
    /// </summary>
    private static async Task ApplyAsync(DeployedConsortium consortium, string data)
    {
        var model = consortium.PathOf("last", StudyDownload.Passport);
        await DeployedConsortium.DoAsync("passport", "check", model, "--map", Path.Combine(data, "map.yaml"));
        await DeployedConsortium.DoAsync("site", "explain", consortium.PlaceOf("north"), model, "--cohort", "all", "--out",
            consortium.PathOf("applied"));

        static Dictionary<string, string[]> Rows(string file) => File.ReadLines(file).Skip(1).Select(l => l.Split(','))
            .ToDictionary(r => r[0]);
        var outcomes = Rows(Path.Combine(data, "table.csv"));
        Assert.DoesNotContain(Directory.GetFiles(model), f => outcomes.Keys.Any(File.ReadAllText(f).Contains));
        var predicted = Rows(consortium.PathOf("applied", ModelJob.Predictions));
        var signed = ResultsFile.ReadResults(consortium.PathOf("last", ResultsFile.ResultsName)).Runs
            .First(r => r.Arm == ArmNames.Federated).Metrics.Single(m => m.Scope == "site:north" && m.Name == MetricNames.Auc);
        Assert.Equal(signed.N, predicted.Count);
        Assert.Equal(signed.Value!.Value, RocAuc.Of([.. predicted.Values.Select(r => float.Parse(r[1]))],
            [.. predicted.Keys.Select(id => float.Parse(outcomes[id][4]))])!.Value, 4);

        // Anybody else gets all patients.
        await DeployedConsortium.DoAsync("predict", model, "--map", Path.Combine(data, "map.yaml"), "--out", consortium.PathOf("all"),
            LamellaCommand.Unconfined);
        Assert.Equal(outcomes.Keys.Order(), Rows(consortium.PathOf("all", ModelJob.Predictions)).Keys.Order());
    }

    private static async Task VerifyAsync(DeployedConsortium consortium)
    {
        await consortium.EndSitesAsync();
        await DeployedConsortium.DoAsync("study", "fetch", "small", "--at", consortium.Coordinator, "--out", consortium.PathOf("last"));
        var ledger = consortium.PathOf("last", "ledger.txt");
        await DeployedConsortium.DoAsync("ledger", "verify", ledger);
        foreach (var site in DeployedConsortium.Sites)
            await DeployedConsortium.DoAsync("site", "egress", "verify", consortium.PlaceOf(site), "--ledger", ledger);
    }
}
