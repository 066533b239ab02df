namespace Lamella.EndToEnd.Tests;

/// <summary>A finished model as a study of its own.</summary>
public class EvaluationTests
{
    private const string Name = "again";

    /// <summary>
    /// North trained the model, and tests it on the patients that the training study had tested; west tests it on all of its patients.
    /// </summary>
    [Fact]
    [Trait("Tier", "long")]
    public async Task Hospitals_test_a_model_on_patients_it_was_not_trained_on_as_a_simulation_and_predict_do()
    {
        using var hospitals = new TableConsortium(patients: 150);
        await using var consortium = new DeployedConsortium(hospitals.StudyFile, hospitals.Data)
        {
            Processes = [],
            Set = ["sites.west.role=external", "reporting.minimumCell=1"],
        };
        await consortium.BeginAsync();
        await consortium.FetchAsync();
        var (passport, file) = (consortium.PathOf("fetched", StudyDownload.Passport), hospitals.Output(Name + ".yaml"));
        await DeployedConsortium.DoAsync("study", "evaluate", passport, "--sites", "north", "west", "--out", file);
        await DeployedConsortium.DoAsync("study", "propose", file, "--at", consortium.Coordinator, "--purpose", "a test", "--by", "test");
        foreach (var site in new[] { "north", "west" })
            await consortium.ApproveAsync(site, Name);
        await DeployedConsortium.DoAsync("study", "watch", Name, "--at", consortium.Coordinator);
        await DeployedConsortium.DoAsync("study", "fetch", Name, "--at", consortium.Coordinator, "--out", consortium.PathOf("tested"));

        var tested = Aucs(consortium.PathOf("tested"));
        Assert.Equal(["site:north", "site:west"], tested.Keys);
        Assert.All(tested, site => Assert.Equal(Aucs(consortium.PathOf("fetched"))[site.Key].Patients, site.Value.Patients));

        // Under the agreement, a hospital that only tests signs the figure that its predictions give.
        await DeployedConsortium.DoAsync("simulate", file, "--data", hospitals.Data, "--out", consortium.PathOf("simulated"));
        var simulated = Aucs(consortium.PathOf("simulated"))["site:west"];
        Assert.Equal(simulated, tested["site:west"]);
        var west = Path.Combine(hospitals.Data, "west");
        await DeployedConsortium.DoAsync("predict", passport, "--map", Path.Combine(west, "map.yaml"), "--out", consortium.PathOf("all"),
            LamellaCommand.Unconfined);
        var outcomes = Rows(Path.Combine(west, "table.csv"));
        var predicted = Rows(consortium.PathOf("all", ModelJob.Predictions));
        Assert.Equal(simulated.Auc, Math.Round(RocAuc.Of([.. predicted.Values.Select(r => float.Parse(r[1]))],
            [.. predicted.Keys.Select(id => float.Parse(outcomes[id][4]))])!.Value, 4));
    }

    [Fact]
    public async Task Training_continues_from_given_weights()
    {
        using var hospitals = new TableConsortium(rounds: 20);
        var (first, file, next) = (hospitals.Output("first"), hospitals.Output(Name + ".yaml"), hospitals.Output("next"));
        await DeployedConsortium.DoAsync(hospitals.Simulate(first));
        var model = Directory.GetFiles(Path.Combine(first, "models"), "federated-FedAvg-*").Single();
        await DeployedConsortium.DoAsync("study", "evaluate", model, "--protocol", hospitals.StudyFile, "--sites", "north", "south", "west",
            "--out", file);
        await DeployedConsortium.DoAsync("simulate", file, "--data", hospitals.Data, "--out", next, "--set", "training.rounds=1",
            "sites.north.role=train", "sites.south.role=train", "sites.west.role=train");

        // Where the first study ended, and far from where it began.
        var (before, after) = (Losses(first), Assert.Single(Losses(next)));
        Assert.InRange(after, 0, (before[0] + before[^1]) / 2);
    }

    private static SortedDictionary<string, (int Patients, double Auc, double Low, double High)> Aucs(string output) =>
        new(ResultsFile.ReadResults(Path.Combine(output, ResultsFile.ResultsName)).Runs.First(r => r.Arm == ArmNames.Federated).Metrics
            .Where(m => m.Name == MetricNames.Auc && m.Scope is "site:north" or "site:west").ToDictionary(m => m.Scope,
                m => (m.N, Math.Round(m.Value!.Value, 4), Math.Round(m.Low!.Value, 4), Math.Round(m.High!.Value, 4))));

    private static double[] Losses(string output) => [.. File.ReadLines(Path.Combine(output, "curves.csv")).Select(l => l.Split(','))
        .Where(r => r[1] == "FedAvg").Select(r => double.Parse(r[4]))];

    private static Dictionary<string, string[]> Rows(string file) => File.ReadLines(file).Skip(1).Select(l => l.Split(','))
        .ToDictionary(r => r[0]);
}
