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
        var findings = FindingsReader.Read(model);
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

        Assert.Equal(VerdictKind.Better, FindingsReader.Read(model).Figures.Find(FigureKind.MinusOwnModels)!.Verdict);
        Assert.StartsWith("Only 1 of 4 hospitals could be compared; there, on average", Box(Summary(model), "verdict notshown").Value);
    }

    [Fact]
    public void Hospitals_that_only_test_get_one_figure_together()
    {
        var protocol = Five with { Sites = Five.Sites.SetItem(4, Five.Sites[4] with { Role = SiteRole.External }) };
        var predictions = ExampleStudies.Predictions(protocol);
        var model = ExampleReports.Model(protocol, predictions);

        var external = FindingsReader.Read(model).Headline!;
        var summary = Summary(model).Value;

        Assert.Equal(CountPairs(predictions, "valley", "west"), external.Value!.Value, 0.03);
        Assert.Contains("On the 120 patients of 2 hospitals that did not train", summary);
        Assert.DoesNotContain("was not measured", summary);
    }

    [Fact]
    public void A_hospital_that_no_round_counted_did_not_train()
    {
        var model = ExampleReports.Model(ExampleStudies.Protocol(Binary, seeds: 5));
        var without = model with
        {
            Participation = [.. model.Participation.Select(p => p.Site.Value == "port" ? p with { Contributed = 0 } : p)],
            Failures = new Dictionary<SiteId, string> { [new("port")] = ErrorCodes.TrainingDiverged },
        };

        Assert.Contains("All hospitals in this study trained", Summary(model).Value);
        Assert.Contains("No round of training included Hospital B.", Summary(without).Value);
        Assert.Contains($"The work of Hospital B failed with the error {ErrorCodes.TrainingDiverged}", Summary(without).Value);
        Assert.DoesNotContain("All hospitals", Summary(without).Value);
    }

    [Fact]
    public void The_table_of_patients_keeps_its_totals_and_gives_small_hospitals_one_column()
    {
        var protocol = ExampleStudies.Protocol(Binary, sites: 1, minimumCell: 5, seeds: 1) with { Split = new CrossValidation() };
        (SiteId Id, int Positive)[] hospitals = [(new("big"), 30), .. Enumerable.Range(1, 7).Select(i => (new SiteId($"h{i}"), 1))];
        var table = new PatientTable(ExampleReports.Model(ExampleStudies.Protocol(Binary, sites: 1, seeds: 1), testPerSite: 4) with
        {
            Protocol = protocol,
            Sites = [.. hospitals.Select(h =>
                new SiteSummary(h.Id, 3 * h.Positive, 0, [new("no", 2 * h.Positive, 0), new("yes", h.Positive, 0)]))],
            Patients = [.. from h in hospitals
                           from i in Enumerable.Range(0, 3 * h.Positive)
                           select new StudyPatient(h.Id, $"{i}", false, [50, i % 2], i % 3 == 0 ? 1 : 0, 0)],
        });

        Assert.Equal(["", "big", "7 hospitals with small groups", "All"], table.Heads(name => name));
        Assert.Equal(["y = yes", "30 (33.3 %)", "7 (33.3 %)", "37 (33.3 %)"], table.Rows().ElementAt(1));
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
        var sections = ReportWriter.Write(PathOf("report.html"), model).Descendants("section");
        return new XElement("div", sections.Where(section => section.Attribute("id")!.Value is "summary" or "answers" or "limits"));
    }
}
