namespace Lamella.Evidence.Tests;

public sealed class RecipePromiseTests
{
    [Fact]
    public void A_simulation_promises_no_guarantee()
    {
        var protocol = TrainingWays.Of("drafted-private", "reporting.bootstrap=10");
        var report = FindingsReader.Read(ExampleReports.Model(protocol, testPerSite: 10));
        var texts = protocol.Texts;

        IEnumerable<string>[] places = [texts.ListPassportTerms(report), texts.DescribePrivacy(report), texts.ListLimits(report)];

        Assert.All(places, place => Assert.Contains("This simulation gives no privacy guarantee", string.Join(' ', place)));
        Assert.All(places, place => Assert.DoesNotMatch("at most \\d+ %|(have|had) differential privacy", string.Join(' ', place)));
        Assert.Contains("without a guarantee", MethodsSection.Build(report).Value);
    }

    [Theory]
    [InlineData("drafted-private", 1)]
    [InlineData("drafted-two", 0)]
    public void A_report_on_slides_says_if_the_number_of_tiles_was_not_checked(string way, int sentences)
    {
        var report = ExampleReports.Model(TrainingWays.Of(way, "reporting.bootstrap=10"));

        Assert.Equal(sentences, ExampleReports.Find(report).Limits.Count(limit => limit.Contains("was not tried")));
    }
}
