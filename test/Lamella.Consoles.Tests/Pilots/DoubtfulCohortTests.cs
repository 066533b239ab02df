using System.Text.RegularExpressions;

namespace Lamella.Consoles.Tests;

/// <summary>Codes and kinds of slide that look sound in each row, and are wrong as a whole.</summary>
public sealed class DoubtfulCohortTests : ProjectTests
{
    private static readonly int[] All = [.. Enumerable.Range(0, Patients)];
    private static readonly int[] Others = [.. Enumerable.Range(100, 30)];

    private string Second => PathOf("second.csv");

    [Theory]
    [InlineData(1, 0, "'relapse' differently: from 0 to 1 at ulm, and from 1 to 2 at pau")]
    [InlineData(0, 1, "'grade' differently: from 0 to 1 at ulm, and from 1 to 2 at pau")]
    public async Task Hospitals_that_count_from_another_start_stop_the_pilot(int ofOutcome, int ofGrade, string words)
    {
        string Describe(int i) => i < 20 ? $"Ulm,{i / 2 % 2},{i % 2}" : $"Pau,{(i / 2 % 2) + ofGrade},{(i % 2) + ofOutcome}";
        WriteTable(Table, "patient,hospital,grade,relapse", All, i => $"{IdOf(i)},{Describe(i)}");
        WriteBags("features", All);

        Assert.Contains(words, await TryPilotAsync("--outcome", "relapse", "--predictors", "grade"));
    }

    [Fact]
    public async Task An_answer_about_the_event_does_not_outlive_its_cells()
    {
        void Write(int living, int dead) =>
            WriteTable(Table, "patient,months,status", All, i => $"{IdOf(i)},{5 + (i * 7 % 53)},{(i % 3 == 0 ? dead : living)}");

        WriteBags("features", All);
        Write(living: 1, dead: 2);
        var unanswered = await TryPilotAsync("--time", "months", "--event", "status");
        Write(living: 1, dead: 0);
        await RunPilotAsync("features", "--time", "months", "--event", "status=0");
        var repeated = await TryPilotAsync();
        Write(living: 0, dead: 1);
        var corrected = await TryPilotAsync();

        Assert.Contains("which mean the event: 1, 2.", unanswered);
        Assert.Contains("Event: 0 (14)", repeated);
        Assert.Contains("Which value of status means that the event happened?", corrected);
    }

    [Fact]
    public async Task Resections_of_the_patients_without_a_response_stop_the_pilot()
    {
        WriteTable(Table, "patient,age,response", All, DescribePatient);
        WriteBags("features", All, name: i => $"{IdOf(i)}_{(i % 2 == 1 && i > 6 ? "mastectomy" : "core")}");

        Assert.Contains("17 of 40 patients are resections, and that depends on the outcome", await TryPilotAsync("--outcome", "response"));
    }

    [Theory]
    [InlineData("patient,after,before,response", "{0},{0}x,{0}y,{1}", "The columns 'after' and 'before' name different slides")]
    [InlineData("patient,slide,stain,response", "{0},{0}x; {0}y,HE; PAS,{1}", "Cells of 'stain' list the kinds of several slides")]
    public async Task One_row_that_names_slides_of_two_kinds_stops_the_pilot(string header, string row, string words)
    {
        WriteTable(Table, header, All, i => string.Format(row, IdOf(i), Answer(i % 2 == 0)));
        WriteBags("features", All, name: i => $"{IdOf(i)}x");
        WriteBags("features", All, encoder: 2, name: i => $"{IdOf(i)}y");

        Assert.Contains(words, await TryPilotAsync("--outcome", "response"));
    }

    [Theory]
    [InlineData("CD3", "HE")]
    [InlineData("resection", "biopsy")]
    public async Task A_prediction_offers_the_kind_of_slide_that_the_study_had(string own, string usual)
    {
        WriteTable(Table, "patient,age,response", All, DescribePatient);
        WriteBags("features", All, name: i => $"{IdOf(i)}_{own}");
        await RunPilotAsync("features", "--outcome", "response");
        WriteTable(Second, "patient,age,response", Others, DescribePatient);
        WriteBags("second", Others, name: i => $"{IdOf(i)}_{own}");
        WriteBags("second", Others, encoder: 2, name: i => $"{IdOf(i)}_{usual}");

        var question = await PredictAsync();
        await PredictAsync("--include", Regex.Match(question, "--include '?([^'\\s]+)").Groups[1].Value);

        var used = ReadRows(PathOf("new", "extracted", Inventory.FileName)).Where(row => row["kind"] == "file" && row["used"] == "yes");
        Assert.Equal(Others.Select(i => $"{IdOf(i)}_{own}.npy"), used.Select(row => row["source"]));
    }

    [Fact]
    public async Task An_answer_about_the_names_holds_for_the_pilot_and_its_predictions()
    {
        WriteTable(Table, "patient,age,response", All, DescribePatient);
        WriteTable(Second, "patient,age,response", Others, DescribePatient);
        foreach (var (folder, patients) in new[] { ("features", All), ("second", Others) })
        {
            WriteBags(folder, patients);
            WriteBags(folder, patients, encoder: 2, name: i => $"{IdOf(i)}_Ki67");
        }

        var question = await TryPilotAsync("--outcome", "response");
        await RunPilotAsync("features", "--outcome", "response", "--include", "slide-kind!=KI67");

        Assert.Matches("(?s)40 of 80 slides.*--include .?slide-kind!=KI67.*--confirm slide-kinds", question);
        Assert.Matches("30 files.*its kind is 'KI67'", await PredictAsync());
    }

    [Fact]
    public async Task Another_unit_at_one_hospital_and_repeated_tiles_give_no_risk()
    {
        await RunFirstStudyAsync();
        WriteBags("second", Others);
        NpyFile.Write(PathOf("second", "K-100.npy"), dimension: 6, [.. Enumerable.Range(0, 24).Select(i => i % 6 / 3f)]);
        WriteTable(Second, "patient,age,clinic", Others, i => $"{IdOf(i)},{(i < 120 ? $"{i - 60},Ulm" : $"{12 * (i - 60)},Pau")}");

        var output = await PredictAsync();

        Assert.Contains("Where 'clinic' is Pau: The values of 'age' are about 12 times too large", output);
        Assert.Matches("constant features.*K-100.npy", output);
        Assert.Contains("Predicted 0 patients", output);
    }

    private Task<string> TryPilotAsync(params string[] options) =>
        RunAsync(typed: null, ["pilot", PathOf("features"), Table, "--out", Pilot, "--yes", .. options]);

    private Task<string> PredictAsync(params string[] options) => RunAsync(typed: null, ["predict", Pilot, "--slides", PathOf("second"),
        "--table", Second, "--out", PathOf("new"), "--confirm", DataChecks.UnlikeSlides, .. options]);
}
