using System.Text.RegularExpressions;
using Lamella.Worker;

namespace Lamella.Consoles.Tests;

/// <summary>The inventory and its checks, as the commands show them for a folder of features.</summary>
public sealed class PilotInventoryTests : FolderTests
{
    private const int Patients = 48, Tiles = 6, Dimension = 12;

    private string Features => PathOf("features");

    private string Table => PathOf("table.csv");

    private string Output => PathOf("pilot");

    private DraftedStudy Study => new(Cli.Commands.All, PathOf("study.yaml"), Folder);

    [Fact]
    public async Task Cases_of_one_person_stop_a_script_and_a_person_is_asked()
    {
        WriteTable("case_no,Kranker,age,response", i => $"E-{700 + i},M{i / 2:000},{40 + (i / 2 * 7 % 31)},{Answer(i / 2)}");
        WriteBags(i => $"E-{700 + i}");

        var script = await CheckAsync(typed: null);
        var asked = await CheckAsync(typed: "\n");

        Assert.Matches("(?s)LML2009.*--id Kranker.*--confirm patient-ids", script);
        Assert.Contains("Used: 48 slides of 24 patients in 48 rows, matched by column 'case_no'", asked);
        Assert.DoesNotContain("LML", asked);
    }

    [Fact]
    public async Task Features_that_are_named_after_another_column_of_ids_bring_its_option()
    {
        WriteTable("case_no,Kranker,response", i => $"E-{700 + i},M{i / 2:000},{Answer(i / 2)}");
        WriteBags(i => $"M{i / 2:000}_{i % 2}");

        Assert.Contains("Column 'Kranker' fits 48 of 48 slides: add --id \"Kranker\"", await CheckAsync(typed: null));
    }

    [Fact]
    public async Task A_column_with_numbers_from_the_range_of_the_ids_is_neither_taken_nor_ignored_without_asking()
    {
        WriteTable("patient,lame,response", i => $"{52_000 + i},{52_000 + ((i + 5) % Patients)},{Answer(i)}");
        WriteBags(i => $"{52_000 + i}");
        var options = TableOptions.None with { Outcome = "response" };

        Assert.Matches("(?s)LML2009.*--slide-column lame.*--slide-column patient", await CheckAsync(typed: null));
        await CheckAsync(typed: null, options with { SlideColumn = "lame" });
        Assert.Contains("file,52005.npy,,,52000,,,yes,", await File.ReadAllLinesAsync(Path.Combine(Output, "inventory.csv")));
        Directory.Delete(Output, recursive: true);
        await CheckAsync(typed: null, options with { SlideColumn = "patient" });
        Assert.Contains("file,52005.npy,,,52005,,,yes,", await File.ReadAllLinesAsync(Path.Combine(Output, "inventory.csv")));
    }

    [Theory]
    [InlineData("")]
    [InlineData("_HE")]
    public void Hospitals_that_share_a_folder_do_not_take_each_others_files(string tail)
    {
        const int Half = Patients / 2;
        static string NameOf(int i) => i < Half ? $"{52_000 + i}" : $"N-{52_000 + i - 4}";
        string[] tables = [PathOf("south.csv"), PathOf("north.csv")];
        foreach (var (place, table) in tables.Index())
        {
            var rows = Enumerable.Range(place * Half, Half).Select(i => $"{NameOf(i)},{Answer(i)}");
            File.WriteAllLines(table, rows.Prepend("patient,response"));
        }

        WriteBags(i => NameOf(i) + tail);

        Study.Draft(["--table", .. tables, "--bags", Features, "--encoder", "made-up", "--head", "linear"]);

        var files = File.ReadAllLines(PathOf("study/inventory.csv")).Where(line => line.StartsWith("file,"));
        Assert.Equal(Enumerable.Range(0, Patients).Select(i => $"file,{NameOf(i)}{tail}.npy,,,{NameOf(i)},,,yes,"), files);
    }

    [Fact]
    public async Task Living_patients_without_a_time_stop_a_script_and_a_person_is_asked_for_the_last_contact()
    {
        static string Date(int days) => $"{new DateOnly(2019, 1, 1).AddDays(days):yyyy-MM-dd}";
        WriteTable("patient,surgery,obito,consulta,status",
            i => $"K-{i:000},{Date(i)},{(i % 3 == 0 ? $"{Date(200 + (i * 17))},,dead" : $",{Date(900 + (i * 13))},alive")}");
        WriteBags(i => $"K-{i:000}");
        var survival = TableOptions.None with { Time = "obito", Event = "status=dead" };

        var script = await CheckAsync(typed: null, survival);
        var reversed = await CheckAsync(typed: null, survival with { Time = "consulta" });
        var asked = await CheckAsync(typed: "\n", survival);

        Assert.Matches("(?s)32 of 32 censored patients have no time, against 0 of 16.*--time obito consulta", script);
        Assert.Contains("If 'obito' has the time of their event, use: --time obito consulta", reversed);
        Assert.Matches(@"Event: dead \(16\)\s+Censored: alive \(32\)", asked);
    }

    [Fact]
    public async Task Events_that_the_causes_of_death_contradict_stop_a_script_and_a_person_is_asked()
    {
        WriteTable("patient,months,status,Todesursache", i => $"K-{i:000},{5 + i},{(i % 3 == 0 ? "0,Tumor" : "1,")}");
        WriteBags(i => $"K-{i:000}");
        var survival = TableOptions.None with { Event = "status" };

        var script = await CheckAsync(typed: null, survival);
        var corrected = await CheckAsync(typed: null, survival with { Event = "status=0" });
        var confirmed = await CheckAsync(typed: null, survival with { Confirmed = ["status"] });
        var asked = await CheckAsync(typed: "\n\n", survival);

        Assert.Matches("(?s)LML2008.*'Todesursache'.*--event \"?status=0.*--confirm status", script);
        Assert.All([corrected, asked], said => Assert.Contains("Event: 0 (16)", said));
        Assert.Contains("Event: 1 (32)", confirmed);
        Assert.DoesNotContain("LML", corrected + confirmed + asked);
    }

    [Fact]
    public async Task What_the_numbers_of_one_table_meant_is_asked_again_for_another()
    {
        WriteTable("patient,months,status", i => $"K-{i:000},{5 + i},{i % 2}");
        File.Copy(Table, PathOf("first.csv"));
        WriteTable("patient,months,status", i => $"K-{i:000},{9 + i},{1 - (i % 2)}");
        var request = TableOptions.None with { Tables = [Table] };
        var answers = request with { Tables = [PathOf("first.csv")], Patients = ["patient"], Time = "months", Event = "status=0" };
        async Task<StudyDraftRequest> RecallAsync(StudyDraftRequest earlier)
        {
            var script = new PilotTerminal(input: null, TextWriter.Null, default);
            var hash = StoredRequest.HashOutcome(new PatientSheets(earlier).Table, earlier);
            var interview = new PilotInterview(new PatientSheets(request), new() { Request = earlier, OutcomeSha256 = hash }, script);
            return await interview.CompleteAsync(request, external: null, Folder);
        }

        await Assert.ThrowsCodeAsync(ErrorCodes.UsageWrong, () => RecallAsync(answers), "Which value of status");
        Assert.Equal("status=0", (await RecallAsync(answers with { Tables = [Table] })).Event);
    }

    [Fact]
    public async Task A_table_that_marks_only_the_events_is_stopped()
    {
        WriteTable("patient,months,relapse", i => $"K-{i:000},{5 + i},{(i % 2 == 0 ? "1" : "")}");
        WriteBags(i => $"K-{i:000}");

        var said = await CheckAsync(typed: null, TableOptions.None with { Time = "months", Event = "relapse" });

        Assert.Contains("nobody is censored, and 24 patients have no value of 'relapse'", said);
    }

    [Fact]
    public async Task A_few_gaps_among_nothing_but_events_are_only_a_warning()
    {
        WriteTable("patient,months,relapse", i => $"K-{i:000},{5 + i},{(i % 8 == 0 ? "" : "1")}");
        WriteBags(i => $"K-{i:000}");

        var said = await CheckAsync(typed: null, TableOptions.None with { Time = "months", Event = "relapse" });

        Assert.Contains("nobody is censored, and 6 patients have no value of 'relapse'", said);
        Assert.DoesNotContain(ErrorCodes.InventoryDoubtful, said);
    }

    [Fact]
    public async Task A_file_of_two_patients_stops_a_script_and_a_person_is_asked()
    {
        WriteResponses();
        WriteBags(i => i == 7 ? "k-007 or k-009" : $"k-{i:000}_HE");

        var script = await CheckAsync(typed: null);
        var asked = await CheckAsync(typed: "K-007\n");

        Assert.Contains("--owner 'k-007 or k-009.npy=none'", script);
        Assert.Contains("Used: 48 slides of 48 patients", asked);
        Assert.Contains("file,k-007 or k-009.npy,,,K-007,,,yes,", await File.ReadAllLinesAsync(Path.Combine(Output, "inventory.csv")));
    }

    [Theory]
    [InlineData(0, 6, "(?s)Used: 42 slides.*Left out: 6 files .constant features.*K-000.npy")]
    [InlineData(0, 1, "(?s)Used: 47 slides.*Left out: 1 file .constant features.*K-000.npy")]
    [InlineData(0, 48, "No slide has usable features")]
    [InlineData(0.1f, 24, "LML2009.*24 of 48 bags are on another scale")]
    [InlineData(20, 9, "LML2009.*9 of 48 bags are on another scale.*times larger")]
    [InlineData(float.NaN, 3, "(?s)Used: 45 slides.*Left out: 3 files .empty or damaged features.*K-000.npy")]
    public async Task Odd_bags_are_left_out_or_stop_the_pilot(float factor, int count, string pattern)
    {
        WriteResponses();
        WriteBags(i => $"K-{i:000}", i => i < count ? factor : 1);

        Assert.Matches(pattern, await CheckAsync(typed: null));
    }

    [Fact]
    public async Task Failed_extractions_of_one_outcome_stop_the_pilot()
    {
        WriteResponses();
        WriteBags(i => $"K-{i:000}", i => i % 2 == 0 && i < 22 ? 0 : 1);

        Assert.Matches("LML2009.*11 of 24 positive patients have no usable slide", await CheckAsync(typed: null));
    }

    [Fact]
    public async Task Slides_of_two_times_stop_a_script_and_a_person_chooses()
    {
        WriteTable("patient,slide,timepoint,response", i => $"K-{i / 2:000},S{i:000},{(i % 2 == 0 ? "early" : "late")},{Answer(i / 2)}");
        WriteBags(i => $"S{i:000}");

        Assert.Matches("LML2009.*differ in 'timepoint'.*--include timepoint=early", await CheckAsync(typed: null));
        Assert.Contains("Used: 24 slides of 24 patients", await CheckAsync(typed: "timepoint=late\n"));
    }

    [Fact]
    public async Task A_confirmed_loss_reaches_the_report_whose_flow_chart_agrees_with_the_list()
    {
        WriteTable("patient,response", i => $"K-{i:000},{(i is 1 or 3 ? "" : Answer(i))}");
        WriteBags(i => i % 2 == 0 && i > 14 ? $"X-{i:000}" : $"k-{i:000}_A1");
        string[] draft = ["--table", Table, "--bags", Features, "--encoder", "made-up", "--head", "linear"];

        var stop = Assert.ThrowsCode(ErrorCodes.InventoryDoubtful, () => Study.Draft(draft),
            "16 of 24 positive patients have no usable slide");
        Assert.False(File.Exists(Study.File));
        Assert.EndsWith("--confirm exclusions", stop.Remedy);
        Assert.Contains("requireSlides: true", Study.Draft([.. draft, "--confirm", "exclusions"]));
        await File.AppendAllTextAsync(Study.File, "requireSlides: true\n");
        var outcome = await Simulation.Simulation.RunAsync(Simulation.Study.Load(Study.File, Folder), new() { Output = PathOf("results") });

        var report = Regex.Replace(await File.ReadAllTextAsync(Path.Combine(outcome.Folder, "report.html")), @"<[^>]+>|\s+", " ");
        var rows = (await File.ReadAllLinesAsync(Path.Combine(outcome.Folder, "inventory.csv"))).Where(line => line.StartsWith("row,"));
        var reasons = rows.CountBy(line => line.Split(',')[^1]).ToDictionary();
        Assert.Equal(new Dictionary<string, int> { [""] = 30, ["no outcome"] = 2, ["no usable slide"] = 16 }, reasons);
        Assert.Matches(@"Excluded: 16\W+no usable slide", report);
        Assert.Matches(@"Analysed:\W+30\b", report);
        Assert.Contains("Far more positive patients than others are left out", report);
    }

    [Fact]
    public async Task A_hospitals_own_map_is_checked_too_and_matched_by_the_same_rule()
    {
        WriteTable("case_no,patient_id,response", i => $"E-{700 + i},M{i / 2:000},{Answer(i / 2)}");
        WriteBags(i => $"E-{700 + i}");
        Study.Draft("--table", Table, "--bags", Features, "--encoder", "made-up", "--head", "linear", "--id", "case_no",
            "--confirm", "patient-ids");
        var map = Directory.GetFiles(PathOf("study"), "*.map.yaml").Single();
        await File.WriteAllTextAsync(map, (await File.ReadAllTextAsync(map)).Replace("confirmed:", "# confirmed:"));
        File.Move(Path.Combine(Features, "E-700.npy"), Path.Combine(Features, "e-700_b.npy"));

        var check = Study.Check();

        Assert.Equal(1, check.Exit);
        Assert.Matches(@"(?s)Used: 48 slides of 48 patients.*LML2009.*confirmed: \[patient-ids\]", check.Output);
        await Assert.ThrowsCodeAsync(ErrorCodes.InventoryDoubtful,
            () => Simulation.Simulation.RunAsync(Simulation.Study.Load(Study.File, Folder), new() { Output = PathOf("results") }));
    }

    [Fact]
    public async Task A_table_in_place_of_the_folder_leads_to_its_import()
    {
        WriteResponses();
        await File.WriteAllTextAsync(PathOf("means.csv"), "id,f1,f2\nK-000,0.5,1.5\n");
        using var output = new StringWriter();
        await CommandRunner.RunAsync([PilotVerb.Create()], ["pilot", PathOf("means.csv"), Table], output, output, CancellationToken.None);

        var remedy = Regex.Match(output.ToString(), "bags import .* --out ").Value;

        Assert.Equal(0, Study.Run([.. remedy.Split(' ', StringSplitOptions.RemoveEmptyEntries), Features]).Exit);
        Assert.Single(BagFiles.List(SlideStoreFolder.BagsIn(Features)));
    }

    private static string Answer(int person) => person % 2 == 0 ? "yes" : "no";

    private void WriteResponses() => WriteTable("patient,response", i => $"K-{i:000},{Answer(i)}");

    private void WriteTable(string header, Func<int, string> row) =>
        File.WriteAllLines(Table, Enumerable.Range(0, Patients).Select(row).Prepend(header));

    /// <param name="factor">Multiplies a patient's features.</param>
    private void WriteBags(Func<int, string> name, Func<int, float>? factor = null)
    {
        for (var i = 0; i < Patients; i++)
        {
            var random = new RandomStream(1, "", "features", (ulong)i);
            var values = Enumerable.Range(0, Tiles * Dimension).Select(_ => (factor?.Invoke(i) ?? 1) * (float)(3 + random.NextGaussian()));
            NpyFile.Write(Path.Combine(Features, $"{name(i)}.npy"), Dimension, [.. values]);
        }
    }

    /// <summary>Takes a new pilot's first step.</summary>
    /// <param name="typed">The answers of a person, one on each line; null for a script.</param>
    /// <returns>What it printed, and its error.</returns>
    private async Task<string> CheckAsync(string? typed, StudyDraftRequest? options = null)
    {
        using var output = new StringWriter();
        using var person = typed is null ? null : new StringReader(typed);
        var folder = PilotProject.Open(Output);
        using var reservation = folder.Project.TryReserve();
        var draft = (options ?? TableOptions.None with { Outcome = "response" }) with { Tables = [Table] };
        var slides = new SlidesJob { Slides = Features, Encoders = Folder, SlideColumn = draft.SlideColumn };
        var request = new PilotRequest(draft, slides, job => job, null, IsUnconfined: true);
        try
        {
            var terminal = new PilotTerminal(person, output, default);
            var encoding = new PilotExtraction(request, folder, terminal, ConfinedWorker.CreateJobs(isUnconfined: true));
            await new PilotCheck(request, folder, encoding, terminal).RunAsync(default);
        }
        catch (LamellaException fault)
        {
            await output.WriteAsync(fault.Message);
        }

        return output.ToString();
    }
}
