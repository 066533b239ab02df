using static Lamella.EndToEnd.Tests.DeployedConsortium;

namespace Lamella.EndToEnd.Tests;

/// <summary>A pilot of 0.7.0 with two hospitals opens with its rival, its model to give away, and what that has spent.</summary>
[Trait("Tier", "long")]
public sealed class PooledPilotTests : IDisposable
{
    private readonly ReleaseFolders folders = new(ReleaseFolders.Latest);

    [Fact]
    public async Task Repeating_it_changes_no_result_and_its_budget_stays_spent()
    {
        string[] kept = ["results", "give-away", Path.Combine("store", "bags")];
        var before = kept.Select(HashFiles).ToList();
        var figures = ReadFigures();
        var booked = await File.ReadAllTextAsync(PathOf("pilot", "give-away.json"));

        var output = await DoAsync("pilot", PathOf("slides"), PathOf("patients.csv"), "--yes", "--out", PathOf("pilot"),
            LamellaCommand.Unconfined);
        var given = await DoAsync("passport", "give", PathOf("pilot"));
        var (_, _, refusal) = await LamellaCommand.RunAsync("passport", "give", PathOf("pilot"), "--epsilon", "7");

        Assert.Contains("Slides encoded: 0;", output);
        var changed = kept.Zip(before).SelectMany(pair => pair.Second.Except(HashFiles(pair.First)));

        // Today's sentences name the adjustment and the encoder, and a rival has only the study's patients.
        Assert.All(changed, file => Assert.Matches(@"(findings\.json|report\.html|rival\.json|additions\.txt)\z", file.Key));
        Assert.Contains(before[0]["report.html"], HashFiles(Path.Combine("results", "earlier")).Values);
        Assert.Equal(figures, ReadFigures());
        var study = new PilotStudy(PilotProject.Open(PathOf("pilot")));
        Assert.Equal(2, study.Hospitals.Count);
        Assert.Contains(study.ReadFindings().Rival!.Headline, output.ReplaceLineEndings(" "));
        Assert.Contains("epsilon 4.9", given);
        Assert.Contains(ErrorCodes.BudgetSpent, refusal);
        Assert.Equal(booked, await File.ReadAllTextAsync(PathOf("pilot", "give-away.json")));
    }

    [Fact]
    public async Task Its_model_to_give_away_predicts_the_same_risks()
    {
        await DoAsync("predict", PathOf("pilot", "give-away"), "--slides", PathOf("slides"), "--table", PathOf("patients.csv"),
            "--out", PathOf("now"), LamellaCommand.Unconfined);

        ReleaseFolders.AssertSamePredictions(PathOf("predicted.csv"), PathOf("now", ModelJob.Predictions), column: 1);
    }

    public void Dispose() => folders.Dispose();

    private string PathOf(params string[] parts) => folders.PathOf(["pooled", .. parts]);

    private string ReadFigures()
    {
        var findings = System.Text.Json.Nodes.JsonNode.Parse(File.ReadAllText(PathOf("pilot", "results", "members-findings.json")))!;
        return $"{findings["figures"]}{findings["rival"]}";
    }

    private SortedDictionary<string, string> HashFiles(string part) => folders.HashFiles("pooled", "pilot", part);
}
