using Lamella.Simulation;

namespace Lamella.Consoles.Tests;

/// <summary>A project keeps its criteria, edits and cohorts, and knows its studies by their content.</summary>
[Trait("Tier", "long")]
public sealed class KeptChoiceTests : ProjectTests
{
    private const string Header = "patient,age,response,relapse,consent,hospital";
    private const int Consenting = 32;

    private static readonly List<int> All = [.. Enumerable.Range(0, Patients)];

    private string Relapse => Path.Combine(Pilot, "studies", "relapse");

    [Fact]
    public async Task A_further_study_has_the_criteria_the_edits_the_cohorts_and_the_encoder_but_no_adjustment()
    {
        WriteTable(Table, Header, All, Describe);
        WriteBags("features", All);
        string[] first = ["--outcome", "response", "--predictors", "age", "--include", "consent=yes", "--encoder", "ours-1"];
        await RunPilotAsync("features", first);
        var protocol = Path.Combine(Pilot, "study.yaml");
        File.WriteAllText(protocol, File.ReadAllText(protocol).Replace("folds: 5", "folds: 3").Replace("Prediction of", "Our test of"));
        var others = Enumerable.Range(100, 24).ToList();
        WriteTable(PathOf("graz.csv"), Header, others, patient => Describe(patient).Replace(",no,A", ",yes,A"));
        WriteBags("graz", others);
        await RunAsync(typed: null, "validate", Pilot, "--slides", PathOf("graz"), "--table", PathOf("graz.csv"), "--adjust");

        var output = await RunPilotAsync("features", "--outcome", "relapse", "--include", "age=0..200");

        var further = ResultsProtocol.Read(Path.Combine(Relapse, "results"));
        Assert.Contains("As you chose before: --include consent=yes", output);
        Assert.Equal(Consenting, ReadFigure(Relapse, "overall").GetProperty("patients").GetInt32());
        Assert.Equal(others.Count, ReadFigure(Relapse, "external").GetProperty("patients").GetInt32());
        Assert.Equal((3, "Prediction of relapse"), (FoldFits.FoldsOf(further), further.Title[..21]));
        Assert.Contains("ours-1", File.ReadAllText(Path.Combine(Relapse, "results", "passport", PassportFolder.Facts)));
        Assert.NotNull(ValidationFolder.Find(Path.Combine(Pilot, "cohorts", "graz"))!.ReadAdjustment());
        Assert.Null(ValidationFolder.Find(Path.Combine(Relapse, "cohorts", "graz"))!.ReadAdjustment());

        await RunPilotAsync("features", "--outcome", "relapse", "--include", "none");
        Assert.Equal(Patients, ReadFigure(Relapse, "overall").GetProperty("patients").GetInt32());
        Assert.Equal(others.Count, ReadFigure(Relapse, "external").GetProperty("patients").GetInt32());
    }

    [Fact]
    public async Task Only_what_a_study_uses_trains_it_again_and_undoing_that_brings_its_results_back()
    {
        WriteTable(Table, "patient,age,response", All, DescribePatient);
        WriteBags("features", All);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age");
        var model = new FileInfo(Directory.GetFiles(Path.Combine(Pilot, "results", "models"), "federated-*")[0]);
        var trained = model.LastWriteTimeUtc;

        // The new columns would be hospitals and a split in a new study.
        string Widen(int i) => $"{DescribePatient(i)},{i % 7},{(i < 20 ? "A" : "B")},{(i % 4 == 0 ? "test" : "train")}";
        WriteTable(Table, "patient,age,response,size,hospital,split", Enumerable.Reverse(All), Widen);
        Directory.Move(PathOf("features"), PathOf("renamed"));
        File.Move(PathOf("renamed", $"{IdOf(3)}.npy"), PathOf("renamed", $"{IdOf(3)}_scan.npy"));
        await RunPilotAsync("renamed");
        Assert.False(Directory.Exists(Path.Combine(Pilot, "earlier")));
        Assert.Equal(trained, File.GetLastWriteTimeUtc(model.FullName));

        WriteTable(Table, "patient,age,response,size", All, i => $"{DescribePatient(i).Replace(",40,", ",41,")},{i % 7}");
        Assert.Contains("have changed", await RunPilotAsync("renamed"));
        Assert.Equal<string>(["age"], ResultsProtocol.Read(Path.Combine(Pilot, "results")).Inputs.Clinical);

        WriteTable(Table, "patient,age,response,size", All, i => $"{DescribePatient(i)},{i % 7}");
        Assert.Contains("gets those results back", await RunPilotAsync("renamed"));
        Assert.Equal(trained, File.GetLastWriteTimeUtc(model.FullName));
    }

    [Fact]
    public async Task The_patients_of_a_new_hospital_are_not_hidden_by_the_maps_of_the_others()
    {
        var all = Enumerable.Range(0, 75).ToList();
        string Place(int i) => $"{DescribePatient(i)},{"ABC"[i / 25]}";
        WriteTable(Table, "patient,age,response,hospital", all.Take(50), Place);
        WriteBags("features", all);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age");

        WriteTable(Table, "patient,age,response,hospital", all, Place);
        await RunPilotAsync("features");

        Assert.Equal(all.Count, SimulatedRosters.ListPatients(Path.Combine(Pilot, "results")).Count());
    }

    [Fact]
    public async Task A_filter_in_the_map_holds_when_the_hospitals_are_divided_and_pooled_again()
    {
        var all = Enumerable.Range(0, 60).ToList();
        WriteTable(Table, "patient,age,response,consent,ward", all, i => $"{DescribePatient(i)},{Answer(i % 10 > 0)},{"AB"[i / 30]}");
        WriteBags("features", all);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age");
        File.AppendAllText(Directory.GetFiles(Path.Combine(Pilot, "study"))[0], "where: {consent: [yes]}\n");

        foreach (var hospitals in new[] { "ward", "none" })
        {
            await RunPilotAsync("features", "--site", hospitals);
            Assert.Equal(54, SimulatedRosters.ListPatients(Path.Combine(Pilot, "results")).Count());
        }
    }

    [Fact]
    public async Task A_failed_validation_leaves_neither_a_cohort_nor_its_wrong_option()
    {
        await RunFirstStudyAsync();
        var others = Enumerable.Range(100, 20).ToList();
        WriteTable(PathOf("graz.csv"), "patient,age,response", others, DescribePatient);
        WriteTable(PathOf("porto.csv"), "patient,Alter,Antwort", others, DescribePatient);
        WriteBags("graz", others);
        WriteBags("porto", others, encoder: 2);
        string[] graz = ["validate", Pilot, "--slides", PathOf("graz"), "--table", PathOf("graz.csv")];
        await RunAsync(typed: null, graz);

        Assert.Contains("no column 'foo'", await RunAsync(typed: null, [.. graz, "--include", "foo=1"]));
        Assert.Contains("--match", await RunAsync(typed: null, [.. graz.Select(word => word.Replace("graz", "porto"))]));

        Assert.DoesNotContain("lacks", await RunPilotAsync("features"));
        var named = await RunAsync(typed: null, [.. graz, "--out", Path.Combine(Pilot, "cohorts", "second")]);
        Assert.Matches("(?s)has this cohort already.*has it as its external validation", named);
    }

    [Fact]
    public async Task Training_patients_are_recognised_however_the_model_is_named()
    {
        await RunFirstStudyAsync();
        var others = Enumerable.Range(Patients - 10, 30).ToList();
        WriteTable(PathOf("graz.csv"), "patient,age,response", others, DescribePatient);
        WriteBags("graz", others, encoder: 2);
        string[] cohort = ["--slides", PathOf("graz"), "--table", PathOf("graz.csv")];
        await RunAsync(typed: null, ["validate", Pilot, .. cohort, "--equal-ids", "same"]);
        Directory.CreateSymbolicLink(PathOf("link"), Path.Combine(Pilot, "results", "passport"));

        foreach (var name in new[] { "pilot/results", "pilot/results/by-model/network", "pilot/cohorts/graz/passport", "link" })
        {
            var output = await RunAsync(typed: null, ["validate", PathOf(name), .. cohort, "--out", PathOf($"of-{name.Length}")]);
            Assert.Contains("10 patients have the id of one who trained the model", output);
        }
    }

    [Fact]
    public async Task A_command_waits_for_another_in_the_same_project()
    {
        await RunFirstStudyAsync();
        using var output = new OutputWatcher("Another command is working");
        Task<int> waiting;
        using (PilotProject.Open(Pilot).Project.TryReserve())
        {
            string[] words = ["pilot", PathOf("features"), Table, "--out", Pilot, "--unconfined"];
            waiting = CommandRunner.RunAsync([PilotVerb.Create()], words, output, output, output.Stop.Token);
            Assert.Same(output.Seen.Task, await Task.WhenAny(waiting, output.Seen.Task));
        }

        Assert.Equal(0, await waiting);
    }

    private static string Describe(int i) => $"{DescribePatient(i)},{Answer(i % 3 == 0)},{Answer(i < Consenting)},A";
}
