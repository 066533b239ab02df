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

    [Theory]
    [InlineData(4)]
    [InlineData(6)]
    [InlineData(7)]
    public async Task A_simulation_reports_what_the_predictions_of_small_external_hospitals_give(ulong seed)
    {
        var study = Draft(WithSlides(seed, 60, 50, 22, 24), "--external", "h2", "h3", "--head", "linear");

        var outcome = await SimulateAsync(study);

        var file = Directory.GetFiles(Path.Combine(outcome.Folder, PredictionsCsv.FolderName), "federated*").Single();
        var predictions = PredictionsCsv.Read(file);
        var patients = PredictionTable.Score([.. predictions.TestRows("site:h2"), .. predictions.TestRows("site:h3")]);
        var exact = MetricSet.For(ProtocolReader.ReadOrThrow(study.File).Task).Primary.Compute(patients)!.Value;
        Assert.Equal(exact, outcome.Findings.Headline!.Value!.Value, tolerance: 0.0005);
    }

    [Theory]
    [InlineData(0, "probability of")]
    [InlineData(3, "rank for")]
    public async Task A_private_model_gives_ranks_where_held_out_patients_refute_its_risks(double externalShift, string head)
    {
        var random = new RandomStream(1, "ranks", "table", 0);
        List<string> rows = ["patient,hospital,age,response"];
        for (var i = 0; i < 1200; i++)
        {
            var age = random.NextGaussian();
            var risk = ScoreBins.ToProbability(age - 1 + (i % 3 == 2 ? externalShift : 0));
            rows.Add($"p{i},h{i % 3},{60 + (10 * age):0},{(random.NextDouble() < risk ? "yes" : "no")}");
        }

        await File.WriteAllLinesAsync(PathOf("patients.csv"), rows);
        var study = Create();
        study.Draft(["--table", PathOf("patients.csv"), "--site", "hospital", "--outcome", "response", "--external", "h2",
            "--epsilon", "8"]);
        var outcome = await SimulateAsync(study);

        AssertPasses(study.Run("predict", Path.Combine(outcome.Folder, ResultsPassport.FolderName), "--map", PathOf("small", "h2.map.yaml"),
            "--data", Folder, "--out", PathOf("new")));

        var predicted = File.ReadLines(PathOf("new", "predictions.csv")).Select(line => line.Split(',')).ToList();
        var column = Array.IndexOf(predicted[0], $"{head} yes");
        var scores = predicted[1..].ConvertAll(row => double.Parse(row[column]));
        Assert.Equal(externalShift > 0, scores.TrueForAll(score => double.IsInteger(score) && score is >= 1 and <= 400));
    }

    [Fact]
    public void With_the_guarantee_a_score_does_not_depend_on_the_other_tested_patients()
    {
        var study = Draft(WithSlides(4, 60, 50, 40), "--external", "h2", "--head", "linear");
        var loaded = Study.Load(study.File, Folder, ["externalPrivacy={epsilon: 8}"]);
        var model = loaded.Protocol;
        var shape = UpdateLayout.ShapeOf(model);
        var random = new RandomStream(1, "cancelling", "weights", 0);
        float[] Draw(int count, float size) => [.. Enumerable.Range(0, count).Select(_ => size * (float)random.NextGaussian())];

        var tested = new SiteDataLoader(model, model.Sites[2], loaded.Sites[model.Sites[2].Id]).Load(model.Seeds[0]);
        var trained = new SiteDataLoader(model, model.Sites[0], loaded.Sites[model.Sites[0].Id]).Load(model.Seeds[0]);
        var patients = tested.WithTotals(trained.Sums).Test;
        var weights = Draw(shape.Finished.TotalCount, size: 0.1f);
        using var trainer = new LocalTrainer(shape, model.Task, model.Training);
        float[] Score(IEnumerable<Example> some) => FoldModels.Score(model, trainer, weights, [.. some], CancellationToken.None);

        Assert.Equal(patients.SelectMany(patient => Score([patient])), Score(patients));
    }
}
