using System.Text.Json.Nodes;
using System.Xml.Linq;

namespace Lamella.Evidence.Tests;

/// <summary>Results and report of a study that ran at hospitals, from its ledger.</summary>
public sealed class DeployedStudyTests : FolderTests
{
    private static readonly SiteId[] All = [DeployedExample.North, DeployedExample.Port, DeployedExample.River, DeployedExample.Valley];

    [Fact]
    public void Means_and_differences_are_those_worked_by_hand()
    {
        Write(new DeployedExample().Score(All));
        var comparisons = ResultsFile.ReadComparisons(PathOf("out", ResultsFile.ComparisonsName));

        // Own: (.70 + .80 + .86) / 3; gains .10, .05, -.02 and .01 more under the second seed.
        var mean = Assert.Single(comparisons.Comparisons, c => c.Scope == "mean-of-sites" && c.Strategy == "fedavg");
        Assert.Equal((0.13 / 3) + 0.005, mean.Mean!.Value, 12);
        Assert.Equal([0.13 / 3, (0.13 / 3) + 0.01], mean.PerSeed.Select(s => s.Difference!.Value), (a, b) => Math.Abs(a - b) < 1e-12);
        Assert.Equal(0.01 / Math.Sqrt(2), mean.Sd!.Value, 12);
        Assert.Equal((3, 220, "local", StudyComparisons.OwnModel), (mean.Sites, mean.N, mean.Arm, mean.Against));
        Assert.Null(mean.Low);
        Assert.Equal(-0.015, comparisons.Comparisons.Single(c => c.Scope == "site:river" && c.Strategy == "fedprox").Mean!.Value, 12);
        var joint = comparisons.Summaries.Single(s => s.Arm == "federated" && s.Strategy == "fedavg" && s.Scope == "mean-of-sites");
        Assert.Equal(((0.70 + 0.80 + 0.86 + 0.13) / 3) + 0.005, joint.Mean!.Value, 12);
        Assert.Equal((0.70 + 0.80 + 0.86) / 3,
            comparisons.Summaries.Single(s => s.Arm == "local" && s.Scope == "mean-of-sites").Mean!.Value, 12);
    }

    [Fact]
    public void Nothing_is_pooled_and_every_figure_of_a_site_is_as_it_said()
    {
        Write(new DeployedExample().Score(All));
        var results = ResultsFile.ReadResults(PathOf("out", ResultsFile.ResultsName));
        Assert.DoesNotContain(results.Runs.SelectMany(r => r.Metrics), m => m.Scope == ScopeNames.Pooled);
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
            ("comparisons.schema.json", ResultsFile.ComparisonsName), ("findings.schema.json", ReportFindings.FileName) })
        {
            Assert.Empty(JsonSchemaCheck.FindFaults(schema, PathOf("out", name)));
        }

        DeployedStudy.Write(example.Ledger.Entries, example.Study, PathOf("again"), "again");
        DeployedStudy.Write(example.Ledger.Entries, example.Study[..10], PathOf("out"), "again");
        foreach (var name in new[] { ResultsFile.ResultsName, ResultsFile.ComparisonsName, ReportWriter.FileName })
            Assert.Equal(File.ReadAllBytes(PathOf("again", name)), File.ReadAllBytes(PathOf("out", name)));
    }

    [Fact]
    public void Without_signed_differences_the_summary_does_not_judge()
    {
        var page = Write(new DeployedExample().Score(All));
        var verdict = page.Descendants("div")
            .Single(d => d.Attribute("class")?.Value.StartsWith("verdict", StringComparison.Ordinal) == true);
        Assert.Equal("verdict notshown", verdict.Attribute("class")!.Value);
        Assert.Contains("3 hospitals", verdict.Value);
        Assert.Contains("+0.048", verdict.Value);
        var text = page.Root!.Value;
        Assert.Contains("0.775 on 50 test patients", text);
        Assert.Contains(page.Descendants("header").Single().Elements("p"), p => p.Attribute("class")!.Value == "notice");
        Assert.DoesNotContain("best local", text, StringComparison.OrdinalIgnoreCase);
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
    }

    [Fact]
    public void With_signed_differences_it_answers_with_an_interval()
    {
        var example = new DeployedExample(seeds: 5, verdict: new VerdictSpec()).Score(All);
        var page = Write(example);
        Assert.Single(page.Descendants("div"), d => d.Attribute("class")?.Value == "verdict better");
        var own = ResultsFile.ReadComparisons(PathOf("out", ResultsFile.ComparisonsName)).Comparisons
            .Where(c => c.Strategy == "fedavg").ToList();

        // (.1 + .05 - .02) / 3, and .02 more by the mean over seeds.
        Assert.Equal((VerdictKind.Better, 0.063333), (own[0].Verdict, Math.Round(own[0].Mean!.Value, 6)));
        Assert.True(own[0].Low > 0);
        Assert.Equal([VerdictKind.Better, VerdictKind.Better, VerdictKind.NotShown], own.Skip(1).Select(c => c.Verdict!.Value));
    }

    [Fact]
    public void Where_the_federated_model_may_be_at_chance_nothing_speaks_in_its_favour()
    {
        // Its mean AUC is .50, by the same differences as above.
        var page = Write(new DeployedExample(seeds: 5, verdict: new VerdictSpec { Margin = 0.1 }, level: -0.35).Score(All));
        Assert.Single(page.Descendants("div"), d => d.Attribute("class")?.Value == "verdict notshown");
        var own = ResultsFile.ReadComparisons(PathOf("out", ResultsFile.ComparisonsName)).Comparisons;
        Assert.True(own[0].Low > 0);
        Assert.All(own, c => Assert.Equal((VerdictKind.NotShown, true), (c.Verdict, c.IsAtChance)));
        Assert.Empty(JsonSchemaCheck.Faults(
            JsonNode.Parse(File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs", "comparisons.schema.json")))!,
            JsonNode.Parse(File.ReadAllText(PathOf("out", ResultsFile.ComparisonsName)))));
    }

    [Fact]
    public void The_figure_of_single_hospitals_names_those_with_an_answer()
    {
        var page = Write(new DeployedExample(seeds: 5, verdict: new VerdictSpec()).Score(All));
        var caption = page.Descendants("figure").First(figure => figure.Descendants("desc").Any()).Element("figcaption")!.Value;
        Assert.Contains("Hospital A (better), Hospital B (better).", caption);
        Assert.DoesNotContain("Hospital C", caption);
    }

    [Fact]
    public void With_signed_calibrations_there_are_plots_and_an_AUC_over_all_patients()
    {
        var page = Write(new DeployedExample(minimumCell: 1, probabilityBins: 10).Score(All, withheld: DeployedExample.Port));
        var section = page.Descendants("section").Single(s => s.Attribute("id")!.Value == "predictions");
        Assert.Equal(2, section.Descendants("svg").Count());

        // Tenths of patients in three bins: 2, 2 and 1 negative, 0, 2 and 3 positive. Won: 16 of 25 pairs; open: 7.
        Assert.Contains("over all 210 patients: 0.780, with an error of at most 0.140", section.Value);
        Assert.Equal(4, section.Descendants("tbody").Single().Elements().Count());
    }

    [Fact]
    public void Every_section_is_there_and_says_where_it_comes_from()
    {
        var example = new DeployedExample().Score(All);
        var page = Write(example);
        Assert.Equal(
            ["summary", "methods", "participation", "answers", "arms", "predictions", "sites", "limits", "supplement", "rounds", "learning",
                "traffic", "sharing", "glossary", "provenance"],
            page.Descendants("section").Select(s => s.Attribute("id")!.Value));
        var origin = page.Descendants("section").Single(s => s.Attribute("id")!.Value == "provenance").Value;
        Assert.Contains("Four rivers", origin);
        Assert.Contains(example.Ledger.State.Head.Hash, origin);
        Assert.Contains(example.Study, origin);
        Assert.Contains("Dr north", origin);
        Assert.Empty(page.Descendants("section").Single(s => s.Attribute("id")!.Value == "predictions").Descendants("svg"));
        Assert.DoesNotContain("NaN", page.Root!.Value);
    }

    [Fact]
    public void Who_has_not_scored_or_withholds_is_named_and_does_not_count()
    {
        var page = Write(new DeployedExample().Score([DeployedExample.North, DeployedExample.Port], withheld: DeployedExample.Port));
        var text = page.Root!.Value;
        Assert.Contains("averaged over 1 of 3 hospitals", text);
        Assert.Contains("Hospital C (", text);
        Assert.Contains("fewer than 5 patients of a class", text);
    }

    [Fact]
    public void A_study_with_nothing_to_compare_still_says_how_well_its_model_does()
    {
        var none = new BaselineSpec { Local = false, Ensemble = false, Pooled = false };

        var page = Write(new DeployedExample(seeds: 1, baselines: none).Score(All));

        // (.80 + .85 + .84) / 3
        Assert.Contains("The model reached AUC 0.830 on average over 3 hospitals with 220 test patients.", page.Root!.Value);
    }

    [Fact]
    public void A_study_that_nobody_has_scored_says_so()
    {
        var page = Write(new DeployedExample());
        Assert.Contains(page.Descendants("div"), d => d.Attribute("class")?.Value == "verdict unknown");
        Assert.Empty(ResultsFile.ReadComparisons(PathOf("out", ResultsFile.ComparisonsName)).Comparisons);
    }

    [Fact]
    public void One_seed_keeps_the_intervals_that_hospitals_gave()
    {
        Write(new DeployedExample(seeds: 1).Score(All));
        var summaries = ResultsFile.ReadComparisons(PathOf("out", ResultsFile.ComparisonsName)).Summaries;
        Assert.Equal(0.73, summaries.Single(s => s.Scope == "site:north" && s.Strategy == "fedavg").Low!.Value, 12);
        Assert.All(summaries.Where(s => s.Scope == ScopeNames.MeanOfSites), s => Assert.Null(s.Low));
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

    private XDocument Write(DeployedExample example)
    {
        var made = DeployedStudy.Write(example.Ledger.Entries, example.Study, PathOf("out"), "again");
        return XDocument.Parse(File.ReadAllText(made).Replace("<!DOCTYPE html>", ""));
    }
}
