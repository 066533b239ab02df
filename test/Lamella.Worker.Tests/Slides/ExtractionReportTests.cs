namespace Lamella.Worker.Tests;

/// <summary>A site, which cannot reference the worker's types, reads all that an extraction reports.</summary>
public sealed class ExtractionReportTests
{
    [Fact]
    public void The_site_reads_every_value_under_the_same_name()
    {
        var summary = new ExtractionSummary(1, 2, 3, 4, 5, TimeSpan.FromSeconds(6), 7, ["locked"], ["A1.svs"], ["A2.geojson"], 8);
        var pace = new ExtractionPace("a GPU in float16", IsReadingSlower: true);
        var report = new ExtractionReport(summary with { Pace = pace }, "0a1b", new SlideOwners(9, "case", "file"));
        var written = JsonSerializer.Serialize(report.ToAnswer());

        Assert.Equal(JsonSerializer.Serialize(new { report.Summary, report.ContractSha256, report.Owners, Pace = pace }), written);
        Assert.Equal(written, JsonSerializer.Serialize(JsonSerializer.Deserialize<SlidesExtracted>(written)));
    }
}
