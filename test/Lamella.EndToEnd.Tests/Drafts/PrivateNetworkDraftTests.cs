namespace Lamella.EndToEnd.Tests;

/// <summary>A private draft has the attention network where enough patients can test it.</summary>
public sealed class PrivateNetworkDraftTests : DraftTests
{
    private static readonly string[] Private = ["--epsilon", "8"];

    [Theory]
    [InlineData(false, null, 150, 150)]
    [InlineData(true, 0.25, 200, 200)]
    public void A_large_study_draws_a_secret_quarter_for_it(bool hasNetwork, double? share, params int[] sizes)
    {
        var protocol = ProtocolReader.ReadOrThrow(Draft(WithSlides(4, sizes), Private).File);

        Assert.Equal(hasNetwork, protocol.Model.Head == HeadPresets.LinearAttention);
        Assert.Equal(share, ((CrossValidation)protocol.Split).TestShare);
    }

    [Fact]
    public void Another_network_is_refused_and_not_replaced()
    {
        var fault = Assert.ThrowsAny<Exception>(() => Draft(WithSlides(4, 60), [.. Private, "--head", "chowder"]));

        Assert.Contains("cannot be trained with differential privacy", fault.Message);
    }

    [Theory]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(6)]
    [InlineData(7)]
    public async Task Only_the_external_hospital_tests_it_and_its_passport_predicts_and_explains_the_same(ulong task)
    {
        var study = Draft(WithSlides(task, 60, 60, 90), [.. Private, "--external", "h2"]);

        var outcome = await SimulateAsync(study);

        Assert.Equal(FigureKind.External, outcome.Findings.Headline!.Kind);
        Assert.Null(outcome.Findings.Figures.Find(FigureKind.Overall));
        var tested = ReadPredictions(outcome);
        Assert.All(tested, row => Assert.Equal("h2", row.Site.Value));

        var passport = PassportFolder.Open(Path.Combine(outcome.Folder, ResultsPassport.FolderName));
        var model = TrainedModel.Open(passport);
        var scales = InputScales.FromTotals(model.Protocol, model.Totals);
        Assert.InRange(OnnxCheck.Compare(passport.ReadOnnx()!, model.Protocol, model.Weights, scales).Output, 0, 1e-4);

        var mapFile = PathOf("small", "h2.map.yaml");
        var patient = model.Read(MapReader.WithFullPaths(MapReader.ReadOrThrow(mapFile), Folder), mapFile).Examples[0];
        var shape = UpdateLayout.ShapeOf(model.Protocol);
        using var trainer = new LocalTrainer(shape, model.Protocol.Task, model.Protocol.Training);
        var predicted = OutputScores.Of(model.Protocol.Task, trainer.Predict(model.Weights, [patient], CancellationToken.None));
        Assert.Equal(tested.Single(row => row.Id == patient.PatientId).Scores[0], predicted[0], 1e-3);
        var added = new PatientExplainer(shape, trainer, model.Weights).ContributionsOf(patient);
        Assert.Equal(patient.Bag!.Count, added.Distinct().Count());
    }

    [Fact]
    public async Task Only_the_secret_quarter_is_tested_and_gets_curves()
    {
        var study = Draft(WithSlides(4, 200, 200), Private);

        var outcome = await SimulateAsync(study);

        var figure = outcome.Findings.Headline!;
        Assert.Equal(FigureKind.TestSet, figure.Kind);
        Assert.InRange(ReadPredictions(outcome).Count, 70, 130);
        Assert.InRange(figure.Low!.Value, 0.5, figure.Value!.Value);
        Assert.True(File.Exists(Path.Combine(outcome.Folder, "figures", "test-set-roc.svg")));
        Assert.True(File.Exists(Path.Combine(outcome.Folder, "figures", "test-set-calibration.svg")));
        Assert.DoesNotContain("does not plot", File.ReadAllText(Path.Combine(outcome.Folder, "tripod-ai.md")));

        var loaded = Study.Load(study.File, study.Data);
        var site = loaded.Protocol.Sites[0];
        var patients = new SiteDataLoader(loaded.Protocol, site, loaded.Sites[site.Id]).Load(loaded.Protocol.Seeds[0]).WithTotals(null);
        var shown = CasePage.ListTestPatients(loaded.Protocol, patients).Select(patient => patient.PatientId);
        Assert.Equal(ReadPredictions(outcome).Where(row => row.Site == site.Id).Select(row => row.Id), shown);
    }

    private static List<PredictionRow> ReadPredictions(StudyOutcome outcome)
    {
        var file = Directory.GetFiles(Path.Combine(outcome.Folder, PredictionsCsv.FolderName)).Single();
        return [.. PredictionsCsv.Read(file).Rows.Where(row => row.Split == "test")];
    }
}
