namespace Lamella.Consoles.Tests;

/// <summary>The public report of a pilot describes no small group of a cohort that was added to it.</summary>
[Trait("Tier", "long")]
public sealed class PublicCohortTests : ProjectTests
{
    private const string Header = "patient,age,response,grade,hospital";

    private string Results => Path.Combine(Pilot, "results");

    [Theory]
    [InlineData("birch", "hospital")]
    [InlineData("alder", "none")]
    public async Task A_cohort_is_cleared_like_the_training_patients_and_a_small_one_leaves_no_public_report(string last, string site)
    {
        var own = Enumerable.Range(0, 80).ToList();
        WriteTable(Table, Header, own, i => Describe(i, isHighGrade: i % 3 == 0, hospital: i < 40 ? "alder" : last));
        WriteBags("features", own);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age", "grade", "--site", site);

        // Two of these patients have a high grade, and three are at the last hospital.
        await ValidateAsync("second", Enumerable.Range(100, 63), i => Describe(i, isHighGrade: i < 102, hospital: $"h{(i - 100) / 30}"),
            "--site", "hospital");

        var exact = ReadCohort(FileAudiences.MembersFindings);
        var shown = ReadCohort(ReportFindings.FileName);
        Assert.Contains(2, ListCounts(exact));
        Assert.DoesNotContain(ListCounts(shown), count => count is > 0 and < 5);
        Assert.Equal(2, exact.CalibrationByHospital!.Value.Length);
        Assert.Null(shown.CalibrationByHospital);
        Assert.Equal([31, 32], shown.Outcomes);
        var above = shown.Curves.Classes[0].Roc.Select(point => (int)Math.Round((point.X * 31) + (point.Y * 32))).ToList();
        Assert.InRange(above.Zip(above.Skip(1), (before, after) => after - before).Min(), 5, 9);
        Assert.Contains("- `report.html`", ReadPublicFiles());

        // The pilot's table, less that of one cohort, would count the patients of the others.
        var ofCohort = Path.Combine(Pilot, "cohorts", "second", "results");
        Assert.DoesNotContain("- `", ReadPublicFiles(ofCohort));

        // Three of these patients respond, which the figures of both cohorts would tell.
        var said = await ValidateAsync("third", [300, 302, 304, .. Enumerable.Range(150, 20).Select(i => (2 * i) + 1)],
            i => Describe(i, isHighGrade: i % 3 == 0, hospital: "cedar"));

        Assert.DoesNotContain("- `", ReadPublicFiles());
        Assert.DoesNotContain("- `", ReadPublicFiles(Path.Combine(Pilot, "cohorts", "third", "results")));
        Assert.Contains("for members only", ReadReport(Pilot));
        Assert.Matches("its cohort .third. has only a few patients", said);

        Directory.Delete(Path.Combine(Pilot, "cohorts", "third"), recursive: true);
        Directory.Delete(Path.Combine(Results, "cohorts", "third"), recursive: true);
        await RunPilotAsync("features");

        Assert.Contains("- `report.html`", ReadPublicFiles());
    }

    [Fact]
    public async Task A_colleague_with_several_hospitals_gets_exact_figures_and_a_cleared_report()
    {
        var own = Enumerable.Range(0, 80).ToList();
        WriteTable(Table, Header, own, i => Describe(i, isHighGrade: i % 3 == 0, hospital: "alder"));
        WriteBags("features", own);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age", "grade");
        var passport = PathOf("passport");
        Directory.Move(Path.Combine(Results, "passport"), passport);
        var others = Enumerable.Range(100, 63).ToList();
        WriteTable(PathOf("second.csv"), Header, others, i => Describe(i, isHighGrade: i < 102, hospital: $"h{(i - 100) / 30}"));
        WriteBags("second", others);

        await RunAsync(typed: null, "validate", passport, "--slides", PathOf("second"), "--table", PathOf("second.csv"),
            "--site", "hospital", "--out", PathOf("mine"));

        var exact = ResultsFile.Read<ReportFindings>(PathOf("mine", "results", FileAudiences.MembersFindings));
        var shown = ResultsFile.Read<ReportFindings>(PathOf("mine", "results", ReportFindings.FileName));
        Assert.Equal([31, 32], exact.Groups[0].Outcomes);
        Assert.Contains(2, ListCounts(exact.Groups[0]));
        Assert.DoesNotContain(ListCounts(shown.Groups[0]), count => count is > 0 and < 5);
        Assert.Contains("- `report.html`", ReadPublicFiles(PathOf("mine", "results")));
        var report = File.ReadAllText(PathOf("mine", "results", FileAudiences.MembersReport));
        Assert.Contains("stratified by hospital", report);
        Assert.DoesNotMatch("were doubled|(pooled|federated) model\\b", report);
    }

    private static string Describe(int patient, bool isHighGrade, string hospital) =>
        $"{DescribePatient(patient)},{(isHighGrade ? "high" : "low")},{hospital}";

    private static List<int?> ListCounts(GroupFindings group) =>
        [.. group.CountedCharacteristics!.Value.Select(row => row.Patients?.Value)];

    private Task<string> ValidateAsync(string name, IEnumerable<int> patients, Func<int, string> row, params string[] options)
    {
        WriteTable(PathOf($"{name}.csv"), Header, patients, row);
        WriteBags(name, patients);
        return RunAsync(typed: null, ["validate", Pilot, "--slides", PathOf(name), "--table", PathOf($"{name}.csv"), .. options]);
    }

    private GroupFindings ReadCohort(string file) =>
        ResultsFile.Read<ReportFindings>(Path.Combine(Results, file)).Groups.Single(group => group.IsOfAddedCohorts);

    private string ReadPublicFiles(string? results = null) =>
        File.ReadAllText(Path.Combine(results ?? Results, SharingNote.FileName)).Split("## ")[1];
}
