namespace Lamella.EndToEnd.Tests;

/// <summary>A test set and external hospitals in drafted studies, and what the first page says.</summary>
public sealed class HeldOutReportTests : DraftTests
{
    private const string NoBaselines = "baselines={local: false, ensemble: false, pooled: false}";
    private const string Omission = "The test set is not counted here";

    [Fact]
    public async Task Each_group_has_the_figure_of_its_own_patients_and_the_strictest_leads()
    {
        // The marker works in training, is useless in the test set, and is reversed and shifted far away at the external hospitals.
        var study = DraftTable(
            [new("a", 90, "train", 2), new("a", 50, "test", 0), new("b", 60, "train", 2), new("b", 30, "val", 2), new("b", 60, "test", 0),
                new("c", 1, "test", 0), new("x", 70, "train", -2, Shift: 3), new("y", 60, "test", -2, Shift: 3)],
            "--external", "x", "y");

        var outcome = await SimulateAsync(study, NoBaselines);

        var findings = ReadFindings(outcome);
        var rows = PredictionsCsv.Read(FindPredictions(outcome)).Rows;
        AssertFigure(FigureKind.Overall, 180, rows.Where(row => row.Split == "out-of-fold"));
        AssertFigure(FigureKind.TestSet, 111, rows.Where(row => row is { Split: "test", Site.Value: "a" or "b" or "c" }));
        AssertFigure(FigureKind.External, 130, rows.Where(row => row.Site.Value is "x" or "y"));
        Assert.StartsWith("On the 130 patients of 2 hospitals that did not train", findings.Accuracy!.Headline);
        Assert.Contains("relapse (yes against no)", findings.Accuracy.Sentences[0]);
        Assert.Equal(421, findings.Patients);
        Assert.DoesNotContain(Omission, File.ReadAllText(Path.Combine(outcome.Folder, ReportWriter.FileName)));
        Assert.All(findings.Groups, group => Assert.Equal(group.Flow!.Tested, group.Outcomes.Sum()));
        Assert.All(findings.Groups, group => Assert.Equal(100, group.Characteristics.TakeLast(2).Sum(row => row.Percent)));
        Assert.All(["test-set-roc", "external-calibration"], name => Assert.True(File.Exists($"{outcome.Folder}/figures/{name}.svg")));

        void AssertFigure(FigureKind kind, int patients, IEnumerable<PredictionRow> predictions)
        {
            var figure = findings.Figures.Find(kind)!;
            var scored = PredictionTable.Score([.. predictions]);
            Assert.Equal((patients, patients), (figure.Patients, scored.Count));
            Assert.Equal(RocAuc.Of(scored.Scores, scored.Outcome)!.Value, figure.Value!.Value, tolerance: 0.02);
        }
    }

    [Fact]
    public async Task The_test_set_has_no_part_in_the_model()
    {
        Patients[] training = [new("a", 40, "train", 2), new("b", 40, "train", 2), new("c", 40, "train", 2)];
        var study = DraftTable([.. training, new("a", 40, "test", 2)]);
        var before = await SimulateAsync(study, NoBaselines);
        WriteTable([.. training, new("a", 40, "test", -2, Shift: 1)]);

        var after = await SimulateAsync(study, NoBaselines, "reporting.bootstrap=21");

        Assert.Equal(before.Results.Runs[0].ModelSha256, after.Results.Runs[0].ModelSha256);
        Assert.InRange(ReadFindings(after).Figures.Find(FigureKind.TestSet)!.Value!.Value, 0, 0.4);
    }

    [Fact]
    public async Task A_small_group_sends_only_its_size_and_a_tiny_hospital_is_not_shown_to_its_only_partner()
    {
        var study = DraftTable(
            [new("a", 60, "train", 2), new("b", 60, "train", 2), new("a", 19, "test", 2), new("x", 60, "test", 2), new("y", 2, "test", 2)],
            "--external", "x", "y");

        var outcome = await SimulateAsync(study, NoBaselines);

        var findings = ReadFindings(outcome);
        var totals = File.ReadLines(Path.Combine(outcome.Folder, "totals.csv")).Select(line => line.Split(','));
        var ofTestSet = totals.Where(cells => cells[1].StartsWith("test-set:", StringComparison.Ordinal) && cells[1] != "test-set:size");
        Assert.InRange(ofTestSet.Max(cells => double.Parse(cells[3])), 0, 6);
        Assert.Contains("20 patients in all", findings.Figures.FindAbsence(FigureKind.TestSet));
        Assert.Contains(Omission, File.ReadAllText(Path.Combine(outcome.Folder, ReportWriter.FileName)));
        Assert.StartsWith("On the 60 patients of 1 of 2 hospitals", findings.Accuracy!.Headline);
        Assert.Contains(findings.Warnings, warning => warning.Text.Contains("cannot hide it"));
    }

    [Fact]
    public void A_policy_without_totals_refuses_a_simulation()
    {
        var study = DraftTable([new("a", 60, "train", 2), new("b", 60, "train", 2), new("a", 40, "test", 2)]);
        File.WriteAllText(PathOf("policy.yaml"), System.Text.RegularExpressions.Regex.Replace(
            OpenPolicy.Agreed, "(?m)^metrics:.*", "metrics: [test-metrics]"));

        string[] simulate = ["simulate", study.File, "--data", Folder, "--out", PathOf("out"), "--policy", PathOf("policy.yaml")];

        var refusal = Assert.ThrowsCode(ErrorCodes.PolicyRefused, () => study.Run(simulate), "metrics: the study requires analyses");

        Assert.Contains("add analyses to the metrics of its policy", refusal.Remedy);
    }

    [Fact]
    public async Task The_bold_sentence_says_that_the_figure_reflects_the_hospital()
    {
        var study = DraftTable([new("a", 150, "", 0, Shift: -1.5, Level: -1.2), new("b", 150, "", 0, Shift: 1.5, Level: 1.2)]);

        var outcome = await SimulateAsync(study, NoBaselines);

        Assert.Contains("which mostly reflects the hospital", ReadFindings(outcome).Accuracy!.Headline);
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task The_figures_of_the_models_differ_by_the_printed_difference_in_every_group()
    {
        var study = Draft(WithSlides(4, 60, 60, 50, 50), "--external", "h2", "h3");

        var outcome = await SimulateAsync(study, [.. ShortNetwork, NoBaselines]);

        var findings = ReadFindings(outcome);
        Assert.Equal(2, findings.Groups.Length);
        foreach (var group in findings.Groups)
        {
            var gain = group.Figures.Find(FigureKind.MinusClinicalModel)!.Value!.Value;
            Assert.Equal(group.Figures.Find(FigureKind.WithinHospitals)!.Value!.Value, group.ClinicalWithin!.Value + gain, 1e-9);
            Assert.NotEmpty(group.ClinicalCurves!.NetBenefit);
        }

        Assert.All(outcome.Findings.AllFigures.Models, model => Assert.Equal(100, model.HeldOut.Single().Patients));
        Assert.EndsWith("score,slide_score", File.ReadLines(FindPredictions(outcome)).First());
    }

    private static string FindPredictions(StudyOutcome outcome) => Directory.GetFiles(Path.Combine(outcome.Folder, "predictions")).Single();

    private static ReportFindings ReadFindings(StudyOutcome outcome) =>
        ResultsFile.Read<ReportFindings>(Path.Combine(outcome.Folder, ReportFindings.FileName));

    private DraftedStudy DraftTable(Patients[] groups, params string[] options)
    {
        WriteTable(groups);
        var study = Create();
        study.Draft(["--table", PathOf("patients.csv"), "--site", "hospital", "--outcome", "relapse", .. options]);
        return study;
    }

    private void WriteTable(Patients[] groups)
    {
        var random = new Random(2);
        List<string> lines = ["patient_id,hospital,marker,split,relapse"];
        foreach (var group in groups.SelectMany(group => Enumerable.Repeat(group, group.Count)))
        {
            var marker = (4 * random.NextDouble()) - 2;
            var risk = 1 / (1 + Math.Exp(-group.Level - (group.Effect * marker)));
            var relapse = random.NextDouble() < risk ? "yes" : "no";
            lines.Add($"P{lines.Count:000},{group.Hospital},{20 + marker + group.Shift:0.00},{group.Mark},{relapse}");
        }

        File.WriteAllLines(PathOf("patients.csv"), lines);
    }

    private sealed record Patients(string Hospital, int Count, string Mark, double Effect, double Shift = 0, double Level = 0);
}
