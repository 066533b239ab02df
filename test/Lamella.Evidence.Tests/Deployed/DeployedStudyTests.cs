using System.Xml.Linq;

namespace Lamella.Evidence.Tests;

/// <summary>Results and report of a study that ran at hospitals, from its ledger.</summary>
public sealed class DeployedStudyTests : FolderTests
{
    private static readonly SiteId[] All = [DeployedExample.North, DeployedExample.Port, DeployedExample.River, DeployedExample.Valley];

    [Fact]
    public void Means_are_those_worked_by_hand()
    {
        Write(new DeployedExample().Score(All));
        var comparisons = ReadComparisons();

        // Own: (.70 + .80 + .86) / 3; gains .10, .05, -.02 and .01 more under the second seed.
        var joint = comparisons.Arms.Single(s => s.Arm == ArmId.Federated("fedavg") && s.Scope == PatientScope.MeanOfHospitals);
        Assert.Equal(((0.70 + 0.80 + 0.86 + 0.13) / 3) + 0.005, joint.Value!.Value, 12);
        Assert.Equal((0.70 + 0.80 + 0.86) / 3,
            comparisons.Arms.Single(s => s.ArmName == "local" && s.Scope == PatientScope.MeanOfHospitals).Value!.Value, 12);
    }

    [Fact]
    public void Every_figure_of_a_site_is_as_it_said()
    {
        Write(new DeployedExample().Score(All));
        var results = ResultsFile.ReadResults(PathOf("out", ResultsFile.ResultsName));
        Assert.DoesNotContain(results.Runs, r => r.Arm is ArmNames.Pooled or ArmNames.Ensemble);
        var external = results.Runs.First(r => r.Arm == "federated").Metrics.Single(m => m.Scope == "site:valley" && m.Name == "auc");
        Assert.Equal((0.77, 50), (external.Value!.Value, external.N));
        Assert.Equal(0.70, external.Low!.Value, 12);
        Assert.Equal(LedgerBuilder.CreateBlobName("north 42"),
            results.Runs.Single(r => r.Arm == "local:north" && r.Seed == 42).ModelSha256);
        Assert.Equal((4, 6, 2), (results.Runs.Count(r => r.Arm == "federated"), results.Runs.Count(r => ArmNames.SiteOf(r.Arm) is not null),
            results.Runs.Count(r => r.Arm == "local")));
    }

    [Fact]
    public void Files_fit_the_schemas_and_the_same_ledger_gives_the_same_bytes()
    {
        var example = new DeployedExample().Score(All, withheld: DeployedExample.Port);
        Write(example);
        foreach (var (schema, name) in new[] { ("results.schema.json", ResultsFile.ResultsName),
            ("findings.schema.json", ReportFindings.FileName) })
        {
            Assert.Empty(JsonSchemaCheck.FindFaults(schema, PathOf("out", name)));
        }

        DeployedStudy.Write(example.Ledger.Entries, example.Study, PathOf("again"), "again");
        DeployedStudy.Write(example.Ledger.Entries, example.Study[..10], PathOf("out"), "again");
        foreach (var name in new[] { ResultsFile.ResultsName, ReportFindings.FileName, ReportWriter.FileName })
            Assert.Equal(File.ReadAllBytes(PathOf("again", name)), File.ReadAllBytes(PathOf("out", name)));
    }

    [Fact]
    public void The_tissue_that_drives_the_model_is_there_where_hospitals_have_sent_it()
    {
        Assert.DoesNotContain(Write(new DeployedExample().Score(All)).Descendants(), s => s.Attribute("id")?.Value == "tissue");

        var example = new DeployedExample(tileCategories: ["tumour", "stroma", "fat"]).Score(All);
        void Send(SiteId site, params ImmutableArray<TileCategory> categories) => example.Ledger.AppendStatement(site, (number, seen) =>
            new TilesReviewed(site, number, seen, example.Runs.First(), new TileCounts(10, 2, 0.8, categories)));
        Send(DeployedExample.North, new("tumour", 30, 10, 20), new("stroma", 10, 10, 20), new("fat", 0, 0, 20), new("other", 0, 0, 0));
        Send(DeployedExample.Port, new("tumour", 20, 10, 10), new("other", 10, 20, 50));
        var page = Write(example);
        var answers = page.Descendants("section").Single(s => s.Attribute("id")?.Value == "answers");
        FirstPageRules.AssertKept(page.Root!);

        // Tumour in tiles that raise results: (24 * (30/40 - 20/60) + 20 * (20/30 - 10/60)) / 44.
        Assert.Contains("Which tissue does the model rely on?The model relies most on tumour, whose tiles raise", answers.Value);
        Assert.Contains("45 more show this tissue", answers.Value);
        Assert.Contains("both hospitals agree", answers.Value);
        Assert.Contains("fixed before the results", answers.Value);
        Assert.True(File.Exists(PathOf("out", "figures", "tissue-excess.svg")));
        Assert.True(ReportFindings.Read(PathOf("out"), example.Protocol).Tissue!.Effects[0].IsShown);
        Assert.DoesNotContain("differential privacy", ReportFindings.Read(PathOf("out"), example.Protocol).Tissue!.Answer.Sentences[0]);
    }

    [Fact]
    public void In_a_private_study_the_counts_of_tissue_are_marked_as_outside_the_guarantee()
    {
        var counts = new TileCounts(10, 2, 0.8, [new("tumour", 30, 10, 20), new("other", 10, 10, 40)]);
        var tissue = new TissueEvidence(new TissueQuestion(["tumour"], true, null), [new SiteTiles(DeployedExample.North, counts)], null);

        var answer = TissueAnswer.Read(tissue, TrainingWays.Of("private"), isAtChance: false)!.Answer;

        Assert.Contains("outside the study\u2019s differential privacy", answer.Sentences[0]);
    }

    [Fact]
    public void The_totals_answer_with_an_interval_before_any_hospital_has_signed_its_figures()
    {
        var page = Write(new DeployedExample(verdict: new VerdictSpec()));

        Assert.Single(page.Descendants("div"), d => d.Attribute("class")?.Value == "verdict better");
        var own = Assert.Single(ReadComparisons().Differences);
        Assert.Equal((VerdictKind.Better, "own-model", 3), (own.Verdict, own.Against, own.Hospitals));
        Assert.InRange(own.Low!.Value, 0, own.Value!.Value);
    }

    [Fact]
    public void A_study_whose_totals_are_pending_has_a_status_page() =>
        AssertStatusPage(new DeployedExample(finishes: false), "This study has no results yet.", "totals");

    [Fact]
    public void A_study_that_ended_before_its_totals_has_a_status_page()
    {
        var example = new DeployedExample(finishes: false);
        foreach (var run in example.Runs)
            example.Ledger.OpenRun(run);
        example.Ledger.Append(new StudyCancelled(example.Study, "Dr Study", "The cohorts are wrong."));
        foreach (var run in example.Runs)
            example.Ledger.Append(new RunEnded(run, RunStatus.Cancelled, example.Ledger.State.RunOf(run).Model, ""));
        AssertStatusPage(example, "This study has no results over all hospitals.", "It ended before the hospitals had added up");
    }

    [Fact]
    public void The_comparisons_of_an_earlier_release_move_to_its_report()
    {
        var example = new DeployedExample(seeds: 1).Score(All);
        Write(example);
        File.WriteAllText(PathOf("out", ComparisonsImport.FileName), "{}");

        Write(example);

        Assert.False(File.Exists(PathOf("out", ComparisonsImport.FileName)));
        var kept = Assert.Single(Directory.GetDirectories(PathOf("out", EarlierReports.FolderName)));
        Assert.Equal("{}", File.ReadAllText(Path.Combine(kept, ComparisonsImport.FileName)));
    }

    [Fact]
    public void Every_section_is_there_and_says_where_it_comes_from()
    {
        var example = new DeployedExample().Score(All);
        var page = Write(example);
        Assert.Equal(
            ["summary", "warnings", "methods", "participation", "answers", "arms", "predictions", "external", "sites", "shortcuts",
                "limits", "supplement", "rounds", "learning", "traffic", "sharing", "glossary", "provenance"],
            page.Descendants("section").Select(s => s.Attribute("id")!.Value));
        var origin = page.Descendants("section").Single(s => s.Attribute("id")!.Value == "provenance").Value;
        Assert.Contains("Four rivers", origin);
        Assert.Contains(example.Ledger.State.Head.Hash, origin);
        Assert.Contains(example.Study, origin);
        Assert.Contains("Dr north", origin);
        Assert.NotEmpty(page.Descendants("section").Single(s => s.Attribute("id")!.Value == "predictions").Descendants("svg"));
        Assert.DoesNotContain("NaN", page.Root!.Value);
    }

    [Fact]
    public void Who_has_not_scored_or_withholds_is_named_and_does_not_count()
    {
        var page = Write(new DeployedExample().Score([DeployedExample.North, DeployedExample.Port], withheld: DeployedExample.Port));
        var text = page.Root!.Value;
        Assert.Equal(1, ReadComparisons().Arms.Single(s => s is { Strategy: "fedavg", Scope.Kind: FigureKind.MeanOfHospitals }).Hospitals);
        var river = page.Descendants("tr").First(row => row.Element("th")?.Value == "Hospital C");
        Assert.Equal("not tested yet", river.Elements("td").Single(cell => cell.Attribute("class")?.Value == "short").Value);
        Assert.Contains("fewer than 5 patients of a class", text);
    }

    [Fact]
    public void A_study_with_nothing_to_compare_still_says_how_well_its_model_does()
    {
        var none = new BaselineSpec { Local = false, Ensemble = false, Pooled = false };

        var page = Write(new DeployedExample(seeds: 1, baselines: none).Score(All));

        var overall = StudyFiles.Read(PathOf("out"))!.Findings.Figures.Find(FigureKind.Overall)!;
        Assert.Contains($"AUC {overall.Value!.Value:0.000}", page.Root!.Value);
    }

    [Fact]
    public void One_seed_keeps_the_intervals_that_hospitals_gave()
    {
        Write(new DeployedExample(seeds: 1).Score(All));
        var summaries = ReadComparisons().Arms;
        Assert.Equal(0.73, summaries.Single(s => s.Scope.Site == DeployedExample.North && s.Strategy == "fedavg").Low!.Value, 12);
        Assert.All(summaries.Where(s => s.Scope == PatientScope.MeanOfHospitals), s => Assert.Null(s.Low));
    }

    [Fact]
    public void A_ledger_that_does_not_hold_or_has_no_such_study_gives_no_report()
    {
        var example = new DeployedExample(seeds: 1);
        Assert.ThrowsCode(ErrorCodes.RequestRefused, () => DeployedStudy.Write(example.Ledger.Entries, "abc", PathOf("out"), ""));
        var forged = example.Ledger.Entries.ToList();
        forged[5] = forged[5] with { Time = forged[5].Time + 1 };
        Assert.Throws<LedgerFlawException>(() => DeployedStudy.Write(forged, example.Study, PathOf("out"), ""));
        Assert.False(Directory.Exists(PathOf("out")));
    }

    private ModelFigures ReadComparisons() => StudyFiles.Read(PathOf("out"))!.Findings.AllFigures;

    private void AssertStatusPage(DeployedExample example, string headline, string reason)
    {
        var text = Write(example).Root!.Value;
        Assert.Contains(headline, text);
        Assert.Contains(reason, text);
        Assert.DoesNotContain("AUC", text);
        Assert.Null(StudyFiles.Read(PathOf("out"))!.Findings.Headline);
        Assert.Empty(JsonSchemaCheck.FindFaults("findings.schema.json", PathOf("out", ReportFindings.FileName)));
        Assert.False(File.Exists(PathOf("out", TripodChecklist.FileName)));
    }

    private XDocument Write(DeployedExample example)
    {
        var made = DeployedStudy.Write(example.Ledger.Entries, example.Study, PathOf("out"), "again");
        return XDocument.Parse(File.ReadAllText(made).Replace("<!DOCTYPE html>", ""));
    }
}
