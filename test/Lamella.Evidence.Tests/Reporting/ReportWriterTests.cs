using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Lamella.Evidence.Tests;

public sealed class ReportWriterTests : FolderTests
{
    private static readonly BinaryTask Binary = new("y", "yes");

    public static TheoryData<TaskSpec, string> Tasks() => new()
    {
        { Binary, "roc" },
        { Binary, "decision" },
        { new SurvivalTask("days", "death"), "survival" },
        { new MulticlassTask("tissue", ["fat", "stroma", "tumour"]), "" },
        { new RegressionTask("ki67"), "scatter" },
    };

    [Theory]
    [MemberData(nameof(Tasks))]
    public void Every_task_has_every_section_and_its_plot(TaskSpec task, string plot)
    {
        var page = Write(ExampleReports.Model(ExampleStudies.Protocol(task, seeds: 2), testPerSite: 30));
        Assert.Equal(
            [
                "summary", "methods", "participation", "answers", "arms", "predictions", "sites", "shortcuts", "limits", "supplement",
                "rounds", "learning", "traffic", "sharing", "glossary", "provenance",
            ],
            page.Descendants("section").Select(s => s.Attribute("id")!.Value));
        Assert.Contains(page.Descendants("svg").Attributes("aria-labelledby"),
            label => label.Value.StartsWith(plot + "-t", StringComparison.Ordinal) || plot.Length == 0);
        Assert.Equal(task is MulticlassTask, page.Descendants("div").Any(d => d.Attribute("class")?.Value == "confusion"));
    }

    [Fact]
    public void Nothing_is_loaded_from_elsewhere_and_nothing_runs()
    {
        var model = ExampleReports.Model(ExampleStudies.Protocol(Binary, seeds: 1), testPerSite: 20);
        var page = Write(model);
        Assert.DoesNotContain(page.Descendants(),
            e => e.Name.LocalName is "script" or "link" or "img" or "iframe" or "object" or "image" or "use");
        Assert.All(page.Descendants("a"), a => Assert.StartsWith("#", a.Attribute("href")!.Value));
        var text = File.ReadAllText(PathOf(ReportWriter.FileName));
        Assert.DoesNotMatch(new Regex(@"https?:|//[a-z]|url\(|@import|&[gl]t;[^<]*</style>"), text);
        Assert.StartsWith("<!DOCTYPE html>\n<html", text);
    }

    [Fact]
    public void Every_link_leads_somewhere_and_every_plot_has_words()
    {
        var page = Write(ExampleReports.Model(ExampleStudies.Protocol(Binary, seeds: 2), testPerSite: 20));
        var ids = page.Descendants().Attributes("id").Select(a => a.Value).ToArray();
        Assert.Equal(ids.Length, ids.Distinct().Count());
        Assert.All(page.Descendants("a"), a => Assert.Contains(a.Attribute("href")!.Value[1..], ids));
        var pictures = Section(page, "summary").Descendants("svg").ToList();
        Assert.All(pictures, picture => Assert.NotEmpty(picture.Attribute("aria-label")!.Value));
        Assert.All(page.Descendants("svg").Except(pictures),
            s => Assert.All([s.Element("title")!, s.Element("desc")!], e => Assert.NotEqual("", e.Value)));
        Assert.DoesNotContain("NaN", page.Root!.Value);
    }

    [Fact]
    public void A_hostile_title_is_text_and_nothing_else()
    {
        const string Title = "<script>alert('x')</script> & \"quotes\" ]]> \u0001 <!-- \uD83D\uDD2C";
        var protocol = ExampleStudies.Protocol(Binary, title: Title, seeds: 1);
        protocol =
            protocol with { Question = Title, Caution = Title, Sites = [.. protocol.Sites.Select(s => s with { Name = "<b>" + s.Id })] };
        var page = Write(ExampleReports.Model(protocol, testPerSite: 20));
        Assert.Empty(page.Descendants("script"));
        var heading = page.Descendants("h1").Single();
        Assert.False(heading.HasElements);
        Assert.StartsWith("<script>alert('x')</script> & \"quotes\"", heading.Value);
        Assert.EndsWith("\uD83D\uDD2C", heading.Value);
        Assert.Contains("<b>north", page.Root!.Value);
    }

    [Fact]
    public void Where_it_is_worse_the_report_says_no()
    {
        var page = Write(ExampleReports.Model(ExampleStudies.Protocol(Binary, seeds: 5), federatedGain: -1.3));
        Assert.Equal("worse", Answer(page));
    }

    [Fact]
    public void A_model_at_chance_is_called_that_in_the_answer()
    {
        var page = Write(ExampleReports.Model(ExampleStudies.Protocol(Binary, seeds: 5), federatedGain: -1.3));
        var headline = FindAnswer(page).Element("p")!.Value;
        var answer = VerdictText.GetHeadline(VerdictKind.Worse);
        Assert.Equal($"{answer[..^1]}, and its AUC may be 0.5 or lower.", headline);
    }

    [Fact]
    public void Where_it_is_better_the_report_says_yes()
    {
        var page = Write(ExampleReports.Model(ExampleStudies.Protocol(Binary, seeds: 5), federatedGain: 1.5));
        Assert.Equal("better", Answer(page));
    }

    [Fact]
    public void Where_the_interval_holds_zero_the_report_says_not_shown()
    {
        var page = Write(ExampleReports.Model(ExampleStudies.Protocol(Binary, seeds: 1), federatedGain: 0.1, testPerSite: 15));
        Assert.Equal("notshown", Answer(page));
    }

    [Fact]
    public void One_hospital_alone_cannot_answer()
    {
        var page = Write(
            ExampleReports.Model(ExampleStudies.Protocol(Binary, sites: 1, seeds: 1), testPerSite: 20));
        Assert.Equal("unknown", Answer(page));
    }

    [Fact]
    public void Patients_with_one_outcome_give_no_answer_and_no_figure()
    {
        var protocol = ExampleStudies.Protocol(Binary, seeds: 1);
        var oneClass = ExampleStudies.Predictions(protocol, testPerSite: 10)
            .Select(t => t with { Rows = [.. t.Rows.Select(r => r with { Outcome = 1 })] }).ToImmutableArray();
        var page = Write(ExampleReports.Model(protocol, oneClass));
        Assert.Equal("unknown", Answer(page));
        Assert.DoesNotMatch(@"AUC \d", Section(page, "summary").Value);
    }

    [Fact]
    public void A_model_that_diverged_leaves_a_report_all_the_same()
    {
        var protocol = ExampleStudies.Protocol(new SurvivalTask("t", "e"), seeds: 1);
        var broken = ExampleStudies.Predictions(protocol, testPerSite: 10).Select(t => t.Arm == ArmNames.Federated
            ? t with { Rows = [.. t.Rows.Select(r => r with { Scores = [float.NaN] })] } : t).ToImmutableArray();
        var page = Write(ExampleReports.Model(protocol, broken));
        Assert.Equal("unknown", Answer(page));
        Assert.DoesNotContain("NaN", page.Root!.Value);
    }

    [Fact]
    public void Small_cells_are_withheld_and_cannot_be_worked_out()
    {
        var page = Write(ExampleReports.Model(ExampleStudies.Protocol(Binary, minimumCell: 25, seeds: 1), testPerSite: 40));
        Assert.Contains("3 of 3 have no result of their own", Section(page, "limits").Value);
        var sites = Section(page, "participation").Descendants("table").First().Descendants("tr").Skip(1).ToArray();
        Assert.All(sites.SkipLast(1),
            r => Assert.All(r.Elements("td").TakeLast(2), c => Assert.Matches(@"^\d+ / (\d+|withheld)$", c.Value)));
        Assert.Contains(sites, r => r.Elements("td").TakeLast(2).All(c => c.Value.EndsWith("withheld", StringComparison.Ordinal)));
        Assert.All(sites[^1].Elements("td").TakeLast(2), c => Assert.Equal("", c.Value));
        Assert.DoesNotContain("3 rows in no split", page.Root!.Value);
    }

    [Fact]
    public void A_run_that_fell_short_is_not_hidden()
    {
        var page = Write(ExampleReports.Model(ExampleStudies.Protocol(Binary, seeds: 2), testPerSite: 15));
        var section = Section(page, "rounds").Value;
        Assert.Contains("1 of 4 federated runs", Section(page, "participation").Value);
        Assert.Contains("18 of 20, 2 late", section);
        Assert.Contains("no progress for four of its own steps", section);
    }

    [Fact]
    public void A_study_without_curves_traffic_or_participation_is_still_a_report()
    {
        var model = ExampleReports.Model(ExampleStudies.Protocol(Binary, seeds: 1),
            testPerSite: 15) with
        { Course = new() };
        Assert.Empty(Section(Write(model), "learning").Descendants("svg"));
    }

    [Fact]
    public void Synthetic_data_and_the_negative_control_are_named_first()
    {
        var protocol = ExampleStudies.Protocol(Binary, seeds: 1);
        protocol = protocol with { Reporting = protocol.Reporting with { PermuteOutcome = true } };
        var page = Write(ExampleReports.Model(protocol, testPerSite: 15) with { Course = new() { SyntheticData = true } });
        Assert.Contains("Negative control.", page.Descendants("header").Single().Value);
        var limits = Section(page, "limits").Elements("ul").Last().Elements("li").Select(l => l.Value).ToArray();
        Assert.Contains("computer-generated", limits[0]);
        Assert.Contains("negative control", limits[1]);
    }

    [Fact]
    public void Many_long_warnings_are_named_in_the_summary_and_follow_it_in_full()
    {
        var wordy = string.Join(' ', Enumerable.Repeat("word", 300));
        var model = ExampleReports.Model(ExampleStudies.Protocol(Binary, seeds: 1) with { Question = wordy }, testPerSite: 15);

        var page = Write(model with
        {
            Figures = model.Figures with { LeakWarning = wordy },
            Course = model.Course with { Doubts = [.. Enumerable.Range(1, 30).Select(i => $"{i} {wordy}")] },
        });

        Assert.Contains("31 warnings A predictor may give away the outcome.", Section(page, "summary").Value);
        Assert.Equal(31, Section(page, "summary").ElementsAfterSelf().First().Elements("p").Count(notice => notice.Value.Contains(wordy)));
    }

    private XDocument Write(ReportModel model)
    {
        var path = PathOf(ReportWriter.FileName);
        FirstPageRules.AssertKept(ReportWriter.Write(path, PublicRecord.Of(model, FindingsReader.Read(model))));
        return XDocument.Parse(File.ReadAllText(path)["<!DOCTYPE html>\n".Length..]);
    }

    private static string Answer(XDocument page) => FindAnswer(page).Attribute("class")!.Value["key-result ".Length..];

    private static XElement FindAnswer(XDocument page) =>
        Section(page, "summary").Descendants("div").Single(answer => answer.Element("h3")?.Value == VerdictText.Question);

    private static XElement Section(XDocument page, string id) => page.Descendants("section").Single(s => s.Attribute("id")!.Value == id);
}
