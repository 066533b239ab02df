namespace Lamella.Consoles.Tests;

/// <summary>Graz and Porto each number their patients from 1. The same number is a responder at one, and none at the other.</summary>
[Trait("Tier", "long")]
public sealed class NumberedPatientTests : ProjectTests
{
    private static readonly List<int> All = [.. Enumerable.Range(0, 60)];

    private string Ages => PathOf("ages.csv");

    [Theory]
    [InlineData("--site", "hospital", 60)]
    [InlineData("--external", "hospital=Porto", 30)]
    public async Task A_pilot_keeps_them_apart(string option, string value, int training)
    {
        WriteStudy(Table);
        WriteTable(Ages, "hospital,patient,age", All, i => $"{HospitalOf(i)},{NumberOf(i)},{30 + i}");

        var output = await RunPilotAsync("features", "--outcome", "response", "--rival", "score", option, value, "--join", Ages,
            "--predictors", "age");

        Assert.DoesNotContain("Slides left out", ReadReport(Pilot));
        Assert.Contains(training < All.Count ? "Left out: 30 patients (external" : "Nothing is left out", output);
        Assert.Equal(training, ReadFigure(Pilot, "overall").GetProperty("patients").GetInt32());
        Assert.Equal(training, RivalColumn.Read(Path.Combine(Pilot, "results"))!.Values.Count);
        Assert.Equal(Enumerable.Range(30, training).Select(age => (double)age), ReadAges().Order());
        if (training < All.Count)
            Assert.Equal(30, ReadFigure(Pilot, "external").GetProperty("patients").GetInt32());
    }

    [Fact]
    public async Task A_joined_table_gives_its_values_only_to_its_own_hospitals()
    {
        WriteStudy(Table);
        var known = All.Take(30).Concat(All.TakeLast(10)).ToList();
        WriteTable(Ages, "hospital,patient,age", known, i => $"{HospitalOf(i)},{NumberOf(i)},{30 + i}");

        await RunPilotAsync("features", "--outcome", "response", "--join", Ages, "--predictors", "age");

        Assert.Equal(known.Select(i => 30.0 + i), ReadAges().Where(double.IsFinite).Order());
    }

    [Fact]
    public async Task A_patient_without_a_slide_is_not_taken_for_a_row_of_her_namesake()
    {
        WriteStudy(Table);
        File.Delete(PathOf("features", $"{IdOf(40)}.npy"));

        var output = await RunPilotAsync("features", "--outcome", "response");

        Assert.Contains("Left out: 1 patient (no usable slide): 20 in line 42.", output);
    }

    [Fact]
    public async Task A_joined_table_without_hospitals_cannot_predict()
    {
        WriteStudy(Table);
        WriteTable(Ages, "patient,age", All.Take(30), i => $"{NumberOf(i)},{30 + i}");

        var output = await RunAsync(typed: null, "pilot", PathOf("features"), Table, "--out", Pilot, "--outcome", "response",
            "--join", Ages, "--predictors", "age");

        Assert.Contains("ages.csv needs their column 'hospital' too", output);
    }

    [Fact]
    public async Task Ids_whose_outcomes_agree_between_hospitals_may_be_the_same_people()
    {
        WriteTable(Table, "patient,hospital,slide,response", All, i => $"{(i % 30) + 1},{HospitalOf(i)},{IdOf(i)},{Answer(i % 2 == 0)}");
        WriteBags("features", All);

        var output = await RunAsync(typed: null, "pilot", PathOf("features"), Table, "--out", Pilot, "--outcome", "response");

        Assert.Matches("(?s)LML2009.*30 ids at several hospitals.*--confirm patient-ids", output);
    }

    [Fact]
    public async Task A_criterion_cannot_read_the_column_of_the_external_patients()
    {
        WriteStudy(Table);

        var output = await RunAsync(typed: null, "pilot", PathOf("features"), Table, "--out", Pilot, "--outcome", "response", "--site",
            "hospital", "--external", "hospital=Porto", "--include", "hospital=Graz");

        Assert.Contains("--include and --external cannot both read the column 'hospital'", output);
    }

    [Fact]
    public async Task An_external_patient_who_also_trained_is_not_tested()
    {
        WriteTable(Table, "patient,hospital,slide,response", All,
            i => $"{(i == 40 ? 2 : i)},{HospitalOf(i)},{IdOf(i)},{Answer(i % 2 == 0)}");
        WriteBags("features", All);

        await RunPilotAsync("features", "--outcome", "response", "--external", "hospital=Porto", "--confirm", "patient-ids");

        Assert.Equal(29, ReadFigure(Pilot, "external").GetProperty("patients").GetInt32());
    }

    [Fact]
    public async Task A_validation_and_a_prediction_ask_for_the_hospitals_and_then_keep_them_apart()
    {
        WriteTable(Table, "patient,age,response", Enumerable.Range(100, Patients), DescribePatient);
        WriteBags("first", Enumerable.Range(100, Patients));
        await RunPilotAsync("first", "--outcome", "response");
        var second = PathOf("second.csv");
        WriteStudy(second);
        string[] validate = ["validate", Pilot, "--slides", PathOf("features"), "--table", second];
        string[] predict = ["predict", Pilot, "--slides", PathOf("features"), "--table", second, "--out", PathOf("new")];

        Assert.Contains("add: --site hospital", await RunAsync(typed: null, validate));
        Assert.Contains("add: --site hospital", await RunAsync(typed: null, predict));
        await RunAsync(typed: null, [.. validate, "--site", "hospital"]);
        await RunAsync(typed: null, [.. predict, "--site", "hospital"]);

        Assert.Equal(60, ReadFigure(Pilot, "external").GetProperty("patients").GetInt32());
        Assert.Equal(61, File.ReadAllLines(PathOf("new", "predictions.csv")).Length);
    }

    private static string HospitalOf(int i) => i < 30 ? "Graz" : "Porto";

    private static int NumberOf(int i) => i < 30 ? i + 1 : 60 - i;

    private IEnumerable<double> ReadAges()
    {
        var project = PilotProject.FindStudy(Pilot)!;
        var study = Lamella.Simulation.Study.LoadResults(project.Results, project.FindData());
        var cohorts = new PilotPatients(study, slides: null, isPlanned: false, hasBegun: true).Cohorts;
        return cohorts.SelectMany(own => own.Cohort.Patients).Select(patient => patient.Values[0]);
    }

    private void WriteStudy(string file)
    {
        WriteTable(file, "patient,hospital,slide,response,score", All,
            i => $"{NumberOf(i)},{HospitalOf(i)},{IdOf(i)},{Answer(i % 2 == 0)},{i * 7 % 23}");
        WriteBags("features", All);
    }
}
