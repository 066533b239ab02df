namespace Lamella.Consoles.Tests;

/// <summary>A hospital has twelve patients, and a review needs twice the smallest cell.</summary>
[Trait("Tier", "long")]
public sealed class TissueRefusalTests : MailedTests
{
    private const int Patients = 12;

    [Theory]
    [InlineData(5, 2, true)]
    [InlineData(5, 3, false)]
    [InlineData(7, 0, false, Explicit = true)]
    public async Task A_review_goes_to_the_pathologist_only_with_enough_uncounted_patients(int smallestCell, int counted, bool canAnswer)
    {
        await BeginAsync();
        var console = await StartAsync(SiteConsole.Kind);
        await TrainAsync(await console.EnterAsync("steward"), smallestCell);
        var register = new ReleaseRegister(Site);
        var earlier = Enumerable.Range(0, counted).Select(i => PatientPseudonym.Of(register.NameKey, $"P{i:000}"));
        register.Record("earlier", new TileCounts(0, 0, null, []), [earlier, []]);
        var pathologist = await console.EnterAsync("pathologist");

        await StudyAsync("tissue", "tiles", "--by", "test");

        await Server.ExpectAsync(
            canAnswer ? $"{Pathologist} A tissue review waits for north" : $"{Researcher} north cannot answer the tissue review");
        Assert.Equal(canAnswer, (await pathologist.ReadAsync("/")).Contains("Name 200 tiles"));
        Assert.Equal(canAnswer, (await pathologist.ReadAsync("/studies/tiles")).Contains("Review tiles, blinded"));
        Assert.Contains(canAnswer ? "a pathologist of north" : "cannot answer the tissue review", await StudyAsync("status", "tiles"));
    }

    private async Task TrainAsync(ConsoleVisitor steward, int smallestCell)
    {
        var table = PathOf("data", "cases.csv");
        var options = new PyramidOptions { MicronsPerPixel = 0.5 };
        for (var i = 0; i < Patients; i++)
            PyramidWriter.Write(PathOf("data", "slides", $"P{i:000}.tif"), 672, 448, new PlainTissue(0, 0, 448 - i, 448), options);
        await File.WriteAllLinesAsync(table, Enumerable.Range(0, Patients).Select(i => $"P{i:000},{i % 2}").Prepend("patient,response"));
        Simulation.SlideFeatures.Extract(PathOf("data", "slides"), PathOf("data", "store"), table: table);
        await File.WriteAllTextAsync(PathOf("map.yaml"), "tables: [{file: data/cases.csv, patient: patient}]");
        await Terminal.DoAsync("site", "cohort", "add", Site.FullName, "all", "--map", PathOf("map.yaml"),
            "--store", PathOf("data", "store"));

        await File.WriteAllTextAsync(PathOf("tiles.yaml"), $$$"""
            study: tiles
            title: Response from tiles
            seeds: [1]
            sites: [{id: north}]
            dictionary: [{name: response, type: code, codes: ["0", "1"], knownAt: later}]
            task: {kind: binary, outcome: response, positive: "1"}
            inputs: {bags: {dimension: 64, pool: [mean]}}
            split: {kind: cross-validation, folds: 2}
            model: {head: logistic}
            training: {rounds: 2, roundEpochs: 1, batch: 16, optimiser: {kind: sgd, learningRate: 0.1}}
            strategies: [{kind: lbfgs}]
            secureAggregation: {}
            analyses: {version: 2}
            reporting: {minimumCell: {{{smallestCell}}}, bootstrap: 20}
            """);
        await StudyAsync("propose", PathOf("tiles.yaml"), "--purpose", "a test", "--by", "test");
        await Server.ExpectAsync($"{Steward} A study waits for north");
        await ApproveWithCohortAsync(steward, "tiles", "all");
        await Server.ExpectAsync($"{Researcher} Your study has finished");
    }
}
