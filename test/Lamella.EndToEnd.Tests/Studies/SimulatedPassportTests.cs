namespace Lamella.EndToEnd.Tests;

/// <summary>A simulated study ends in a model for other patients, which no federation signed.</summary>
public sealed class SimulatedPassportTests : IDisposable
{
    private readonly TableConsortium consortium = new(patients: 40);

    private string Results => consortium.Output("results");

    [Fact]
    [Trait("Tier", "long")]
    public async Task Predict_gives_the_scores_of_the_study()
    {
        await SimulateAsync("seeds=[1]");
        var passport = PassportFolder.Open(ResultsPassport.Find(Results));

        var text = await DeployedConsortium.DoAsync("predict", Results, "--map", Path.Combine(Results, "small", "west.map.yaml"),
            "--data", Path.Combine(consortium.Data, "west"), "--out", consortium.Output("new"), LamellaCommand.Unconfined);

        var scores = File.ReadLines(Path.Combine(consortium.Output("new"), ModelJob.Predictions)).Skip(1).Select(l => l.Split(','))
            .ToDictionary(cells => cells[0], cells => double.Parse(cells[1]));
        var tested = PredictionsCsv.Read(Path.Combine(Results, PredictionsCsv.FolderName, $"federated-R-seed{passport.Passport.Seed}.csv"));
        Assert.All(tested.TestRows(ScopeNames.Site(new SiteId("west"))), row => Assert.Equal(row.Scores[0], scores[row.Id], 1e-5));
        Assert.All(passport.Passport.MainResults, result => Assert.Equal(tested.TestRows(result.Scope).Length, result.N));
        Assert.Contains(ModelPassport.SimulationNotice, text);
        Assert.Contains(ModelPassport.SimulationNotice, File.ReadAllText(Path.Combine(ResultsPassport.Find(Results), PassportFolder.Card)));
        Assert.Equal((true, false, true),
            (passport.Passport.IsSimulated, passport.ProvesIdentity, passport.HasOwnCard() && passport.HasOwnOnnx()));
    }

    [Fact]
    public async Task Check_and_evaluate_take_the_results_and_keep_the_mark()
    {
        await SimulateAsync();

        await DeployedConsortium.DoAsync("study", "evaluate", Results, "--sites", "east", "--out", consortium.Output("test.yaml"));

        Assert.Equal(ModelPassport.SimulationNotice, ProtocolReader.ReadOrThrow(consortium.Output("test.yaml")).Caution);
        Assert.Contains(ModelPassport.SimulationNotice, await DeployedConsortium.DoAsync("passport", "check", Results));
    }

    [Fact]
    public async Task A_predictor_that_gives_away_the_outcome_is_named_in_report_terminal_and_passport()
    {
        foreach (var table in Directory.GetFiles(consortium.Data, "table.csv", SearchOption.AllDirectories))
            File.WriteAllLines(table, File.ReadAllLines(table).Select((line, i) => i == 0 ? "id,a,b,unused,y,c" : $"{line},{line[^1]}"));
        using var terminal = new StringWriter();

        await Assert.ThrowsCodeAsync(ErrorCodes.DataDoubtful, () => SimulateAsync(), "'c' may give away the outcome");
        File.AppendAllText(Directory.GetFiles(consortium.Data, "map.yaml", SearchOption.AllDirectories)[0], "\nconfirmed: [c]\n");
        var outcome = await SimulateAsync();
        ResultText.Write(terminal, [outcome.Findings]);

        string[] texts =
        [
            File.ReadAllText(outcome.ReportFile), terminal.ToString().ReplaceLineEndings(" "),
            PassportFolder.Open(ResultsPassport.Find(Results)).Passport.Limits[0],
        ];
        Assert.All(texts, text => Assert.Contains("may give away the outcome: c (", text));
    }

    public void Dispose() => consortium.Dispose();

    private Task<StudyOutcome> SimulateAsync(params string[] settings) => Simulation.Simulation.RunAsync(
        Study.Load(consortium.StudyFile, consortium.Data, ["model={head: logistic}", "strategies=[{kind: lbfgs, name: R}]", .. settings]),
        new SimulationOptions { Output = Results, Parallel = 1 });
}
