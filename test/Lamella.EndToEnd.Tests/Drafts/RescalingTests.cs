namespace Lamella.EndToEnd.Tests;

/// <summary>Held-out patients test the model that the passport has.</summary>
public sealed class RescalingTests : DraftTests
{
    [Theory]
    [InlineData(4, false)]
    [InlineData(9, true)]
    [InlineData(6, false)]
    [InlineData(7, true)]
    public async Task The_passport_predicts_the_rescaled_scores_of_the_external_hospital(ulong seed, bool isPooled)
    {
        var study = Draft(WithSlides(seed, 60, 50, 40), "--external", "h2", "--head", "linear");

        var outcome = await SimulateAsync(study, isPooled ? ["oneComputer=true"] : []);

        var passport = PassportFolder.Open(Path.Combine(outcome.Folder, ResultsPassport.FolderName));
        var file = Directory.GetFiles(Path.Combine(outcome.Folder, PredictionsCsv.FolderName), "federated*").Single();
        var rows = PredictionsCsv.Read(file).TestRows("site:h2").ToDictionary(row => row.Id);
        var model = TrainedModel.Open(passport);
        var mapFile = PathOf("small", "h2.map.yaml");
        var patients = model.Read(MapReader.WithFullPaths(MapReader.ReadOrThrow(mapFile), Folder), mapFile).Examples;
        var results = model.Predict(patients, CancellationToken.None).FindAll(result => rows.ContainsKey(result.Patient));

        Assert.InRange(results.Count, 20, 40);
        Assert.All(results, result => Assert.Equal(rows[result.Patient].Scores[0], result.Scores[0], 1e-3));
        Assert.NotEqual(1, passport.Passport.Rescaling!.Factor);
        Assert.Equal(passport.Passport.Rescaling.Factor, outcome.Findings.Groups[0].Rescaling!.Factor);
        Assert.Contains("before rescaling", await File.ReadAllTextAsync(outcome.ReportFile));
        Assert.True(passport.HasOwnOnnx());
    }
}
