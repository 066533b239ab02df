namespace Lamella.Evidence.Tests;

public sealed class RecipePromiseTests
{
    [Fact]
    public void A_simulation_promises_no_guarantee()
    {
        var protocol = TrainingWays.Of("drafted-private", "reporting.bootstrap=10");
        var report = ExampleReports.Model(protocol, testPerSite: 10);
        var texts = protocol.Texts;

        IEnumerable<string>[] places = [texts.ListPassportTerms(report), texts.DescribePrivacy(report), texts.ListLimits(report)];

        Assert.All(places, place => Assert.Contains("This simulation gives no privacy guarantee", string.Join(' ', place)));
        Assert.All(places, place => Assert.DoesNotMatch("at most \\d+ %|(have|had) differential privacy", string.Join(' ', place)));
        Assert.Contains("without a guarantee", texts.DescribeExchange(report));
    }

    [Theory]
    [InlineData("drafted-private", 1)]
    [InlineData("drafted-two", 0)]
    public void A_report_on_slides_says_if_the_number_of_tiles_was_not_checked(string way, int sentences)
    {
        var report = ExampleReports.Model(TrainingWays.Of(way, "reporting.bootstrap=10"));
        var measured = new ReportedFigure(FigureKind.TileCount, "") { Value = 0.5 };

        Assert.Equal(sentences, new ReportView(report).Findings.Limits.Count(limit => limit.Contains("was not tried")));
        Assert.Empty(StudyLimits.ListUntried(report, [measured]));
    }
}
