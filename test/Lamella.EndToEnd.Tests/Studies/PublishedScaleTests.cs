namespace Lamella.EndToEnd.Tests;

/// <summary>A passport gives the study's predictions without giving away who took part.</summary>
public sealed class PublishedScaleTests : FolderTests
{
    private const string Regression = "strategies=[{kind: lbfgs}]", Pooled = "pool: [mean, spread, quartiles]";

    private static readonly string[] Hospitals = ["north", "south", "west"];

    [Theory]
    [InlineData("federated, " + Pooled, "early", "logistic")]
    [InlineData("federated, pool: [mean, max]", "early", "mlp")]
    [InlineData("noisy, " + Pooled, "early", "logistic")]
    [InlineData("noisy", "late", "attention")]
    [InlineData("federated", "early", "meanpool")]
    public async Task Other_weights_on_another_scale_give_the_predictions_of_the_study(string bags, string fusion, string head)
    {
        var passport = await SimulateAsync(20, 8, $"model={{head: {head}}}",
            $"inputs={{clinical: [grade, age], standardise: federated, fusion: {fusion}, bags: {{dimension: 8, standardise: {bags}}}}}");

        var model = TrainedModel.Open(passport);
        var exact = ResultsModels.ReadTotals(PathOf("results"), model.Protocol)!;
        var columns = exact.Sum.Zip(model.Totals!.Sum, CovariateLayout.Summed(model.Protocol));
        Assert.All(columns, column => Assert.Equal(column.Third == NoisySums.SizeColumn, Math.Abs(column.First - column.Second) <= 1e-4));
        var tested = PredictionsCsv.Read(Directory.GetFiles(PathOf("results", PredictionsCsv.FolderName), "federated-*").Single());
        var scores = Predict(model, "west");
        Assert.All(tested.TestRows(ScopeNames.Site(new SiteId("west"))), row => Assert.Equal(row.Scores[0], scores[row.Id], 1e-4));
        Assert.True(passport.HasOwnCard() && passport.HasOwnOnnx());
    }

    [Fact]
    public async Task A_model_that_needs_its_scale_says_so()
    {
        var passport = await SimulateAsync(20, 8, Regression, "inputs={bags: {dimension: 8, standardise: federated, pool: [mean, share]}}");
        Assert.Contains("almost exactly", passport.Passport.Privacy[^1]);
    }

    [Fact]
    public async Task The_scale_of_a_passport_recognises_few_patients_where_the_exact_one_recognises_most()
    {
        var passport = await SimulateAsync(40, 400, Regression, "inputs={bags: {dimension: 400, standardise: federated, pool: [mean]}}");
        var protocol = passport.ReadProtocol();

        Assert.InRange(Recognise(ResultsModels.ReadTotals(PathOf("results"), protocol)!), 0.55, 1);
        Assert.InRange(Recognise(passport.ReadTotals(protocol)!), 0, 0.25);
        var outsiders = TrainedModel.Open(passport).Read(MapOf("others"), "");
        Assert.Empty(outsiders.Refusals);
        Assert.DoesNotContain(outsiders.Examples, patient => TrainedModel.IsUnlike(protocol, patient) is not false);

        // The attacker knows each feature's mean and deviation in the population.
        double Recognise(ColumnSums sums) => GetShareFound(Hospitals.SelectMany(site => ReadRows(site).Select(Score)),
            [.. ReadRows("others").Select(Score)], sums);

        static Func<ColumnSums, double> Score(float[] row) => sums =>
            row.Select((x, f) => (x - (f % 5)) * ((sums.Sum[f] / sums.Count[f]) - (f % 5)) / Math.Pow(1 + (f % 3), 2)).Sum();
    }

    /// <summary>Only the passport's weights rest on the training patients; the attacker has their slides and outcomes.</summary>
    [Fact]
    public async Task At_epsilon_five_a_passport_recognises_no_more_patients_than_the_dossier_says()
    {
        var passport = await SimulateAsync(70, 400, Regression, "privacy={epsilon: 5}",
            "inputs={bags: {dimension: 400, pool: [mean]}}");
        var model = TrainedModel.Open(passport);

        Assert.DoesNotContain(StartSpec.ScalingName, passport.Passport.Files.Keys);
        Assert.Contains("This simulation gives no privacy guarantee", string.Join(' ', passport.Passport.Privacy));
        Assert.Contains("at most 44 %", Disclosure.DescribeGuarantee(TrainingWays.Of("private")));
        Assert.InRange(GetShareFound(Hospitals.SelectMany(Score), [.. Score("others")], model.Weights), 0, 0.44);

        IEnumerable<Func<float[], double>> Score(string site) => ReadRows(site).Zip(
            File.ReadLines(PathOf("data", site, "table.csv")).Skip(1),
            Func<float[], double> (row, line) => weights =>
                (line.Contains("yes", StringComparison.Ordinal) ? 1 : -1) * row.Select((x, f) => (x - (f % 5)) * weights[f]).Sum());
    }

    /// <summary>Gets the share of members who score above nine in ten outsiders.</summary>
    private static double GetShareFound<T>(IEnumerable<Func<T, double>> members, List<Func<T, double>> others, T published)
    {
        var threshold = others.Select(score => score(published)).OrderDescending().ElementAt(others.Count / 10);
        return members.Average(score => score(published) > threshold ? 1 : 0);
    }

    private IEnumerable<float[]> ReadRows(string site) => Directory.GetFiles(PathOf("data", site, "bags")).Order(StringComparer.Ordinal)
        .Select(file => BagFile.Read(file)).Select(bag => bag.Features.ToArray().Chunk(bag.Dimension).ToList())
        .Select(tiles => tiles[0].Select((_, f) => tiles.Average(tile => tile[f])).ToArray());

    private SiteMap MapOf(string site) => MapReader.ReadOrThrow(PathOf("data", site, "map.yaml")) is var map
        ? map with { Tables = [map.Tables[0] with { File = PathOf("data", site, "table.csv") }], Bags = PathOf("data", site, "bags") }
        : map;

    private Dictionary<string, float> Predict(TrainedModel model, string site)
    {
        var patients = model.Read(MapOf(site) with { Confirmed = [DataChecks.UnlikeSlides] }, "").Examples;
        using var trainer = new LocalTrainer(UpdateLayout.ShapeOf(model.Protocol), model.Protocol.Task, model.Protocol.Training);
        return patients.Select(p => p.PatientId).Zip(OutputScores.Of(model.Protocol.Task, trainer.Predict(model.Weights, patients)))
            .ToDictionary();
    }

    private async Task<PassportFolder> SimulateAsync(int patients, int features, params string[] settings)
    {
        foreach (var site in Hospitals)
            TrainingWays.WriteHospital(PathOf("data"), site, patients, features);
        TrainingWays.WriteHospital(PathOf("data"), "others", features / 4, features);
        await File.WriteAllTextAsync(PathOf("study.yaml"), TrainingWays.TextOf("steps"));
        await Simulation.Simulation.RunAsync(Study.Load(PathOf("study.yaml"), PathOf("data"),
            ["seeds=[1]", "baselines={local: false, ensemble: false, pooled: false}", "reporting={bootstrap: 20}", .. settings]),
            new SimulationOptions { Output = PathOf("results") });
        return PassportFolder.Open(ResultsPassport.Find(PathOf("results")));
    }
}
