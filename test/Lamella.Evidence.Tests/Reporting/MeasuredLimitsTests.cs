namespace Lamella.Evidence.Tests;

/// <summary>A study claims no more than its results show.</summary>
public sealed class MeasuredLimitsTests
{
    private const string NotMeasured = "at other hospitals was not measured";

    private static readonly BinaryTask Binary = new("y", "yes");

    [Fact]
    public void A_planned_test_at_other_hospitals_counts_only_with_a_result()
    {
        var external = ExampleStudies.Protocol(Binary, sites: 4, minimumCell: 5, seeds: 1);
        var predictions = ExampleStudies.Predictions(external);
        var withheld = LimitsOf(ExampleReports.Model(external,
            [.. predictions.Select(p => p with { Rows = p.Rows.RemoveAll(r => r.Site.Value == "valley" && r.Outcome == 1) })]));

        Assert.DoesNotContain(NotMeasured, LimitsOf(ExampleReports.Model(external, predictions)));
        Assert.Contains(NotMeasured, withheld);
        Assert.Contains("1 of 4 has no result of its own", withheld);
    }

    [Fact]
    public void Seeds_and_strategies_without_results_do_not_count()
    {
        var protocol = ExampleStudies.Protocol(Binary);

        var limits = LimitsOf(ExampleReports.Model(protocol,
            ExampleStudies.Predictions(protocol).RemoveAll(p => p.Seed != 42 || p.Strategy == "fedprox")));

        Assert.Contains("results for 1 of 3 planned runs", limits);
        Assert.Contains("run once (one seed)", limits);
        Assert.DoesNotContain("strategies were compared", limits);
    }

    [Fact]
    public void One_training_hospital_gives_no_verdict()
    {
        var model = ExampleReports.Model(ExampleStudies.Protocol(Binary, sites: 1, seeds: 5), federatedGain: -1);
        using var terminal = new StringWriter();

        ResultText.Write(terminal, model.Protocol, ExampleReports.Find(model));

        Assert.All(model.Figures.Differences, c => Assert.Null(c.Verdict));
        Assert.Equal(VerdictKind.Unknown, ExampleReports.Find(model).Together.Verdict);
        Assert.Contains("Only one hospital trained", terminal.ToString());
    }

    [Fact]
    public void Intervals_end_where_their_metric_ends()
    {
        var mean = MeanInterval.Of([0.6, 1])!.Within(MetricNames.Auc);

        Assert.Equal((0, 1), (mean.Low, mean.High));
    }

    private static string LimitsOf(ReportModel model) => string.Join('\n', ExampleReports.Find(model).Limits);
}
