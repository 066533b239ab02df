namespace Lamella.Evidence.Tests;

public sealed class LikeModelsTests
{
    private const int Draws = 1000;

    private static readonly StudyProtocol Protocol =
        ExampleStudies.Protocol(new BinaryTask("y", "yes")) with { Split = new CrossValidation(5) };

    [Fact]
    public void Each_model_meets_its_like_whichever_is_primary()
    {
        var first = Study(Model("regression", 0.9), Model("network", 0.6), Model("clinical", 0.5));
        var second = Study(Model("network", 0.91), Model("regression", 0.88));

        var compared = LikeModels.Compare([first, second]);

        Assert.Equal(["regression", "network", "clinical"], compared.Select(like => like.Model));
        Assert.Contains("within chance: \u22120.020", compared[0].Describe(compared[0].Rows[1]));
        Assert.Contains("higher than study by more than chance: +0.310", compared[1].Describe(compared[1].Rows[1]));
        Assert.StartsWith("No other study", compared[2].Describe(compared[2].Rows[0]));
    }

    [Fact]
    public void Heads_with_other_names_meet_and_so_do_studies_without_like_models()
    {
        var two = Study(Model("network", 0.6) with { Name = "chowder" }, Model("network", 0.7) with { Name = "weldon" });

        var heads = Assert.Single(LikeModels.Compare([two, Study(Model("network", 0.9))]));
        var unlike = Assert.Single(LikeModels.Compare([Study(Model("regression", 0.6)), Study(Model("network", 0.9))]));

        Assert.Equal(["chowder", "weldon", "network"], heads.Rows.Select(row => row.Label));
        Assert.Contains("higher than study chowder", heads.Describe(heads.Rows[2]));
        Assert.Equal("Primary models, over all patients", unlike.Heading);
        Assert.Equal(0.3, unlike.Rows[1].Difference!.Value, 1e-9);
    }

    [Fact]
    public void The_interval_of_a_difference_joins_opposite_margins()
    {
        var range = Subtract(Study(Model("m", 0.8, new(0.68, 0.83))), Study(Model("m", 0.9, new(0.86, 0.95)))).Range!.Value;

        // The margins 0.04 and 0.03 give 0.05, and 0.05 and 0.12 give 0.13.
        Assert.Equal(0.1 - 0.05, range.Low, 1e-9);
        Assert.Equal(0.1 + 0.13, range.High, 1e-9);
        Assert.Null(Subtract(Study(Model("m", 1, new(1, 1))), Study(Model("m", 0.8))).Range);
    }

    [Fact]
    public void Another_metric_outcome_or_group_of_patients_is_named()
    {
        var first = Study(Model("m", 0.6));
        var second = Study(Model("m", 0.9));
        DifferenceMeaning Judge(StudyProtocol other) => Subtract(first, second with { Protocol = other }).Meaning;

        Assert.Equal(DifferenceMeaning.Comparable, Judge(Protocol with { Seeds = [7] }));
        Assert.Equal(DifferenceMeaning.OtherOutcome, Judge(Protocol with { Task = new BinaryTask("grade", "high") }));
        Assert.Equal(DifferenceMeaning.OtherPatients, Judge(Protocol with { Sites = Protocol.Sites.RemoveAt(0) }));
        Assert.Equal(DifferenceMeaning.OtherPatients, Subtract(first, Study(Model("m", 0.9, patients: 101))).Meaning);
        Assert.Contains("means nothing", Subtract(first, second with { Metric = MetricNames.CIndex }).Describe("it"));
    }

    /// <summary>A shift of 0.95 gives a true AUC of 0.75, and one of 2.33 gives 0.95.</summary>
    [Theory]
    [InlineData(40, 0.95, 0, 3)]
    [InlineData(90, 2.33, 0, 1)]
    [InlineData(90, 0.95, 0, 1)]
    [InlineData(90, 0.95, 0.5, 1)]
    [Trait("Tier", "long")]
    public void Equal_models_are_called_different_at_most_once_in_twenty(int patients, double shift, double shared, int models) =>
        Assert.InRange(CountAlarms(patients, shift, shift, shared, models), 0, Draws / 20);

    [Fact]
    public void A_true_auc_of_95_against_75_is_usually_found() =>
        Assert.InRange(CountAlarms(patients: 90, 0.95, 2.33, shared: 0, models: 1), 0.8 * Draws, Draws);

    /// <summary>Counts the comparisons in which any difference exceeds chance. A third of the patients are positive.</summary>
    /// <param name="shared">The correlation of a patient's scores in the two studies, given the outcome.</param>
    private static int CountAlarms(int patients, double firstShift, double secondShift, double shared, int models)
    {
        var stream = new RandomStream(1, "compare", "scores", 0);
        float[] outcomes = [.. Enumerable.Range(0, patients).Select(i => i % 3 == 0 ? 1f : 0)];
        var alarms = 0;
        for (var draw = 0; draw < Draws; draw++)
        {
            var common = Array.ConvertAll(outcomes, _ => Math.Sqrt(shared) * stream.NextGaussian());
            var compared = LikeModels.Compare([DrawStudy(firstShift, common), DrawStudy(secondShift, common)]);
            if (compared.Exists(like => like.Rows[1].Difference!.ExceedsChance))
                alarms++;
        }

        TestContext.Current.TestOutputHelper!.WriteLine($"{alarms} of {Draws}");
        return alarms;

        ComparedStudy DrawStudy(double shift, double[] common) =>
            Study([.. Enumerable.Range(0, models).Select(kind => DrawModel($"{kind}", shift, common))]);

        ComparedModel DrawModel(string kind, double shift, double[] common)
        {
            var own = Math.Sqrt(1 - shared);
            float[] scores = [.. outcomes.Select((outcome, i) => (float)((shift * outcome) + common[i] + (own * stream.NextGaussian())))];
            return Model(kind, RocAuc.Of(scores, outcomes)!.Value, AucInterval.Of(Protocol.Task, new ScoredPatients(outcomes, scores)));
        }
    }

    private static StudyDifference Subtract(ComparedStudy first, ComparedStudy second) =>
        Assert.Single(LikeModels.Compare([first, second])).Rows[1].Difference!;

    private static ComparedStudy Study(params ComparedModel[] models) => new("study", Protocol, MetricNames.Auc, [.. models]);

    private static ComparedModel Model(string kind, double value, Interval? interval = null, int patients = 100)
    {
        var range = interval ?? new Interval(value - 0.05, value + 0.05);
        var figure = new ReportedFigure(FigureKind.Overall, "") { Value = value, Low = range.Low, High = range.High, Patients = patients };
        return new ComparedModel(kind, kind, [figure]);
    }
}
