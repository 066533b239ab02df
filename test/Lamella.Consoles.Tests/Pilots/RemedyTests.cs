using System.Text.RegularExpressions;
using Lamella.Pathology;
using Lamella.Worker;

namespace Lamella.Consoles.Tests;

/// <summary>Each test meets a stop of the pilot's first step, does what its remedy says, and passes that step.</summary>
public sealed class RemedyTests : ProjectTests
{
    private const string AllUsed = "Used: 40 slides of 40 patients";

    private static readonly IEnumerable<int> All = Enumerable.Range(0, Patients);

    private static readonly StudyDraftRequest OfResponse = TableOptions.None with { Outcome = "response" };

    private static readonly StudyDraftRequest OfDates =
        TableOptions.None with { Start = "surgery", Time = "death", FurtherTimes = ["visit"], Event = "died" };

    [Fact]
    public async Task A_legend_that_is_taken_for_the_patients_is_named()
    {
        WriteBags("features", All);
        IEnumerable<object[]> rows = [["code", "response"], .. All.Select(i => new object[] { IdOf(i), Answer(i % 2 == 0) })];
        WorkbookFile.Write(Table, ("all data", rows), ("legend", [["code", "Patient ID"], ["response", "after therapy"]]));
        Assert.Contains("Sheet 'legend' was read. If another has the patients, name it with --sheet SHEET", await CheckAsync(OfResponse));

        Assert.Contains(AllUsed, await PassAsync(OfResponse with { Sheet = "all data", Patients = ["code"] }));
    }

    [Fact]
    public async Task A_sheet_with_a_few_of_the_patients_is_named()
    {
        WriteBags("features", All);
        var rows = All.Select(i => new object[] { IdOf(i), Answer(i % 2 == 0) }).ToList();
        WorkbookFile.Write(Table, ("all data", [["code", "response"], .. rows]), ("sequenced", [["patient", "response"], .. rows[..6]]));

        var output = await RunAsync(typed: null, "pilot", PathOf("features"), Table, "--out", Pilot, "--outcome", "response");

        Assert.Contains("Sheet 'sequenced' was read", output);
    }

    [Fact]
    public async Task Ids_without_a_header_are_named_by_their_place()
    {
        WriteBags("features", All);
        WriteTable(Table, ",age,response", All, DescribePatient);
        Assert.Contains("column 1, age, response", await CheckAsync(OfResponse));

        Assert.Contains(AllUsed, await PassAsync(OfResponse with { Patients = ["column 1"] }));
    }

    [Fact]
    public async Task Row_numbers_without_a_header_hinder_neither_a_join_nor_the_offers()
    {
        WriteBags("features", All);
        WriteTable(Table, ",patient,age", All, i => $"{i},{IdOf(i)},{40 + i}");
        WriteTable(PathOf("outcomes.csv"), "patient,response", All, i => $"{IdOf(i)},{Answer(i % 2 == 0)}");

        Assert.Contains(AllUsed, await PassAsync(OfResponse with { Join = [PathOf("outcomes.csv")] }));
    }

    [Fact]
    public async Task A_slides_file_may_be_the_only_id()
    {
        WriteBags("features", All);
        WriteTable(Table, "filename,response", All, i => $"{IdOf(i)}.tif,{Answer(i % 2 == 0)}");

        Assert.Contains(AllUsed, await PassAsync(OfResponse with { Patients = ["filename"] }));
    }

    [Fact]
    public async Task A_positive_code_of_one_patient_counts_if_it_is_named()
    {
        WriteBags("features", All);
        WriteTable(Table, "patient,response", All, i => $"{IdOf(i)},{(i == 5 ? "invasive" : i % 2 == 0 ? "high" : "low")}");

        Assert.Contains(AllUsed, await PassAsync(OfResponse with { Positive = ["high", "invasive"] }));
    }

    [Theory]
    [InlineData("")]
    [InlineData("9999-12-31")]
    public async Task The_dead_who_lack_a_start_are_asked_for_that(string cell)
    {
        WriteBags("features", All);
        WriteDates(start: i => i % 2 == 0 && i > 8 ? cell : DayOf(i), days: i => 50 + (i * 37 % 700));
        Assert.Contains("no start. Fill in their cells of column 'surgery'", await CheckAsync(OfDates));

        WriteDates(DayOf, days: i => 50 + (i * 37 % 700));
        Assert.Contains(AllUsed, await PassAsync(OfDates));
    }

    [Fact]
    public async Task Patients_who_die_on_the_first_day_train_and_are_tested()
    {
        WriteBags("features", All);
        WriteDates(DayOf, days: i => i % 6 == 0 || i == 1 ? 0 : 50 + (i * 37 % 700));

        await RunPilotAsync("features", "--start", "surgery", "--time", "death", "visit", "--event", "died");

        var figure = ReadFigure(Pilot, "overall");
        Assert.Equal(Patients, figure.GetProperty("patients").GetInt32());
        Assert.InRange(figure.GetProperty("value").GetDouble(), 0.5, 1);
    }

    [Fact]
    public async Task Many_zeros_among_numbers_are_asked_about_and_then_used()
    {
        WriteBags("features", All);
        WriteTable(Table, "patient,days,died", All, i => $"{IdOf(i)},{(i % 6 == 0 ? 0 : 50 + (i * 37 % 700))},{1 - (i % 2)}");
        var options = TableOptions.None with { Time = "days", Event = "died" };

        Assert.Contains("--confirm days", await CheckAsync(options));
        Assert.Contains(AllUsed, await PassAsync(options with { Confirmed = ["days"] }));
    }

    [Theory]
    [InlineData(".zarr/tables/tiles/zarr.json")]
    [InlineData(".npz")]
    public async Task Features_in_another_format_are_to_be_saved_as_features(string ending)
    {
        WriteResponses();
        foreach (var file in All.Select(i => PathOf("features", IdOf(i) + ending)))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            await File.WriteAllTextAsync(file, "{}");
        }

        var stop = await CheckAsync(OfResponse);
        WriteBags("features", All);

        Assert.Contains("save each slide's as a .npy", stop);
        Assert.DoesNotContain("TIFF", stop);
        Assert.Contains(AllUsed, await PassAsync(OfResponse));
    }

    [Fact]
    public async Task Masks_lead_to_the_files_beside_them_and_mere_coordinates_to_the_features()
    {
        WriteResponses();
        Directory.CreateDirectory(PathOf("run", "masks"));
        Directory.CreateDirectory(PathOf("run", "patches"));
        using var mask = NetVips.Image.Black(32, 24);
        foreach (var id in All.Select(IdOf))
        {
            mask.WriteToFile(PathOf("run", "masks", $"{id}.jpg"));
            new PureHDF.H5File { ["coords"] = new int[4, 2] }.Write(PathOf("run", "patches", $"{id}.h5"));
        }

        var named = Regex.Match(await CheckAsync(OfResponse, "run"), "features, give their own folder: (.*)").Groups[1].Value.Trim();
        var stop = await CheckAsync(OfResponse, named);
        WriteBags("features", All);

        Assert.Equal(PathOf("run", "patches"), named);
        Assert.Matches("(?s)only the coordinates of tiles.*writes features", stop);
        Assert.Contains(AllUsed, await PassAsync(OfResponse));
    }

    [Theory]
    [InlineData("shift_jis", "\u518d\u767a")]
    [InlineData("windows-1251", "\u0440\u0435\u0446\u0438\u0434\u0438\u0432")]
    public async Task A_column_that_is_not_found_in_another_encoding_says_how_to_save_the_table(string encoding, string outcome)
    {
        WriteBags("features", All);
        var lines = All.Select(DescribePatient).Prepend($"patient,age,{outcome}").ToList();
        var options = TableOptions.None with { Outcome = outcome };
        await File.WriteAllLinesAsync(Table, lines, CodePagesEncodingProvider.Instance.GetEncoding(encoding)!);
        Assert.Contains("save it as CSV UTF-8", await CheckAsync(options));

        await File.WriteAllLinesAsync(Table, lines, Encoding.UTF8);
        Assert.DoesNotContain("UTF-8", await CheckAsync(options with { Outcome = "absent" }));
        Assert.Contains(AllUsed, await PassAsync(options));
    }

    [Fact]
    public async Task Codes_of_morphology_are_no_measurement()
    {
        WriteBags("features", All);
        WriteTable(Table, "patient,age,response,type", All, i => $"{DescribePatient(i)},{8500 + (i / 2 % 7)}/3");

        await PassAsync(OfResponse with { Predictors = ["type"] });

        var protocol = ProtocolReader.ReadOrThrow(Path.Combine(Pilot, "study.yaml"));
        Assert.Contains("8503/3", protocol.Dictionary.Single(variable => variable.Name == "type").Codes);
    }

    [Fact]
    public async Task Of_two_columns_that_could_be_the_id_a_script_gets_both_options_and_a_person_is_asked()
    {
        WriteBags("features", All);
        WriteTable(Table, "case_id,age,response,patient_id", All, i => $"{DescribePatient(i)},M{i % 30}");

        Assert.Matches("(?s)K-000.*--id case_id.*M0.*--id patient_id", await CheckAsync(OfResponse));
        Assert.Contains("40 slides of 30 patients", await PassAsync(OfResponse with { Predictors = [] }, typed: "patient_id\n"));
    }

    [Fact]
    public async Task Of_two_columns_that_divide_the_rows_alike_the_files_choose()
    {
        WriteBags("features", All, name: i => $"{IdOf(i)}_HE");
        WriteTable(Table, "case_id,case_submitter_id,age,response", All, i => $"e{i * 7919:x6},{DescribePatient(i)}");

        Assert.Contains(AllUsed, await PassAsync(OfResponse));
    }

    [Fact]
    public async Task An_extraction_asks_which_column_is_the_id()
    {
        WriteTable(Table, "case_id,patient_id,slide", All, i => $"{IdOf(i)},M{i % 39},s{i}");
        Directory.CreateDirectory(PathOf("slides"));
        await File.WriteAllTextAsync(PathOf("slides", "s1.svs"), "");

        Assert.Matches("(?s)--id patient_id.*--id case_id", await ExtractAsync());
        await ExtractAsync("--id", "patient_id");
        Assert.Equal("M1", Assert.Single(SlideStore.ReadRows(PathOf("store"))).Patient);

        async Task<string> ExtractAsync(params string[] options)
        {
            using var output = new StringWriter();
            string[] words = ["slides", "extract", PathOf("slides"), "--table", Table, "--out", PathOf("store"), "--unconfined"];
            await CommandRunner.RunAsync([SlidesVerb.Create()], [.. words, .. options], output, output, CancellationToken.None);
            return output.ToString();
        }
    }

    private static string DayOf(int day) => $"{new DateOnly(2014, 5, 1).AddDays(day):yyyy-MM-dd}";

    private void WriteResponses() => WriteTable(Table, "patient,age,response", All, DescribePatient);

    /// <summary>Writes a table in which the even patients die.</summary>
    private void WriteDates(Func<int, string> start, Func<int, int> days) => WriteTable(Table, "patient,surgery,death,visit,died", All,
        i => i % 2 == 0 ? $"{IdOf(i)},{start(i)},{DayOf(i + days(i))},,1" : $"{IdOf(i)},{start(i)},,{DayOf(i + days(i))},0");

    private async Task<string> PassAsync(StudyDraftRequest options, string? typed = null)
    {
        var said = await CheckAsync(options, typed: typed);
        Assert.DoesNotContain("LML", said);
        return said;
    }

    /// <summary>Takes a pilot's first step.</summary>
    /// <returns>What it printed, and its error.</returns>
    private async Task<string> CheckAsync(StudyDraftRequest options, string files = "features", string? typed = null)
    {
        using var output = new StringWriter();
        using var person = typed is null ? null : new StringReader(typed);
        var folder = PilotProject.Open(Pilot);
        using var reservation = folder.Project.TryReserve();
        var slides = new SlidesJob { Slides = PathOf(files), Encoders = Folder };
        var request = new PilotRequest(options with { Tables = [Table] }, slides, job => job, null, IsUnconfined: true);
        try
        {
            var terminal = new PilotTerminal(person, output, default);
            var encoding = new PilotExtraction(request, folder, terminal, ConfinedWorker.CreateJobs(isUnconfined: true));
            await new PilotCheck(request, folder, encoding, terminal).RunAsync(default);
        }
        catch (LamellaException fault)
        {
            await output.WriteAsync($"{fault.Code} {fault.Fault}\n{fault.Remedy}");
        }

        return output.ToString();
    }
}
