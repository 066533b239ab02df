namespace Lamella.EndToEnd.Tests;

/// <summary>Columns of the follow-up under names that say nothing.</summary>
public sealed class FollowUpTests : TableDraftTests
{
    private readonly double[] stage, death, relapse, end;

    public FollowUpTests()
    {
        stage = Draw(u => u < 0.3 ? 1 : 0);
        relapse = [.. Draw(u => -2500 * Math.Log(1 - u)).Select((days, i) => Math.Ceiling(days / (1 + (3 * stage[i]))))];
        death = [.. Draw(u => -700 * Math.Log(1 - u)).Zip(Draw(u => -15000 * Math.Log(1 - u)))
            .Select((days, i) => Math.Ceiling(Math.Min(relapse[i] + days.First, days.Second)))];
        end = Draw(u => Math.Ceiling(300 + (3000 * u)));
    }

    [Theory]
    [InlineData(1, "--time a --event b")]
    [InlineData(30.44, "--time a --event b")]
    [InlineData(1, "--time c --event d")]
    public void Another_endpoint_and_its_event_do_not_predict_and_a_strong_risk_factor_does(double unit, string options)
    {
        DraftFrom(Write(("a", i => Time(i)), ("b", i => Died(i)), ("c", i => Math.Round(Math.Min(Time(i), relapse[i]) / unit, 1)),
            ("d", i => Relapsed(i)),
            ("e", i => stage[i])), options);

        Assert.Equal(["age", "e"], Protocol.Inputs.Clinical);
    }

    [Fact]
    public void Nor_do_the_time_of_another_event_and_the_age_at_the_end_but_a_person_judges_a_relapse()
    {
        var printed = ListColumns(Write(("a", i => Time(i)), ("b", i => Died(i)), ("c", i => Relapsed(i) is 1 ? "x" : "y"),
            ("d", i => i % 2 == 0 ? Math.Floor(Time(i) * (i % 10) / 10) : ""),
                ("e", i => Math.Round(40 + (i * 7 % 41) + (Time(i) / 365), 1))),
            "--time a --event b");

        Assert.EndsWith("--predictors age c", printed);
        Assert.Contains("e: its difference from age is the survival time", printed);
    }

    [Fact]
    public void A_risk_factor_stays_where_a_hospital_has_another_unit_of_time_and_its_reversed_events_are_named()
    {
        var printed = DraftFrom(Write(("a", i => i % 3 == 0 ? Math.Min(death[i], 1825) : Math.Round(Time(i) / 30, 1)),
            ("b", i => i % 3 == 0 ? death[i] > 1825 ? 1 : 0 : Died(i)), ("e", i => stage[i])), "--time a --event b");

        Assert.Contains("e", Protocol.Inputs.Clinical);
        Assert.Contains("At h0: Column 'b' is 1 for the many patients", printed);
    }

    [Fact]
    public void A_skewed_marker_whose_highest_values_belong_to_long_survivors_predicts()
    {
        var rows = from i in Enumerable.Range(0, 1500)
                   let days = 200 + (i * 41 % 3800)
                   let receptor = days > 3000 && i % 8 == 0 ? 2000 + (i * 13 % 900) : i * 11 % 190
                   select $"p{i},h{i % 3},{40 + (i * 7 % 41)},{receptor},{days},{(i % 7 < 3 ? 1 : 0)}";
        File.WriteAllLines(PathOf("table.csv"), rows.Prepend("patient,hospital,age,receptor,a,b"));

        DraftFrom(PathOf("table.csv"), "--time a --event b");

        Assert.Equal(["age", "receptor"], Protocol.Inputs.Clinical);
    }

    [Fact]
    public async Task A_figure_that_is_too_good_names_its_column()
    {
        var noise = Draw(u => u);
        DraftFrom(Write(("score", i => (Outcome(i) is "yes" ? 10.75 : 10) + noise[i]), ("outcome", Outcome)));

        var outcome = await SimulateAsync(Drafted, "baselines={local: false, ensemble: false, pooled: false}");

        using var terminal = new StringWriter();
        ResultText.Write(terminal, Protocol, outcome.Findings);
        Assert.Contains("rests most on score", terminal.ToString().ReplaceLineEndings(" "));
    }

    [Theory]
    [InlineData("CNSR", false)]
    [InlineData("b", true)]
    public void A_doubtful_event_column_needs_a_decision(string name, bool endsTogether)
    {
        var table = Write(("a", i => endsTogether ? Math.Min(death[i], 1825) : Time(i)),
            (name, i => death[i] > (endsTogether ? 1825 : end[i]) ? 1 : 0));

        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => DraftFrom(table, $"--time a --event {name}"), "would swap events");
        DraftFrom(table, $"--time a --event {name}=1");
        var literal = CohortOf("h0");
        DraftFrom(table, $"--time a --censored {name}");

        Assert.Equal(literal.Patients.Select(p => 1 - p.OutcomeValue), CohortOf("h0").Patients.Select(p => p.OutcomeValue));
        Assert.Empty(literal.Doubts);
        File.WriteAllText(MapOf("h0"), "tables: [{file: table.csv, patient: patient}]");
        Assert.Equal("codes", Assert.Single(CohortOf("h0").Doubts).Key);
    }

    [Fact]
    public void The_values_that_mean_the_event_can_be_named()
    {
        var table = Write(("a", i => Time(i)), ("b", i => i / 3 % 4));

        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => DraftFrom(table, "--time a --event b=7"), "No cell");
        DraftFrom(table, "--time a --event b=2,3");

        Assert.Equal(40, CohortOf("h1").Patients.Sum(p => p.OutcomeValue));
    }

    [Theory]
    [InlineData(-3, false)]
    [InlineData(20190412, false)]
    [InlineData(-3, true)]
    public void An_impossible_time_is_named_and_only_its_patient_is_left_out(int days, bool hasDates)
    {
        var start = new DateOnly(2012, 3, 1);
        object End(int i) => (i == 3 ? days : (int)Time(i)) is var time && hasDates ? $"{start.AddDays(time):yyyy-MM-dd}" : time;

        var printed = DraftFrom(Write(("surgery", _ => $"{start:yyyy-MM-dd}"), ("a", End), ("b", i => Died(i))), "--time a --event b");

        Assert.Contains($"1 row of table.csv with an impossible a: {days}", printed);
        Assert.Equal(79, CohortOf("h0").Patients.Count());
    }

    private double Time(int row) => Math.Min(death[row], end[row]);

    private int Died(int row) => death[row] <= end[row] ? 1 : 0;

    private int Relapsed(int row) => relapse[row] < Time(row) ? 1 : 0;
}
