namespace Lamella.Consoles.Tests;

/// <summary>A prediction and a validation read a new cohort as the pilot read its own, and a doubt gives no risk.</summary>
public sealed class PredictionTests : ProjectTests
{
    private static readonly int[] Others = [.. Enumerable.Range(100, 30)];

    private string Second => PathOf("second.csv");

    [Fact]
    public async Task Doubtful_data_get_a_reason_in_place_of_a_risk()
    {
        var trained = Enumerable.Range(0, Patients + 8).ToList();
        WriteTable(Table, "patient,age,response,type", trained, i => $"{DescribePatient(i)},{(i < Patients ? "serous" : "mucinous")}");
        WriteBags("features", trained);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age", "--include", "type=serous");
        WriteBags("second", Others);
        WriteTable(Second, "patient,age,type", Others, i => $"{IdOf(i)},{i - 60},serous");
        var clean = await PredictAsync("--confirm", DataChecks.UnlikeSlides);

        NpyFile.Write(PathOf("second", "K-100.npy"), dimension: 6, new float[24]);
        await File.WriteAllTextAsync(PathOf("second", "K-101_2.npy"), "cut off");
        File.Delete(PathOf("second", "K-102.npy"));
        WriteTable(Second, "patient,age,type", Others, i => $"{IdOf(i)},{(i == 103 ? 470 : i - 60)},{(i == 104 ? "mucinous" : "serous")}");
        var odd = await PredictAsync("--confirm", DataChecks.UnlikeSlides);

        Assert.All(clean.Values, row => Assert.NotEmpty(row.Risk));
        Assert.Equal(["K-100", "K-102", "K-103", "K-104"], odd.Keys.Where(id => odd[id].Risk.Length == 0).Order());
        Assert.All(odd.Where(row => row.Value.Risk.Length > 0), row => Assert.Equal(clean[row.Key].Risk, row.Value.Risk));
        Assert.Matches("No result: no usable slide.*'K-100'.*constant", odd["K-100"].Text);
        Assert.Contains("The slide 'K-101_2' is left out", odd["K-101"].Text);
        Assert.Contains("No result: 'age' is far", odd["K-103"].Text);
        Assert.Matches("No result: .*excluded.*type", odd["K-104"].Text);
        var listed = await File.ReadAllLinesAsync(PathOf("new", "extracted", Inventory.FileName));
        Assert.Equal(Others.Length - 4, listed.Count(line => line.StartsWith("row,") && line.EndsWith(",yes,")));

        // Only the second hospital states months.
        static string DescribeAge(int i) => i < 115 ? $"{i - 60},Ulm" : $"{12 * (i - 60)},Pau";
        WriteTable(Second, "patient,type,age,centre", Others, i => $"{IdOf(i)},serous,{DescribeAge(i)}");
        var byHospital = await PredictAsync("--site", "centre", "--confirm", DataChecks.UnlikeSlides);
        Assert.Equal(clean["K-110"].Risk, byHospital["K-110"].Risk);
        Assert.All(Others[15..], i => Assert.Matches("No result: 'age' seems to have another unit.*Pau$", byHospital[IdOf(i)].Text));
    }

    [Fact]
    public async Task Unlike_slides_get_a_risk_once_their_cohort_has_tested_the_model()
    {
        await RunFirstStudyAsync();
        WriteBags("second", Others, name: i => $"scan{i * 37}", shift: 2);
        WriteTable(Second, "patient,age,response,centre,consent", Others, i => $"{DescribePatient(i)},H{i / 3 % 2},{Answer(i > 101)}");
        WriteTable(PathOf("scans.csv"), "patient,file", Others, i => $"{IdOf(i)},scan{i * 37}");
        string[] options = ["--join", PathOf("scans.csv"), "--include", "consent=yes"];
        string[] validate = ["validate", Pilot, "--slides", PathOf("second"), "--table", Second];

        var before = await PredictAsync(options);
        var output = await RunAsync(typed: null, [.. validate, .. options, "--site", "centre"]);
        var after = await PredictAsync(options);
        WriteBags("second", Others, name: i => $"scan{i * 37}", shift: 6);
        var farther = await PredictAsync(options);
        WriteBags("second", Others, name: i => $"scan{i * 37}", shift: -2);
        var opposite = await PredictAsync(options);

        Assert.Equal(Others[2..].Select(IdOf), before.Keys.Order());
        Assert.All(before.Values.Concat(farther.Values), row => Assert.StartsWith("yes,No result: the slides are unlike", row.Text));
        Assert.All(opposite.Values, row => Assert.Empty(row.Risk));
        Assert.Contains("The slides of 28 of 28 patients are unlike", output);
        Assert.Equal(28, ReadFigure(Pilot, "external").GetProperty("patients").GetInt32());
        Assert.Equal([new("h0"), new SiteId("h1")], ValidationFolder.Find(Path.Combine(Pilot, "cohorts", "second"))!.Hospitals);
        Assert.All(after.Values, row => Assert.NotEmpty(row.Risk));
    }

    [Fact]
    public async Task A_cohort_without_the_column_of_a_criterion_is_tested_once_a_person_vouches_for_it()
    {
        var trained = Enumerable.Range(0, Patients + 8).ToList();
        WriteTable(Table, "patient,age,response,type", trained, i => $"{DescribePatient(i)},{(i < Patients ? "serous" : "mucinous")}");
        WriteBags("features", trained);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age", "--include", "type=serous");
        WriteBags("second", Others);
        WriteTable(Second, "patient,age,response", Others, DescribePatient);
        string[] validate = ["validate", Pilot, "--slides", PathOf("second"), "--table", Second];

        var asked = await RunAsync(typed: "none\n", validate);

        Assert.Contains("The study took only type serous.", asked);
        Assert.Equal(Others.Length, ReadFigure(Pilot, "external").GetProperty("patients").GetInt32());
    }

    private async Task<Dictionary<string, (string Risk, string Text)>> PredictAsync(params string[] options)
    {
        string[] command = ["predict", Pilot, "--slides", PathOf("second"), "--table", Second, "--out", PathOf("new")];
        var output = await RunAsync(typed: null, [.. command, .. options]);
        Assert.True(output.Contains("Predicted"), output);
        var rows = File.ReadLines(PathOf("new", ModelJob.Predictions)).Skip(1).Select(line => line.Replace("\"", "").Split(',', 3));
        return rows.ToDictionary(cells => cells[0], cells => (cells[1], cells[2]));
    }
}
