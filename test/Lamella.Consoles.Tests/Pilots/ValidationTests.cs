using System.Text.RegularExpressions;

namespace Lamella.Consoles.Tests;

[Trait("Tier", "long")]
public sealed class ValidationTests : ProjectTests
{
    private const int Tested = 30;

    private static readonly IEnumerable<int> Others = Enumerable.Range(100, Tested);

    private string Second => PathOf("second.csv");

    private string Cohort => Path.Combine(Pilot, "cohorts", "second");

    [Fact]
    public async Task A_cohort_joins_the_report_without_those_who_trained_and_nobody_counts_twice()
    {
        await RunFirstStudyAsync();

        // Two patients of the pilot return under other ids, and another has her id with a new slide.
        WriteTable(Second, "patient,age,response", [.. Others, 200, 201, 5], DescribePatient);
        WriteBags("second", Others);
        WriteBags("second", [0, 1], name: patient => IdOf(200 + patient));
        WriteBags("second", [5], encoder: 9);
        Assert.Matches("(?s)'K-005'.*--equal-ids same", await ValidateAsync(typed: null, Pilot, Second));
        var output = await ValidateAsync(typed: "same\n", Pilot, Second);

        Assert.Contains("Left out: 3 patients (trained the model)", output);
        var external = ReadFigure(Pilot, "external");
        Assert.Equal(Tested, external.GetProperty("patients").GetInt32());
        Assert.Equal(RecomputeAuc(), external.GetProperty("value").GetDouble(), 1e-6);
        Assert.Equal(RecomputeAuc(), ReadFigure(Cohort, "overall").GetProperty("value").GetDouble(), 1e-6);
        Assert.DoesNotContain(Folder.Trim('/'), ReadReport(Cohort));

        var corrected = PathOf("corrected.csv");
        WriteTable(corrected, "patient,age,response", Others.Skip(4), DescribePatient);
        var twice = await ValidateAsync(typed: null, Pilot, corrected);
        Assert.Equal(Tested, ReadFigure(Pilot, "external").GetProperty("patients").GetInt32());
        await ValidateAsync(typed: null, Pilot, corrected, "--out", Regex.Match(twice, @"with: --out (\S+)").Groups[1].Value);
        Assert.Equal(Tested - 4, ReadFigure(Pilot, "external").GetProperty("patients").GetInt32());
    }

    [Fact]
    public async Task A_model_that_only_tells_hospitals_apart_is_not_confirmed_by_them()
    {
        await RunFirstStudyAsync();

        // The slides of even patients look like those of responders. Within each hospital, they say nothing.
        var patients = Enumerable.Range(100, 80).ToList();
        string HospitalOf(int i) => i % 2 == 0 ? "sick" : "well";
        WriteTable(Second, "patient,age,response,hospital", patients,
            i => $"{IdOf(i)},{40 + (i * 7 % 31)},{Answer(i % 2 == 0 ^ i % 14 < 2)},{HospitalOf(i)}");
        WriteBags("second", patients);
        await ValidateAsync(typed: null, Pilot, Second, "--site", "hospital");

        var results = Path.Combine(Pilot, "results");
        var findings = ReportFindings.ReadOwn(results, Simulation.ResultsProtocol.Read(results));
        Assert.True(findings.Figures.Find(FigureKind.External)!.Low > 0.6);
        Assert.True(findings.Groups[1].Figures.Find(FigureKind.WithinHospitals)!.Low < 0.5);
        Assert.NotEqual(VerdictKind.Better, findings.Slides!.Verdict);
        Assert.Equal(["sick", "well"], findings.Groups[1].CalibrationByHospital!.Value.Select(fit => fit.Site.Value));
    }

    [Fact]
    public async Task A_colleague_matches_her_table_to_a_passport_and_adjusts_its_risks()
    {
        await RunFirstStudyAsync();
        var passport = PathOf("mail", "passport");
        Directory.CreateDirectory(PathOf("mail"));
        Directory.Move(Path.Combine(Pilot, "results", "passport"), passport);
        WriteTable(Second, "Nr,Alter,Ansprechen", Others, i => $"{IdOf(i)},{i - 60},{(i % 6 == 1 ? "R-" : "R+")}");
        WriteBags("second", Others);
        string[] output = ["--out", PathOf("mine")];

        Assert.Contains("--id", await ValidateAsync(typed: null, passport, Second, output));
        var asked = await ValidateAsync(typed: "Nr\nAlter\nAnsprechen\nyes\nno\nno\n", passport, Second, output);
        Assert.Matches("(?s)risks are too low.*validate .*mine --adjust", asked);
        Assert.Contains("Overlap with the training patients was not checked", ReadReport(PathOf("mine")));
        var again = await RunAsync(typed: null, "validate", PathOf("mine"), "--adjust");
        Assert.Contains("Out of fold", again);
        Assert.DoesNotContain("To adjust", again);

        var adjusted = await PredictAsync(PathOf("mine"));
        Assert.EndsWith("warnings,adjusted probability of yes", File.ReadLines(adjusted).First());
        var shifts = ReadRows(adjusted).Select(row => Logit(row["adjusted probability of yes"]) - Logit(row["probability of yes"]));
        Assert.All(shifts, shift => Assert.Equal(shifts.First(), shift, 0.01));
        Assert.InRange(shifts.First(), 1, 3);
        Assert.Equal(["passport"], Directory.GetFileSystemEntries(PathOf("mail")).Select(Path.GetFileName));

        static double Logit(string risk) => Math.Log(double.Parse(risk) / (1 - double.Parse(risk)));
    }

    [Fact]
    public async Task Another_unit_stops_and_unlike_slides_warn_also_in_a_pilot_that_has_moved()
    {
        await RunFirstStudyAsync();
        WriteTable(Second, "patient,age,response", Others, i => $"{IdOf(i)},{12 * (i - 55)},{Answer(i % 2 == 0)}");
        WriteBags("second", Others, shift: 6);
        Assert.Matches("(?s)another unit.*--confirm age", await ValidateAsync(typed: null, Pilot, Second, "--adjust"));

        var moved = PathOf("moved");
        var cohort = Path.Combine(moved, "cohorts", "second");
        Directory.Move(Pilot, moved);
        WriteTable(Second, "patient,age,response", Others, i => $"{IdOf(i)},{i - 55},{Answer(i % 2 == 0)}");
        var output = await RunAsync(typed: null, "validate", cohort);

        const string Unlike = "The slides of 30 of 30 patients are unlike";
        Assert.Contains(Unlike, output);
        Assert.All([moved, cohort], folder => Assert.Contains(Unlike, ReadReport(folder).Split("id=\"warnings\"")[0]));
    }

    [Fact]
    public async Task A_cohort_on_which_the_model_is_far_worse_than_guessing_stops_until_its_outcome_is_confirmed()
    {
        await RunFirstStudyAsync();
        WriteTable(Second, "patient,age,response", Others, i => $"{IdOf(i)},{i - 55},{Answer(i % 2 == 1)}");
        WriteBags("second", Others);

        Assert.Matches("(?s)may be reversed.*--confirm response", await ValidateAsync(typed: null, Pilot, Second));
        await ValidateAsync(typed: null, Pilot, Second, "--confirm", "response");

        Assert.Contains("check whether the codes of the outcome are reversed", ReadReport(Cohort));
    }

    [Fact]
    public async Task A_column_marks_cohorts_that_lack_classes()
    {
        string[] grades = ["low", "middle", "high"];
        var all = Enumerable.Range(0, Patients + 20).ToList();
        string GradeOf(int i) => grades[i % (i < Patients ? 3 : 2)];
        string CentreOf(int i) => i < Patients ? "home" : i == Patients ? "Porto" : "Graz";
        WriteTable(Table, "patient,grade,origin", all, i => $"{IdOf(i)},{GradeOf(i)},{CentreOf(i)}");
        WriteBags("features", all);

        var output = await RunPilotAsync("features", "--outcome", "grade", "--external", "origin=graz,Porto");

        Assert.Contains("Left out: 20 patients (external, and only for testing)", output);
        Assert.Equal(Patients, ReadFigure(Pilot, "overall").GetProperty("patients").GetInt32());
        Assert.Equal(19, ReadFigure(Path.Combine(Pilot, "cohorts", "graz"), "overall").GetProperty("patients").GetInt32());
        Assert.Contains("for the 2 of its 3 classes that these patients have", ReadReport(Pilot));
        Assert.DoesNotContain("origin", File.ReadAllText(Path.Combine(Pilot, "results", "protocol.yaml")));
    }

    private Task<string> ValidateAsync(string? typed, string model, string table, params string[] options) =>
        RunAsync(typed, ["validate", model, "--slides", PathOf("second"), "--table", table, .. options]);

    private async Task<string> PredictAsync(string model)
    {
        await Terminal.DoAsync("predict", model, "--slides", PathOf("second"), "--table", Second, "--out", PathOf("new"), "--unconfined");
        return PathOf("new", ModelJob.Predictions);
    }

    private double RecomputeAuc()
    {
        var rows = ReadRows(Directory.GetFiles(Path.Combine(Cohort, "results", "predictions"), "federated-*.csv").Single());
        var scores = rows.ToLookup(row => row["outcome"], row => double.Parse(row["score"]));
        return scores["1"].SelectMany(positive => scores["0"].Select(negative => positive > negative ? 1.0 : 0)).Average();
    }
}
