namespace Lamella.Evidence.Tests;

/// <summary>A name means one number, and a report claims only what it has.</summary>
public sealed class OneNumberTests : FolderTests
{
    private static readonly StudyProtocol Tallied =
        TrainingWays.Of("perturbed-tallied", "reporting.bootstrap=10", "analyses.adjustFor=[age, grade]");

    [Fact]
    public void A_missing_figure_within_hospitals_raises_no_doubt()
    {
        var findings = ExampleReports.Find(CreateReport());
        var figures = findings.Figures.RemoveAll(figure => figure.Kind == FigureKind.WithinHospitals);

        var answer = new AccuracyAnswer(new ReportView(Tallied, findings with { Figures = figures })).Read();

        Assert.EndsWith(").", answer.Headline);
        Assert.Contains("A figure within hospitals would need more patients", string.Concat(answer.Sentences));
    }

    [Fact]
    public void Each_ratio_says_what_it_is_adjusted_for()
    {
        StudyFiles.Write(Folder, [CreateReport()]);

        var lastColumn = File.ReadLines(PathOf("effects.csv")).Select(line => line.Split(',')[^1].Trim('"'));

        Assert.Equal(["adjustedFor", "hospital", "hospital", "hospital; grade", "hospital; age"], lastColumn);
        Assert.Contains("one regression on age and grade", File.ReadAllText(PathOf(ReportWriter.FileName)));
    }

    [Fact]
    public void Exact_counts_meet_the_checklists()
    {
        StudyFiles.Write(Folder, [CreateReport()]);

        Assert.All(["20a", "20b", "21"], item => Assert.DoesNotContain("exact counts", ReadItem(TripodChecklist.FileName, item).Authors));
        Assert.All(["12", "13"], item => Assert.DoesNotContain("exact counts", ReadItem(RemarkChecklist.FileName, item).Authors));
        Assert.All(["12e", "23a", "23b"], item => Assert.Empty(ReadItem(TripodChecklist.FileName, item).Authors));
    }

    [Fact]
    public void A_checklist_cites_no_withheld_result()
    {
        var protocol = ExampleStudies.Protocol(new BinaryTask("y", "yes"), minimumCell: 500, seeds: 1);

        StudyFiles.Write(Folder, [ExampleReports.Model(protocol, testPerSite: 10)]);

        Assert.All(["12d", "23a", "23b"], item => Assert.Empty(ReadItem(TripodChecklist.FileName, item).Place));
        Assert.Contains("calibration", ReadItem(TripodChecklist.FileName, "12e").Authors);
    }

    private static ReportModel CreateReport() => ExampleReports.Model(Tallied);

    private ChecklistItem ReadItem(string file, string item)
    {
        var rows = File.ReadLines(PathOf(file)).Select(line => line.Split('|', StringSplitOptions.TrimEntries));
        var cells = rows.Single(row => row.ElementAtOrDefault(1) == item);
        return new ChecklistItem(item, cells[2], cells[3], cells[4]);
    }
}
