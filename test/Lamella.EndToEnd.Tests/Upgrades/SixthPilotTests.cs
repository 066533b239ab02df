using static Lamella.EndToEnd.Tests.DeployedConsortium;

namespace Lamella.EndToEnd.Tests;

[Trait("Tier", "long")]
public sealed class SixthPilotTests() : CohortPilotTests(ReleaseFolders.Sixth)
{
    [Fact]
    public async Task It_gives_a_question_and_a_contract_and_takes_a_rival_although_its_result_chose_the_primary_model()
    {
        var protocol = PathOf("pilot", "study.yaml");
        var text = await File.ReadAllTextAsync(protocol);
        Assert.Contains("primary: result", text);

        var question = PilotQuestion.Find(text, protocol, onNote: _ => { });
        await DoAsync("encoder", "contract", protocol, "--out", PathOf("contract.json"));
        await DoAsync("pilot", PathOf("slides"), PathOf("patients.csv"), "--rival", "age", "--yes", "--out", PathOf("pilot"),
            LamellaCommand.Unconfined);

        Assert.Equal(["response"], question!.Task.OutcomeVariables);
        Assert.Equal(32, Pathology.ExtractionContract.Read(PathOf("contract.json")).TileSize);
        var results = PathOf("pilot", "results");
        Assert.NotNull(ReportFindings.ReadOwn(results, ResultsProtocol.Read(results)).AllFigures.Rival);
    }
}
