using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Lamella.Evidence.Tests;

/// <summary>Tests the files that a paper is written from.</summary>
public sealed partial class StudyFilesTests : FolderTests
{
    private static readonly StudyProtocol Survival = ExampleStudies.Protocol(new SurvivalTask("days", "death"), seeds: 2);

    [Fact]
    public void Figures_need_no_style_sheet_and_their_pdf_has_every_object_where_its_table_says()
    {
        StudyFiles.Write(Folder, [ExampleReports.Model(Survival, testPerSite: 120)]);

        string[] names = ["flow", "forest", "learning-loss", "learning-validation", "models-by-hospital", "models", "survival"];
        Assert.Equal(names.SelectMany(n => new[] { n + ".pdf", n + ".svg" }),
            Directory.GetFiles(PathOf("figures")).Select(Path.GetFileName).Order(StringComparer.Ordinal));
        foreach (var name in names)
        {
            var drawing = XDocument.Load(PathOf("figures", name + ".svg")).Root!;
            Assert.DoesNotContain(drawing.Descendants().Attributes(),
                a => a.Name == "class" || a.Value.Contains("var(", StringComparison.Ordinal));
            Assert.Equal("#fff", drawing.Elements().First(e => e.Name.LocalName == "rect").Attribute("fill")!.Value);

            var pdf = File.ReadAllText(PathOf("figures", name + ".pdf"), Encoding.Latin1);
            var table = int.Parse(StartOfTable().Match(pdf).Groups[1].Value);
            Assert.StartsWith("xref\n", pdf[table..]);
            Assert.All(Place().Matches(pdf[table..]).Index(),
                place => Assert.StartsWith($"{place.Index + 1} 0 obj\n", pdf[int.Parse(place.Item.Groups[1].Value)..]));
            Assert.Equal(pdf.IndexOf("endstream", StringComparison.Ordinal) - pdf.IndexOf("stream\n", StringComparison.Ordinal) - 7,
                int.Parse(Length().Match(pdf).Groups[1].Value));
        }
    }

    [Fact]
    public void The_same_study_gives_the_same_bytes()
    {
        var model = ExampleReports.Model(Survival, testPerSite: 20);
        StudyFiles.Write(PathOf("a"), [model]);
        StudyFiles.Write(PathOf("b"), [model]);
        foreach (var file in Directory.GetFiles(PathOf("a"), "*", SearchOption.AllDirectories))
            Assert.Equal(File.ReadAllBytes(file), File.ReadAllBytes(PathOf("b", Path.GetRelativePath(PathOf("a"), file))));
    }

    [Fact]
    public void Tables_have_every_metric_of_every_arm_and_hide_what_the_report_withholds()
    {
        var protocol = ExampleStudies.Protocol(new BinaryTask("y", "yes"), minimumCell: 500, seeds: 2);
        StudyFiles.Write(Folder, [ExampleReports.Model(protocol, testPerSite: 20)]);

        var summary = File.ReadAllLines(PathOf("summary.csv"));
        // Each of three own models has its hospital. Ensemble, pooled and two strategies have all patients, the mean over hospitals, and
        // each hospital. The first strategy's figure over all patients would come from the totals, which have too few.
        var rows = 3 + (4 * 5) - 1;
        const int OwnModelsElsewhere = 3 * 2;
        Assert.Equal(1 + (rows * MetricSet.For(protocol.Task).Metrics.Length) + OwnModelsElsewhere, summary.Length);
        Assert.All(summary.Skip(1), line => Assert.Contains(",,,,,0,", line));
        Assert.False(File.Exists(PathOf("patients.csv")));
    }

    [Fact]
    public void A_clinical_regression_has_its_coefficients_with_the_scale_of_its_numbers()
    {
        var example = ExampleStudies.Protocol(new BinaryTask("y", "yes"), seeds: 2);
        var protocol = example with { Inputs = new InputSpec { Clinical = ["age", "grade"] }, Model = HeadPresets.Create("logistic") };
        var manifest = ModelShape.Create(protocol.Model, protocol.Inputs, protocol.Task, covariates: 3).Manifest;
        Directory.CreateDirectory(PathOf("models"));
        using (var file = File.Create(PathOf("models", "federated-fedavg-seed42.safetensors")))
            Safetensors.Write(file, manifest, new float[] { 0.5f, -1, 1, 2 });

        StudyFiles.Write(Folder, [ExampleReports.Model(protocol, testPerSite: 10) with
        {
            Scales = ImmutableDictionary<string, (double, double)>.Empty.Add("age", (60, 10)),
        }]);

        Assert.Equal(["predictor,mean,sd,seed 42", "age,60,10,0.5", "grade=low,,,-1", "grade=high,,,1", "(intercept),,,2"],
            File.ReadAllLines(PathOf("coefficients.csv")));
    }

    [Fact]
    public void The_checklist_has_all_27_items_and_says_what_only_the_authors_know()
    {
        StudyFiles.Write(Folder, [ExampleReports.Model(Survival, testPerSite: 20)]);

        var rows = File.ReadAllLines(PathOf("tripod-ai.md")).Where(l => l.StartsWith('|')).Skip(2).Select(l => l.Split(" | ")).ToList();
        Assert.Equal(Enumerable.Range(1, 27), rows.Select(r => int.Parse(Digits().Match(r[0]).Value)).Distinct());
        Assert.All(rows, r => Assert.True(r.Length == 4 && r[2].Length + r[3].Length > 2, r[0]));
        Assert.Equal("sources of money and their role |", rows.Single(r => r[0] == "| 18a")[3]);
    }

    [GeneratedRegex(@"startxref\n(\d+)")]
    private static partial Regex StartOfTable();

    [GeneratedRegex(@"(\d{10}) 00000 n")]
    private static partial Regex Place();

    [GeneratedRegex(@"/Length (\d+)")]
    private static partial Regex Length();

    [GeneratedRegex(@"\d+")]
    private static partial Regex Digits();
}
