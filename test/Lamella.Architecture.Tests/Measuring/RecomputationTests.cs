namespace Lamella.Architecture.Tests;

public sealed class RecomputationTests : FolderTests
{
    [Fact]
    public void The_AUC_is_the_share_of_ordered_pairs_and_a_tie_counts_half()
    {
        // .9 beats both negatives; .4 ties with one and beats the other.
        Assert.Equal(3.5 / 4, PairMetric.Compute([Row("a", 1, 0.9f), Row("b", 1, 0.4f), Row("c", 0, 0.4f), Row("d", 0, 0.1f)]));
        Assert.Null(PairMetric.Compute([Row("a", 1, 0.9f), Row("b", 1, 0.4f)]));
        Assert.Null(PairMetric.Compute([]));
    }

    [Fact]
    public void The_AUC_of_several_classes_is_the_mean_over_those_that_occur()
    {
        // Class 0 orders 2 of 2 pairs, class 1 orders 1 of 2, class 2 orders 0 of 2, and class 3 has no patient.
        Assert.Equal(0.5, PairMetric.Compute(
            [Row("a", 0, 0.6f, 0.1f, 0.3f, 0), Row("b", 1, 0.2f, 0.3f, 0.5f, 0), Row("c", 2, 0.3f, 0.6f, 0.1f, 0)]));
    }

    [Fact]
    public void The_C_index_compares_each_event_with_the_patients_who_outlast_it()
    {
        // a: above b, below c, above d. b and c have their events together, and both precede d: b ties, c is above. e is censored first.
        PredictionRow[] rows =
        [
            Row("a", 1, 2) with { Time = 2 }, Row("b", 1, 1) with { Time = 5 }, Row("c", 1, 3) with { Time = 5 },
            Row("d", 0, 1) with { Time = 5 }, Row("e", 0, 9) with { Time = 1 },
        ];
        Assert.Equal(3.5 / 5, PairMetric.Compute(rows));
    }

    [Fact]
    public void All_tested_patients_count_once_and_only_scores_of_one_model_are_compared()
    {
        // Fold 0 orders 2 of 4 pairs: west's patient is below both negatives. Fold 1, with higher scores, orders 2 of 2.
        var west = Row("a", 1, 0.1f) with { Site = new SiteId("west") };
        PredictionRow[] first = [Row("a", 1, 0.4f), Row("b", 0, 0.2f), Row("c", 0, 0.3f), west];
        PredictionRow[] second = [Row("d", 1, 0.9f), Row("e", 0, 0.7f), west with { Scores = [0.8f] }];
        PredictionsCsv.Write(Directory.CreateDirectory(PathOf(PredictionsCsv.FolderName)).FullName, new(ArmNames.Federated, "s", 1,
            [
                .. first.Select(row => row with { Group = 0 }), .. second.Select(row => row with { Group = 1 }),
                Row("f", 0, 1) with { Split = PredictionTable.Train, Group = 0 },
            ]), new BinaryTask("outcome", "1"));

        var predictions = TestPredictions.Read(Folder,
            [new RunResult { Arm = ArmNames.Federated, Strategy = "s", Seed = 1, Rounds = 1, Seconds = 0, Metrics = [] }]);

        Assert.Equal(new Figure(0.75, new(2, 6)), predictions.ComputeOverAll());
    }

    [Theory]
    [InlineData("It reached AUC 0.959 and the own model AUC 0.900.", 0.959)]
    [InlineData("It reached C-index 0.634.", 0.634)]
    [InlineData("No hospital has results.", null)]
    public void The_headline_is_the_first_figure_of_the_first_answer(string sentence, double? value)
    {
        var page = FirstPage.Parse($"""
            <!DOCTYPE html>
            <html><p class="byline">36 hospitals &#183; 1,837 patients &#183; 5 seeds</p><p class="notice">Age alone has AUC 0.990.</p>
            <div class="verdict better"><p>Yes.</p><p>{sentence}</p></div><div class="verdict"><p>No.</p><p>AUC 0.500</p></div></html>
            """);

        Assert.Equal(new FirstPage("Yes.", value, new(36, 1837)), page);
    }

    [Fact]
    public void The_ridge_balances_the_error_against_its_penalty()
    {
        // With the weights -w and w, p = 1 / (1 + exp(-2 w)), and the optimum has 1 - p = penalty * w. So p = 3/4 needs w = ln(3) / 2.
        PlainRidge.Sample[] samples = [new([10, 7], 0), new([30, 7], 1)];

        var model = new PlainRidge(samples, classes: 2, penalty: 0.5 / Math.Log(3));

        Assert.Equal(0.75, model.Predict([30, 7])[1], 1e-4);
        Assert.Equal(0.5, model.Predict([double.NaN, 8])[1], 1e-4);
    }

    private static PredictionRow Row(string id, float outcome, params float[] scores) =>
        new(id, new SiteId("north"), PredictionTable.Test, outcome, null, [.. scores]);
}
