namespace Lamella.EndToEnd.Tests;

public sealed class UnusualShapeTests : TableDraftTests
{
    [Fact]
    public void Validation_patients_train_and_rows_with_another_mark_are_counted()
    {
        string[] marks = ["train", "Val", "test", "train", "reserve"];

        var said = DraftFrom(Write(("split", i => marks[i % 5]), ("outcome", Outcome)));

        Assert.Contains("Patients marked Val in column split join the training set", said);
        Assert.Contains("leaves out 48 rows", said);
        Assert.Equal(48, CohortOf("h0").Train.Length);
        Assert.Equal(48 + 16, CohortOf("h0").Patients.Count());
    }

    [Fact]
    public void A_hospital_without_a_usable_mark_is_left_out_of_the_draft()
    {
        string[] marks = ["train", "test"];

        DraftFrom(Write(("hospital", i => i < 2 ? "idle" : $"h{i % 3}"), ("split", i => i < 2 ? "" : marks[i % 2]), ("outcome", Outcome)));

        Assert.Equal(3, Protocol.Sites.Length);
        AssertPasses(Drafted.Check());
    }

    [Theory]
    [InlineData("deployed")]
    [InlineData("simulated")]
    public void Hospitals_of_one_patient_train_with_privacy(string runs)
    {
        DraftFrom(Write(("hospital", i => i < 25 ? $"tiny{i}" : $"h{i % 3}"), ("outcome", Outcome)));
        AssertPasses(Drafted.Check("--set", "privacy.epsilon=5", $"runs={runs}"));
    }

    [Fact]
    public async Task Under_a_guarantee_report_and_passport_say_that_extreme_outcomes_count_less()
    {
        var levels = Draw(chance => Math.Round(-10 * Math.Log(1 - chance), 2));
        DraftFrom(Write(("level", i => levels[i])), "--outcome level --epsilon 8");

        var outcome = await SimulateAsync(Drafted);

        var report = File.ReadAllText(outcome.ReportFile);
        Assert.Contains("makes large errors count less", report);
        Assert.DoesNotContain("rely on its interval", report);
        var passport = PassportFolder.Open(Path.Combine(outcome.Folder, "passport")).Passport;
        Assert.Contains(passport.Limits, limit => limit.Contains("too few outliers to be noticed"));
    }

    [Fact]
    public async Task Under_a_guarantee_patients_with_the_same_inputs_tie_at_all_hospitals()
    {
        string[] grades = ["low", "high", "middle", "mixed"];
        var table = WriteAs("table.csv", ("patient", i => $"p{i}"), ("hospital", i => $"h{i % 3}"), ("grade", i => grades[i % 4]),
            ("outcome", Outcome));
        DraftFrom(table, "--outcome outcome --epsilon 8");

        var outcome = await SimulateAsync(Drafted);

        var file = Directory.GetFiles(Path.Combine(outcome.Folder, "predictions"), "federated*")[0];
        var lines = File.ReadLines(file).Select(line => line.Split(',').ToList()).ToList();
        Assert.Equal(grades.Length, lines.Skip(1).DistinctBy(cells => cells[lines[0].IndexOf("score")]).Count());
    }

    [Theory]
    [InlineData(4, true)]
    [InlineData(6, false)]
    public void The_check_warns_of_a_class_that_is_too_rare_for_the_overall_figure(int patients, bool warns)
    {
        DraftFrom(Write(("outcome", i => i < patients ? "rare" : $"usual{i % 2}")));

        Assert.Equal(warns, Drafted.Check().Output.Contains("over all patients may be withheld"));
    }

    [Fact]
    public void The_check_warns_of_a_split_by_hospital_only_without_folds()
    {
        DraftFrom(Write(("hospital", i => $"h{i % 4}"), ("split", i => i % 4 == 0 ? "test" : "train"), ("outcome", Outcome)));

        Assert.Contains("The training hospitals have no test patients", Drafted.Check("--set", "split={kind: column}").Output);
        Assert.DoesNotContain("Warning", Drafted.Check().Output);
    }
}
