using System.Xml.Linq;

namespace Lamella.Evidence.Tests;

/// <summary>One large hospital and several with three positive test patients each: the first page says whom each figure is about.</summary>
public sealed class LopsidedStudyTests : FolderTests
{
    private static readonly BinaryTask Binary = new("y", "yes");

    private static readonly StudyProtocol Five = ExampleStudies.Protocol(Binary, sites: 5, minimumCell: 5, seeds: 5);

    [Fact]
    public void The_first_figure_covers_all_patients_of_the_hospitals_that_trained()
    {
        var protocol = Five with { Sites = [.. Five.Sites.Select(site => site with { Role = SiteRole.Train })] };
        var predictions = Predict(protocol);
        var model = ExampleReports.Model(protocol, predictions);
        var findings = ExampleReports.Find(model);
        using var terminal = new StringWriter();

        ResultText.Write(terminal, protocol, findings);

        var overall = findings.Figures.Find(FigureKind.Overall)!;
        Assert.Equal(CountPairs(predictions), overall.Value!.Value, 0.03);
        Assert.Equal(5, overall.Hospitals);
        Assert.Single(findings.Figures, figure => figure is { Kind: FigureKind.Hospital, Value: not null });
        Assert.StartsWith(findings.Accuracy!.Headline, Box(Summary(model), "overall").Value);
        Assert.StartsWith(findings.Accuracy.Headline, terminal.ToString().ReplaceLineEndings(" "));
        Assert.Contains($"in about {100 * overall.Value:0} of 100 pairs", Summary(model).Value);
    }

    [Fact]
    public void A_minority_of_hospitals_gets_no_plain_yes()
    {
        var predictions = ExampleStudies.Predictions(Five, federatedGain: 2.5, testPerSite: 200)
            .RemoveAll(table => ArmNames.SiteOf(table.Arm) is not (null or "north"));

        var model = ExampleReports.Model(Five, predictions);

        Assert.Equal(VerdictKind.Better, ExampleReports.Find(model).Figures.Find(FigureKind.MinusOwnModels)!.Verdict);
        Assert.StartsWith("Only 1 of 4 hospitals could be compared; there, on average", Box(Summary(model), "verdict notshown").Value);
    }

    [Fact]
    public void Hospitals_that_only_test_get_one_figure_together()
    {
        var protocol = Five with { Sites = Five.Sites.SetItem(4, Five.Sites[4] with { Role = SiteRole.External }) };
        var predictions = ExampleStudies.Predictions(protocol);
        var model = ExampleReports.Model(protocol, predictions);

        var external = ExampleReports.Find(model).Headline!;
        var summary = Summary(model).Value;

        Assert.Equal(CountPairs(predictions, "valley", "west"), external.Value!.Value, 0.03);
        Assert.Contains("On the 120 patients of 2 hospitals that did not train", summary);
        Assert.DoesNotContain("was not measured", summary);
    }

    [Fact]
    public void A_hospital_that_no_round_counted_did_not_train()
    {
        var model = ExampleReports.Model(ExampleStudies.Protocol(Binary, seeds: 5));
        var course = model.Course with
        {
            Participation = [.. model.Course.Participation.Select(p => p.Site.Value == "port" ? p with { Contributed = 0 } : p)],
            Failures = [new(new("port"), ErrorCodes.TrainingDiverged)],
        };
        var without = model with { Course = course };

        Assert.Contains("All hospitals in this study trained", Summary(model).Value);
        Assert.Contains("No round of training included Hospital B.", Summary(without).Value);
        Assert.Contains($"The work of Hospital B failed with the error {ErrorCodes.TrainingDiverged}", Summary(without).Value);
        Assert.DoesNotContain("All hospitals", Summary(without).Value);
    }

    private static ImmutableArray<PredictionTable> Predict(StudyProtocol protocol)
    {
        var predictions = ExampleStudies.Predictions(protocol, federatedGain: 2.5);
        var removed = predictions[0].TestRows(ScopeNames.Pooled).Where(row => row.Site.Value != "north" && row.Outcome == 1)
            .GroupBy(row => row.Site).SelectMany(rows => rows.Skip(3)).Select(row => row.Key).ToHashSet();
        return [.. predictions.Select(table => table with { Rows = table.Rows.RemoveAll(row => removed.Contains(row.Key)) })];
    }

    /// <summary>Gets the exact AUC of the first federated model, at some hospitals or else at all.</summary>
    private static double CountPairs(ImmutableArray<PredictionTable> predictions, params string[] sites)
    {
        var tested = predictions.First(table => table.Arm == ArmNames.Federated).TestRows(ScopeNames.Pooled);
        var rows = tested.Where(row => sites.Length == 0 || sites.Contains(row.Site.Value)).ToList();
        var wins = from positive in rows
                   from negative in rows
                   where positive.Outcome > negative.Outcome
                   select (1 + Math.Sign(positive.Scores[0] - negative.Scores[0])) / 2.0;
        return wins.Average();
    }

    private static XElement Box(XElement summary, string style) => summary.Descendants().Single(e => e.Attribute("class")?.Value == style);

    /// <summary>Gets the answers with their evidence and limits.</summary>
    private XElement Summary(ReportModel model)
    {
        var view = PublicRecord.Of(model, FindingsReader.Read(model));
        var sections = ReportWriter.Write(PathOf("report.html"), view).Descendants("section");
        return new XElement("div", sections.Where(section => section.Attribute("id")!.Value is "summary" or "answers" or "limits"));
    }
}
