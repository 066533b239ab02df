using System.Formats.Tar;
using System.IO.Compression;
using System.Xml.Linq;

namespace Lamella.EndToEnd.Tests;

/// <summary>
/// The report of each kind of drafted study changes only on purpose. The tests write the reports from the predictions, totals and ledger
/// that <c>record.sh</c> has stored, so they train nothing.
/// </summary>
public sealed class RecordedReportTests : FolderTests
{
    private const string Records = "test/Lamella.EndToEnd.Tests/Reports";

    /// <summary>The folder with the stored drafts, named after the release that wrote them.</summary>
    private const string Latest = "a071fa70";

    private static readonly string[] TableStudies =
        ["external", "two-plus-two", "fixed-split", "private", "survival", "classes", "number", "validation"];

    private readonly List<(string Study, string Line)> lines = [];

    [Fact]
    public async Task Simulated_reports_say_what_is_recorded()
    {
        Unpack();
        foreach (var study in TableStudies)
        {
            var results = PathOf(study, "simulated");
            await DeployedConsortium.DoAsync("simulate", PathOf(study, $"{study}.yaml"), "--data", PathOf(study), "--out", results);
            Read(study, results);
        }

        CompareWithRecord($"{Latest}/simulated.txt");
    }

    [Fact]
    public async Task Deployed_reports_say_what_is_recorded()
    {
        Unpack();
        foreach (var study in TableStudies.Prepend("slides"))
        {
            var results = PathOf(study, "fetched");
            await DeployedConsortium.DoAsync("ledger", "report", PathOf("ledger.txt"), "--study", study, "--out", results);
            Read(study, results);
        }

        CompareWithRecord($"{Latest}/deployed.txt");
    }

    [Fact]
    public async Task Damaged_findings_are_written_again()
    {
        Unpack();
        var results = PathOf("number", "simulated");
        string[] simulate = ["simulate", PathOf("number", "number.yaml"), "--data", PathOf("number"), "--out", results];
        await DeployedConsortium.DoAsync(simulate);
        var file = Path.Combine(results, "findings.json");
        var whole = await File.ReadAllTextAsync(file);
        await File.WriteAllTextAsync(file, whole[..100]);

        await DeployedConsortium.DoAsync(simulate);

        Assert.Equal(whole, await File.ReadAllTextAsync(file));
    }

    /// <summary>Lists the paragraphs, rows and descriptions of plots, without those that name the machine or the release.</summary>
    private static IEnumerable<string> ListTexts(XElement page)
    {
        var sections = page.Descendants("section").Where(section => section.Attribute("id")!.Value != "provenance");
        foreach (var element in sections.Descendants().Where(element => !element.Value.StartsWith("Software:", StringComparison.Ordinal)))
        {
            if (element.Name.LocalName is "h2" or "h3" or "p" or "li" or "dd" or "figcaption" or "desc")
                yield return element.Value.Trim();
            if (element.Name.LocalName == "svg" && element.Attribute("aria-label") is { } label)
                yield return label.Value;
            if (element.Name.LocalName == "tr")
                yield return string.Join(" | ", element.DescendantNodes().OfType<XText>().Select(text => text.Value));
        }
    }

    private static void AssertFindingsMatch(string results, List<string> report)
    {
        var findings = JsonElement.Parse(File.ReadAllText(Path.Combine(results, "findings.json")));
        Assert.Contains(findings.GetProperty("together").GetProperty("headline").GetString()!, report);
        Assert.All(findings.GetProperty("limits").EnumerateArray(), limit => Assert.Contains(limit.GetString()!, report));
        foreach (var figure in findings.GetProperty("figures").EnumerateArray())
        {
            var value = figure.GetProperty("value");
            Assert.Equal(value.ValueKind == JsonValueKind.Null, figure.GetProperty("absence").ValueKind == JsonValueKind.String);
            if (value.ValueKind == JsonValueKind.Null)
                continue;

            var digits = figure.GetProperty("kind").GetString() == "slide-ratio" ? "0.00" : "0.000";
            Assert.Contains(Math.Abs(value.GetDouble()).ToString(digits), string.Join('\n', report));
        }
    }

    private void Unpack()
    {
        using var packed = File.OpenRead(Path.Combine(SharedData.RepositoryRoot, Records, Latest, "studies.tar.gz"));
        using var plain = new GZipStream(packed, CompressionMode.Decompress);
        TarFile.ExtractToDirectory(plain, PathOf(), overwriteFiles: false);
    }

    private void Read(string study, string results)
    {
        var html = string.Join('\n', File.ReadLines(Path.Combine(results, "report.html")).Skip(1));
        var page = XElement.Parse(html, LoadOptions.PreserveWhitespace);
        FirstPageRules.AssertKept(page);
        var texts = ListTexts(page).Distinct().ToList();
        AssertFindingsMatch(results, texts);
        StoredRecord.AssertSuffices(results);
        lines.AddRange(texts.Select(text => (study, text)));
    }

    /// <summary>The record has each distinct line once, followed by its studies.</summary>
    private void CompareWithRecord(string file)
    {
        var distinct = lines.GroupBy(line => line.Line, line => line.Study);
        RecordedLines.Compare($"{Records}/{file}", distinct.Select(studies => $"{studies.Key}  <- {string.Join(' ', studies)}"));
    }
}
