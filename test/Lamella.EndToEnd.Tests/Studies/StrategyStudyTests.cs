namespace Lamella.EndToEnd.Tests;

/// <summary>The strategies that need a single split, through a whole masked study with its tally.</summary>
public sealed class StrategyStudyTests : FolderTests
{
    [Theory]
    [InlineData("{kind: seeded, testShare: 0.3}")]
    [InlineData("{kind: column}")]
    public async Task Every_strategy_trains_a_model_of_its_own_that_predicts_the_outcome(string split)
    {
        foreach (var site in DeployedConsortium.Sites)
            MarkTestPatients(TrainingWays.WriteHospital(PathOf("data"), site, 90));
        var protocol = TrainingWays.Of("steps-kinds", "seeds=[1]", $"split={split}", "training.rounds=8", "reporting.bootstrap=20");

        var outcome = await Simulation.Simulation.RunAsync(Study.Create(protocol, PathOf("data")),
            new SimulationOptions { Output = PathOf("results") });

        var federated = outcome.Results.Runs.Where(run => run.Arm == ArmNames.Federated).ToList();
        Assert.Equal(protocol.Strategies.Length, federated.DistinctBy(run => run.ModelSha256).Count());
        Assert.All(federated, run => Assert.InRange(run.Metrics[0].Value!.Value, 0.6, 1));
    }

    private static void MarkTestPatients(SiteSource hospital)
    {
        var table = Path.Combine(hospital.Folder, "table.csv");
        var rows = File.ReadAllLines(table);
        var marked = rows.Skip(1).Select((row, i) => $"{row},{(i % 3 == 0 ? "test" : "train")}");
        File.WriteAllLines(table, marked.Prepend($"{rows[0]},part"));
        File.AppendAllText(hospital.MapFile, "split: {column: part, train: train, test: test}\n");
    }
}
