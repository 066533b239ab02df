namespace Lamella.Consoles.Tests;

/// <summary>A rival column, another adjustment and another subgroup need no training.</summary>
[Trait("Tier", "long")]
public sealed class RivalTests : ProjectTests
{
    private const string Header = "patient,age,response,score,grade,remark";

    private static readonly List<int> All = [.. Enumerable.Range(0, Patients)];

    private string Results => Path.Combine(Pilot, "results");

    [Fact]
    public async Task A_rival_that_is_named_later_is_compared_in_pairs_and_marked()
    {
        WriteTable(Table, Header, All, Describe);
        WriteBags("features", All);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age");
        var model = Directory.GetFiles(Path.Combine(Results, "models"), "federated-*")[0];
        var trained = File.GetLastWriteTimeUtc(model);

        var output = await RunPilotAsync("features", "--rival", "Score");

        var known = All.FindAll(patient => patient % 10 != 9);
        var predicted = ReadRows(Directory.GetFiles(Path.Combine(Results, "predictions"), "federated-*").Single())
            .ToDictionary(row => row["id"], row => double.Parse(row["score"]));
        var expected = MeasureAuc(known, patient => predicted[IdOf(patient)]) - MeasureAuc(known, patient => -ScoreOf(patient));
        var rival = ReadRival();
        Assert.Equal(expected, rival.GetProperty("difference").GetProperty("mean").GetDouble(), 1e-6);
        Assert.Equal((36, true), (rival.GetProperty("patients").GetInt32(), rival.GetProperty("isReversed").GetBoolean()));
        Assert.Contains("How does it compare with", output);
        Assert.Contains("added after a result had been seen", ReadReport(Pilot));
        Assert.Equal(trained, File.GetLastWriteTimeUtc(model));

        await RunPilotAsync("features");
        Assert.Equal("score", ReadRival().GetProperty("column").GetString());

        var refusal = await RunAsync(typed: null, "pilot", PathOf("features"), Table, "--out", Pilot, "--rival", "remark");
        Assert.Contains("no step of a scale", refusal);
        await RunPilotAsync("features", "--rival", "none");
        Assert.DoesNotContain("How does it compare with", ReadReport(Pilot));
    }

    [Fact]
    public async Task A_rival_of_the_first_run_is_no_predictor_and_is_not_marked()
    {
        WriteTable(Table, Header, All, Describe);
        WriteBags("features", All);

        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age", "--rival", "grade");
        await RunPilotAsync("features");

        Assert.DoesNotContain("grade", ReadProtocol().Inputs.Clinical);
        Assert.Contains("age", ReadProtocol().Inputs.Clinical);
        Assert.False(ReadRival().GetProperty("isLater").GetBoolean());
        Assert.False(Directory.Exists(Path.Combine(Pilot, "earlier")));
    }

    [Fact]
    public async Task A_rival_is_read_from_the_studys_own_rows_with_their_spellings_and_missing_values()
    {
        // The biopsies' scores are perfect where they are known, and the resections' are the reverse.
        static string Biopsy(int i) => $"{IdOf(i).ToLowerInvariant()},biopsy,{(i % 10 == 0 ? 999 : 60 - (30 * (i % 2)) + (i % 13))}";
        WriteTable(Table, "patient,age,response", All, DescribePatient);
        WriteTable(PathOf("scores.csv"), "patient,sample,tils", [.. All, .. All.Select(i => i + Patients)],
            i => i < Patients ? Biopsy(i) : $"{IdOf(i - Patients).ToLowerInvariant()},resection,{5 + (90 * (i % 2))}");
        WriteBags("features", All);

        var output = await RunPilotAsync("features", "--outcome", "response", "--join", PathOf("scores.csv"), "--include", "sample=biopsy",
            "--rival", "tils");

        var rival = ReadRival();
        Assert.Contains("tils: 999 as missing", output);
        Assert.Equal(36, rival.GetProperty("patients").GetInt32());
        Assert.Equal(1, rival.GetProperty("ofModel").GetDouble() - rival.GetProperty("difference").GetProperty("mean").GetDouble(), 1e-3);
    }

    [Fact]
    public async Task Other_analyses_keep_the_models_and_give_the_figures_of_a_fresh_study()
    {
        WriteTable(Table, Header, All, Describe);
        WriteBags("features", All);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age", "grade");
        var protocol = Path.Combine(Pilot, "study.yaml");
        var text = System.Text.RegularExpressions.Regex.Replace(File.ReadAllText(protocol), @"(?m)^  (adjustFor|subgroups):.*\n", "");
        File.WriteAllText(protocol, text.Replace("  version: 4", "  adjustFor: [grade]\n  subgroups: [{variable: grade}]\n  version: 4"));

        var output = await RunPilotAsync("features");

        Assert.Contains("nothing is trained again", output);
        Assert.Contains("After a result had been seen", ReadReport(Pilot));
        var fresh = PathOf("fresh");
        await Lamella.Simulation.Simulation.RunAsync(Lamella.Simulation.Study.Load(protocol, Folder), new() { Output = fresh },
            TestContext.Current.CancellationToken);
        Assert.All(["effects.csv", "subgroups.csv", "summary.csv"],
            file => Assert.Equal(File.ReadAllText(Path.Combine(fresh, file)), File.ReadAllText(Path.Combine(Results, file))));

        File.WriteAllText(protocol, File.ReadAllText(protocol).Replace("folds: 5", "folds: 4"));
        Assert.DoesNotContain("nothing is trained again", await RunPilotAsync("features"));
    }

    /// <summary>Responders have lower scores.</summary>
    private static int ScoreOf(int patient) => (patient * 13 % 17) + (6 * (patient % 2));

    private static string Describe(int patient)
    {
        var score = patient % 10 == 9 ? "NA" : $"{ScoreOf(patient)} %";
        string[] grades = ["low", "intermediate", "high"];
        string[] remarks = ["folded", "pale", "torn"];
        return $"{DescribePatient(patient)},{score},{grades[patient % 3]},{remarks[patient / 2 % 3]}";
    }

    private static double MeasureAuc(List<int> patients, Func<int, double> score) => (
        from positive in patients.Where(patient => patient % 2 == 0)
        from negative in patients.Where(patient => patient % 2 == 1)
        select (Math.Sign(score(positive) - score(negative)) + 1) / 2.0).Average();

    private StudyProtocol ReadProtocol() => Lamella.Simulation.ResultsProtocol.Read(Results);

    private JsonElement ReadRival() =>
        JsonElement.Parse(ReadExact(Pilot, "findings.json")).GetProperty("comparisons").GetProperty("rival");
}
