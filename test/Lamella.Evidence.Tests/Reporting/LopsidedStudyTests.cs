using System.Xml.Linq;

namespace Lamella.Evidence.Tests;

/// <summary>One large hospital and several with three positive test patients each: the first page says whom each figure is about.</summary>
public sealed class LopsidedStudyTests : FolderTests
{
    private static readonly BinaryTask Binary = new("y", "yes");

    private static readonly StudyProtocol Five = ExampleStudies.Protocol(Binary, sites: 5, minimumCell: 5, seeds: 5);

    [Fact]
    public void The_first_figure_covers_all_patients_and_a_minority_of_hospitals_gets_no_plain_yes()
    {
        var model = Create(Five);
        var (summary, terminal) = (Summary(model), new StringWriter());
        ResultText.Write(terminal, model.Protocol, model.Comparisons);

        var (auc, patients) = CountPairs(model, _ => true);
        var overall = $"Over all {patients} test patients of 5 hospitals, the model on slides and clinical data reached AUC {auc:0.000}";
        Assert.StartsWith(overall, Box(summary, "overall").Value);
        Assert.StartsWith(overall, terminal.ToString());
        Assert.Contains($"in about {100 * auc:0} of 100 pairs", summary.Value);
        Assert.Equal(VerdictKind.Better, FindingsReader.Read(model).Figures.Find(FigureKind.MinusOwnModels)!.Verdict);
        Assert.StartsWith("Only 1 of 4 hospitals could be compared; there, on average", Box(summary, "verdict notshown").Value);
        Assert.Contains("averaged over 1 of 4 hospitals with 60 test patients", summary.Value);
        Assert.All(Box(summary, "tiles").Elements(), tile => Assert.EndsWith("mean of 1 of 4 hospitals", tile.Value));
        Assert.Matches("hospitals in the mean +1 of 4", terminal.ToString());
    }

    [Fact]
    public void Hospitals_that_only_test_get_one_figure_together()
    {
        var model = Create(Five with { Sites = Five.Sites.SetItem(4, Five.Sites[4] with { Role = SiteRole.External }) });

        var (auc, patients) = CountPairs(model, row => row.Site.Value is "valley" or "west");
        var summary = Summary(model).Value;
        Assert.Contains($"{patients} test patients of 2 hospitals that did not train, the model reached AUC {auc:0.000}", summary);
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
        Assert.DoesNotContain("cardiovascular", Summary(model).Value);
        Assert.Contains("cardiovascular", ReportWriter.Write(PathOf("report.html"), model).Value);
        Assert.Contains("No round of training included Hospital B.", Summary(without).Value);
        Assert.Contains($"The work of Hospital B failed with the error {ErrorCodes.TrainingDiverged}", Summary(without).Value);
        Assert.DoesNotContain("All hospitals", Summary(without).Value);
    }

    [Fact]
    public void Patients_whom_every_fold_tests_count_once()
    {
        var protocol = Five with { Seeds = [0, 1, 2, 3, 4], Split = new FoldSplit(5, Seed: 1) };
        var valley = ScopeNames.Site(new SiteId("valley"));
        ImmutableArray<PredictionTable> folds = [.. ExampleStudies.Predictions(protocol, testPerSite: 6)
            .Where(p => p.Arm == ArmNames.Federated && p.Strategy == "fedavg").Select(p => p with { Rows = p.TestRows(valley) })];
        var joined = Assert.Single(PredictionTable.JoinFolds(protocol.Split, folds));

        var metrics = RunScorer.Evaluate(protocol, joined, []).Where(m => m.Scope == valley).ToList();

        Assert.Equal(30, joined.Rows.Length);
        Assert.All(joined.Rows.CountBy(row => row.Outcome), outcome => Assert.InRange(outcome.Value, 5, 25));
        Assert.All(metrics, metric => Assert.Equal((6, null), (metric.N, metric.Value)));
        Assert.NotNull(new ArmComparer(protocol, [joined]).Summarise().Single().Withheld);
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

    private static ReportModel Create(StudyProtocol protocol)
    {
        var predictions = ExampleStudies.Predictions(protocol, federatedGain: 2.5);
        var removed = predictions[0].TestRows(ScopeNames.Pooled).Where(row => row.Site.Value != "north" && row.Outcome == 1)
            .GroupBy(row => row.Site).SelectMany(rows => rows.Skip(3)).Select(row => row.Key).ToHashSet();
        return ExampleReports.Model(protocol,
            [.. predictions.Select(p => p with { Rows = p.Rows.RemoveAll(r => removed.Contains(r.Key)) })]);
    }

    private static (double Auc, int Patients) CountPairs(ReportModel model, Func<PredictionRow, bool> isIncluded)
    {
        var seeds = model.Predictions.Where(p => p.Strategy == "fedavg")
            .Select(p => p.Rows.Where(row => row.Split == PredictionTable.Test && isIncluded(row)).ToList()).ToList();
        return (seeds.Average(rows => (from positive in rows
                                       from negative in rows
                                       where positive.Outcome > negative.Outcome
                                       select (1 + Math.Sign(positive.Scores[0] - negative.Scores[0])) / 2.0).Average()), seeds[0].Count);
    }

    private static XElement Box(XElement summary, string style) => summary.Descendants().Single(e => e.Attribute("class")?.Value == style);

    /// <summary>Gets the answers with their evidence and limits.</summary>
    private XElement Summary(ReportModel model)
    {
        var sections = ReportWriter.Write(PathOf("report.html"), model).Descendants("section");
        return new XElement("div", sections.Where(section => section.Attribute("id")!.Value is "summary" or "answers" or "limits"));
    }
}
