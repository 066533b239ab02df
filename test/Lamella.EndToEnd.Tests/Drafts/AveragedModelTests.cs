namespace Lamella.EndToEnd.Tests;

/// <summary>The primary model of a draft is the mean of its network's and its regression's raw outputs.</summary>
public sealed class AveragedModelTests : DraftTests
{
    private const string Alone = "models.network.model.averageWith=~";

    private static readonly string[] Short = ["training.rounds=4", "baselines={local: false, ensemble: false, pooled: false}"];

    [Theory]
    [InlineData(4, 1)]
    [InlineData(5, 1)]
    [InlineData(6, 3, Traits = ["Tier", "long"])]
    [InlineData(7, 3, Traits = ["Tier", "long"])]
    public async Task Each_patient_is_tested_by_the_mean_of_her_fold_s_two_models(ulong task, int hospitals)
    {
        var study = Draft(WithSlides(task, [.. Enumerable.Repeat(120 / hospitals, hospitals)]));

        var averaged = await SimulateAsync(study, Short);
        var alone = await SimulateAsync(study, [.. Short, Alone]);

        Assert.True(Model(averaged, "network").IsPrimary);
        var mean = ReadOutputs(averaged, "network");
        var (network, regression) = (ReadOutputs(alone, "network"), ReadOutputs(alone, "regression"));
        Assert.Equal(120, mean.Count);
        Assert.Contains(mean.Keys, id => Math.Abs(network[id] - regression[id]) > 0.1);
        Assert.All(mean.Keys, id => AssertClose((network[id] + regression[id]) / 2, mean[id]));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task A_fixed_split_tests_the_mean_too(int hospitals)
    {
        var study = Draft(WithSlides(4, [.. Enumerable.Repeat(160 / hospitals, hospitals)]));
        string[] settings = ["training.rounds=4", "split={kind: seeded, testShare: 0.3}", "models.regression.strategy.chooseRidge=false"];

        var mean = ReadOutputs(await SimulateAsync(study, settings), "network");
        var alone = await SimulateAsync(study, [.. settings, Alone]);

        var (network, regression) = (ReadOutputs(alone, "network"), ReadOutputs(alone, "regression"));
        Assert.Contains(mean.Keys, id => Math.Abs(network[id] - regression[id]) > 0.1);
        Assert.All(mean.Keys, id => AssertClose((network[id] + regression[id]) / 2, mean[id]));
    }

    [Fact]
    public async Task Its_passport_predicts_and_explains_by_the_mean_and_so_does_its_ONNX_file()
    {
        var study = Draft(WithSlides(4, 40, 40, 40));
        var averaged = await SimulateAsync(study, Short);
        var alone = await SimulateAsync(study, [.. Short, Alone]);

        var (mean, network, regression) = (Explain(averaged, "network"), Explain(alone, "network"), Explain(alone, "regression"));

        Assert.True(mean.Length > 20);
        Assert.All(mean.Index(), value => AssertClose((network[value.Index] + regression[value.Index]) / 2, value.Item));
        var passport = PassportFolder.Open(Path.Combine(averaged.Folder, ResultsPassport.FolderName));
        var model = TrainedModel.Open(passport);
        var scales = InputScales.FromTotals(model.Protocol, model.Totals);
        Assert.Equal("regression", model.Protocol.Model.AverageWith);
        Assert.InRange(OnnxCheck.Compare(passport.ReadOnnx()!, model.Protocol, model.Weights, scales).Output, 0, 1e-5);
    }

    [Fact]
    public async Task A_hospital_s_own_model_is_a_mean_too()
    {
        var study = Draft(WithSlides(4, 80, 80));

        var outcome = await SimulateAsync(study, "training.rounds=2", "baselines={ensemble: false, pooled: false}");

        var shape = UpdateLayout.ShapeOf(ProtocolReader.ReadOrThrow(study.File).ForModel("network"));
        var seed = outcome.Results.Runs[0].Seed;
        var own = ModelFile.Read(shape, ResultsModels.FileOf(PlaceOf(outcome, "network"), ArmNames.Local(new SiteId("h0")), null, seed));
        var federated = ModelFile.Read(shape, ResultsModels.FileOf(PlaceOf(outcome, "network"), ArmNames.Federated, "network", seed));
        Assert.Contains(own[shape.Heads.TotalCount..], weight => weight != 0);
        Assert.NotEqual(federated[shape.Heads.TotalCount..], own[shape.Heads.TotalCount..]);
    }

    [Theory]
    [InlineData("models.network.model.averageWith=clinical")]
    [InlineData("models.network.model.averageWith=nothing")]
    [InlineData("models.regression.model.averageWith=regression")]
    [InlineData("models.regression.pool=[mean]")]
    [InlineData("models.regression.strategy={kind: lbfgs}")]
    [InlineData("inputs.bags.standardise=site")]
    public void Models_without_a_mean_are_refused(string setting)
    {
        var faults = ProtocolReader.ReadFile(Draft(WithSlides(4, 60)).File, [setting]).Faults;

        Assert.Equal("models.averageWith", Assert.Single(faults).Path);
    }

    [Fact]
    public async Task A_new_simulation_cannot_let_its_result_choose()
    {
        var study = Draft(WithSlides(4, 60));

        var fault = await Assert.ThrowsAsync<LamellaException>(() => SimulateAsync(study, "primary=result"));

        Assert.Contains("primary: network", fault.Remedy);
    }

    private static void AssertClose(double expected, double actual) =>
        Assert.Equal(expected, actual, 1e-4 * Math.Max(1, Math.Abs(expected)));

    private static string PlaceOf(StudyOutcome outcome, string model) => Path.Combine(outcome.Folder, StudyFiles.ByModelName, model);

    /// <summary>Reads each patient's raw output; of several classes, the first one's minus the last one's.</summary>
    private static Dictionary<string, double> ReadOutputs(StudyOutcome outcome, string model)
    {
        var file = Directory.GetFiles(Path.Combine(PlaceOf(outcome, model), PredictionsCsv.FolderName), "federated-*.csv").Single();
        var task = ResultsProtocol.Read(outcome.Folder).Task;
        return PredictionsCsv.Read(file).TestRows(ScopeNames.Pooled).ToDictionary(row => row.Id, row => task switch
        {
            BinaryTask => Math.Log(row.Scores[0] / (1.0 - row.Scores[0])),
            MulticlassTask => Math.Log(row.Scores[0] / (double)row.Scores[^1]),
            _ => row.Scores[0],
        });
    }

    /// <summary>Gets a patient's logit by a model's passport, and then what each of her tiles adds.</summary>
    private double[] Explain(StudyOutcome outcome, string name)
    {
        var passport = PassportFolder.Open(Path.Combine(PlaceOf(outcome, name), ResultsPassport.FolderName));
        var model = TrainedModel.Open(passport);
        var mapFile = PathOf("small", "h0.map.yaml");
        var patient = model.Read(MapReader.WithFullPaths(MapReader.ReadOrThrow(mapFile), Folder), mapFile).Examples[0];
        var shape = UpdateLayout.ShapeOf(model.Protocol);
        using var trainer = new LocalTrainer(shape, model.Protocol.Task, model.Protocol.Training);
        var explainer = new PatientExplainer(shape, trainer, model.Weights);

        // Each model has a rescaling of its own.
        var (factor, shifts) = passport.Passport.Rescaling!;
        return [(explainer.ScoreOf(patient) - shifts[0]) / factor, .. explainer.ContributionsOf(patient).Select(added => added / factor)];
    }
}
