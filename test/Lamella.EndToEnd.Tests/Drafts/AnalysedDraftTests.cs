using System.Text.RegularExpressions;

namespace Lamella.EndToEnd.Tests;

/// <summary>Drafts whose reports have ratios, risk groups and subgroups.</summary>
public sealed class AnalysedDraftTests : DraftTests
{
    private const string NoBaselines = "baselines={local: false, ensemble: false, pooled: false}";

    [Fact]
    public async Task An_adjusted_ratio_finds_the_true_effects_where_a_hospital_confounds_them()
    {
        var study = DraftTable([500, 300, 30, 4], isSurvival: false);

        var outcome = await SimulateAsync(study, NoBaselines);

        var adjusted = Read(outcome, "effects.csv").Where(row => row["analysis"] == "adjusted").ToDictionary(row => row["term"]);
        Assert.Equal(["nodes", "age", "echo"], adjusted.Keys);
        Assert.All(adjusted.Values, row => Assert.Equal("834", row["patients"]));
        AssertCovers(adjusted["nodes"], Math.E);
        AssertCovers(adjusted["echo"], 1);
        Assert.InRange(Number(Read(outcome, "effects.csv").Single(row => row["analysis"] == "alone" && row["term"] == "echo"), "low"), 1,
            9);
        Assert.Equal(834, Read(outcome, "subgroups.csv").Where(row => row["variable"] == "nodes").Sum(row => Number(row, "patients")), 8.0);
        Assert.All((string[])["effects.pdf", "subgroups.svg", "subgroup-effects.pdf"], name =>
            Assert.True(File.Exists(Path.Combine(outcome.Folder, "figures", name))));
        Assert.All((string[])["models", "effects", "subgroups", "forest"], name =>
            Assert.Contains($"{name}-narrow", File.ReadAllText(outcome.ReportFile)));
        Assert.Equal(20, File.ReadLines(Path.Combine(outcome.Folder, "remark.md"))
            .Count(line => Regex.IsMatch(line, @"^\| \d+ \|.*\|.*\w.*\|$")));
    }

    [Fact]
    public void A_draft_does_not_adjust_for_two_codes_that_together_single_out_patients_without_events()
    {
        string Row(int i) => $"P{i},h{i % 3},{(i % 5 < 2 ? "a" : "b")},{(i % 5 < 3 ? "a" : "b")},{(i % 5 != 2 && i % 7 < 3 ? 1 : 0)}";
        File.WriteAllLines(PathOf("nested.csv"), ["patient,hospital,first,second,response", .. Enumerable.Range(0, 600).Select(Row)]);
        var study = new DraftedStudy(Cli.Commands.All, PathOf("nested.yaml"), Folder);

        study.Draft("--table", PathOf("nested.csv"), "--site", "hospital");

        var protocol = ProtocolReader.ReadOrThrow(study.File);
        Assert.Equal(2, protocol.Inputs.Clinical.Length);
        Assert.Equal("first", Assert.Single(protocol.Analyses!.AdjustFor!.Value));
    }

    [Fact]
    public async Task Risk_groups_together_survive_as_all_patients_do_and_external_hospitals_stand_apart()
    {
        var study = DraftTable([400, 300, 200, 450], isSurvival: true, "--external", "h3");

        var outcome = await SimulateAsync(study, NoBaselines, "analyses.times=[6, 12, 24]", "analyses.riskGroups=2");

        var table = File.ReadLines(PathOf("patients.csv")).Skip(1).Select(line => line.Split(',')).ToList();
        foreach (var part in Read(outcome, "survival.csv").GroupBy(row => row["hospitals"]))
        {
            var patients = table.FindAll(row => row[1] == "h3" == (part.Key == "external"));
            var (start, year) = (part.Where(row => row["time"] == "0").ToList(), part.Where(row => row["time"] == "12").ToList());
            var exact = KaplanMeier.Of([.. patients.Select(row => float.Parse(row[^2]))],
                [.. patients.Select(row => float.Parse(row[^1]))]);
            Assert.Equal(patients.Count, start.Sum(row => Number(row, "atRisk")), 6.0);
            Assert.Equal(exact.Last(step => step.Time <= 12).Survival,
                start.Zip(year, (first, later) => Number(first, "atRisk") * Number(later, "survival")).Sum() / patients.Count, 0.025);
            Assert.InRange(Number(year[0], "survival") - Number(year[1], "survival"), 0.1, 1);
        }

        Assert.Equal([("training", "2"), ("external", "1")],
            Read(outcome, "log-rank.csv").Select(row => (row["hospitals"], row["varianceFactor"])));
        Assert.All(Read(outcome, "log-rank.csv"), row => Assert.InRange(Number(row, "p"), 0, 0.001));
        Assert.All(Read(outcome, "effects.csv").Where(row => row["analysis"] == "adjusted" && row["term"] == "nodes"), row =>
            AssertCovers(row, Math.E));
    }

    [Fact]
    public async Task The_passport_carries_the_cut_offs_of_the_report_into_a_validation()
    {
        var study = DraftTable([200], isSurvival: true);
        var outcome = await SimulateAsync(study);

        study.Run("study", "evaluate", outcome.Folder, "--sites", "elm", "--agreement", "--out", PathOf("later.yaml"));

        var cut = Assert.Single(PassportFolder.Open(Path.Combine(outcome.Folder, "passport")).Passport.RiskCuts!.Value);
        Assert.Equal([cut], ProtocolReader.ReadOrThrow(PathOf("later.yaml")).Analyses!.RiskCuts!.Value);
        var report = File.ReadAllText(outcome.ReportFile);
        Assert.Contains($"After rescaling, that is {cut:0.00##}".Replace('-', '\u2212'), report);
        Assert.Contains("Proportional hazards: All adjusted terms", report);
        Assert.Contains("AUC at 12 months", report);
        Assert.Contains("test of proportional hazards", File.ReadAllText(Path.Combine(outcome.Folder, "remark.md")));
    }

    [Fact]
    public async Task A_guarantee_gives_each_group_a_figure_and_only_external_patients_their_survival()
    {
        var outcome = await SimulateAsync(DraftTable([400, 1, 200], isSurvival: true, "--external", "h2"), "privacy={epsilon: 5}");

        var all = outcome.Findings.AllFigures.Arms.Single(s => s is { Strategy: "regression", Scope.Kind: FigureKind.Overall });
        Assert.InRange(Federated(outcome, MetricNames.CIndex)!.Value, all.Low!.Value, all.High!.Value);
        Assert.Contains("that did not train, the released model on clinical data reached", File.ReadAllText(outcome.ReportFile));
        Assert.Equal(
            ["outcomes", "fine-times", "centre", "follow-up", "risk-cut", "excess", "tied-times", "rough", "life-table", "influence"],
            Read(outcome, "totals.csv").Select(row => row["tally"].Split(':')[^1]).Distinct());
    }

    [Fact]
    public async Task Slides_with_a_lesion_add_to_the_clinical_data()
    {
        var study = Draft(WithSlides(4, 120, 100, 80), "--head", "linear");

        var outcome = await SimulateAsync(study, NoBaselines);

        var effect = outcome.Findings.AllFigures.SlideEffect!;
        Assert.Equal(VerdictKind.Better, effect.Verdict);
        Assert.InRange(effect.Patients, 255, 300);
        Assert.Contains("the slide score is associated with the outcome beyond the clinical data", File.ReadAllText(outcome.ReportFile));
    }

    [Theory]
    [InlineData("analyses={}")]
    [InlineData("analyses.adjustFor=[]")]
    [InlineData("analyses.subgroups=[{variable: age, cuts: [0, 50.5]}]")]
    public void The_protocol_beside_the_results_reads_back_as_the_same_study(string setting)
    {
        var protocol = ProtocolReader.ReadOrThrow(DraftTable([60, 60, 60], isSurvival: true).File, [setting]);

        var written = ProtocolReader.Read(ProtocolYaml.Write(protocol, protocol.Seeds)).Protocol!;

        Assert.Equal(ProtocolEncoding.Hash(protocol), ProtocolEncoding.Hash(written));
    }

    [Fact]
    public async Task The_summary_says_that_the_adjusted_ratio_is_withheld()
    {
        var study = Draft(WithSlides(4, 60, 60), "--head", "linear").WithSingleSplit();
        var term = ProtocolReader.ReadOrThrow(study.File, []).Inputs.Clinical[0];

        var outcome = await SimulateAsync(study, NoBaselines, "seeds=[1]", "split.testShare=0.15", $"analyses.adjustFor=[{term}]");

        Assert.Null(outcome.Findings.AllFigures.SlideEffect);
        Assert.Contains("adjusted ratio of the slide score is withheld", File.ReadAllText(outcome.ReportFile));
    }

    [Theory]
    [InlineData("analyses.times=[1, 2, 3]", true)]
    [InlineData("analyses.times=[365, 730]", true)]
    [InlineData("analyses.times=[6, 12, 120]", false)]
    [InlineData("analyses.subgroups=[{variable: age, cuts: [18250]}]", true)]
    [InlineData("analyses.subgroups=[{variable: age, cuts: [40]}]", false)]
    public void Times_and_cuts_in_another_unit_get_a_warning(string setting, bool isDoubted)
    {
        var study = DraftTable([60, 60, 60], isSurvival: true);

        var check = study.Run("study", "check", study.File, "--set", setting);

        Assert.Equal((0, isDoubted), (check.Exit, check.Text.Contains("may have another unit")));
    }

    [Theory]
    [InlineData("analyses.adjustFor=[Age, nodes]", "'Age' does not fit")]
    [InlineData("analyses.subgroups=[{variable: nodes}, {variable: sex}]", "'sex' does not fit")]
    [InlineData("analyses.adjustFor=[age, height]", "age, nodes")]
    [InlineData("analyses.adjustFor=[outcome]", "without the outcome")]
    [InlineData("analyses.subgroups=[{variable: age}]", "{variable: age, cuts: [50]}")]
    [InlineData("analyses.subgroups=[{variable: age, cuts: [60, 50]}]", "rising cuts")]
    [InlineData("analyses.riskGroups=3", "for survival")]
    [InlineData("analyses.riskCuts=[0.5]", "in the test of a survival model")]
    [InlineData("analyses.mergeCodes=[{variable: nodes, codes: [positive, many]}]", "'nodes=many' does not fit")]
    [InlineData("analyses.times=[2, 1]", "rising times")]
    public void An_invalid_analysis_is_refused_with_what_is_allowed(string setting, string allowed)
    {
        var refused = DraftTable([60, 60, 60], isSurvival: false).Check("--set", setting);

        Assert.NotEqual(0, refused.Exit);
        Assert.Contains(allowed, refused.Text);
    }

    private static double Number(Dictionary<string, string> row, string column) => double.Parse(row[column]);

    private static void AssertCovers(Dictionary<string, string> row, double ratio) =>
        Assert.InRange(ratio, Number(row, "low"), Number(row, "high"));

    private static List<Dictionary<string, string>> Read(StudyOutcome outcome, string name) =>
        File.ReadAllLines(Path.Combine(outcome.Folder, name)).Select(line => line.Split(',')).ToList() is [var heads, .. var rows]
            ? rows.ConvertAll(row => heads.Zip(row).ToDictionary()) : [];

    /// <summary>
    /// Nodes multiply the risk by e. The echo follows the nodes and does nothing, and the twin repeats them. Large hospitals have more of
    /// both.
    /// </summary>
    private DraftedStudy DraftTable(int[] sizes, bool isSurvival, params string[] options)
    {
        var (stream, lines) = (new DrawSource("analysed", null).Open(1, Purposes.Synthetic), new List<string>());
        foreach (var (hospital, size) in sizes.Index())
        {
            for (var i = 0; i < size; i++)
            {
                var (age, nodes) = (stream.NextGaussian(), stream.NextDouble() < (hospital == 0 ? 0.7 : 0.3) ? 1 : 0);
                var risk = (0.6 * age) + nodes + (hospital == 0 ? 0 : -1);
                var (time, end) = (-25 * Math.Log(1 - stream.NextDouble()) / Math.Exp(risk), 1 + (60 * stream.NextDouble()));
                var echo = 20 + (3 * ((1.5 * nodes) + stream.NextGaussian()));
                lines.Add($"p{lines.Count},h{hospital},{60 + (10 * age):0.0},{(nodes == 1 ? "positive,b" : "negative,a")},{echo:0.0},"
                    + (isSurvival ? $"{Math.Min(time, end) + 0.01:0.00},{(time < end ? 1 : 0)}"
                    : stream.NextDouble() < 1 / (1 + Math.Exp(-risk)) ? "1" : "0"));
            }
        }

        File.WriteAllLines(PathOf("patients.csv"),
            lines.Prepend($"patient,hospital,age,nodes,twin,echo,{(isSurvival ? "months,died" : "outcome")}"));
        var study = Create();
        study.Draft(["--table", PathOf("patients.csv"), "--site", "hospital", .. options]);
        return study;
    }
}
