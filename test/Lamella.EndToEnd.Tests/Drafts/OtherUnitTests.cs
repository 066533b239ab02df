using System.Text.RegularExpressions;

namespace Lamella.EndToEnd.Tests;

public sealed class OtherUnitTests : TableDraftTests
{
    [Theory]
    [InlineData("age", 60, 12, 365.25, "divideBy: 365.25")]
    [InlineData("age", 60, 12, 12, "divideBy: 12")]
    [InlineData("cholesterol", 210, 40, 1 / 38.67, "multiplyBy: 38.67")]
    [InlineData("weight", 75, 12, 2.2046, "divideBy: 2.2046")]
    [InlineData("marker", 30, 9, 0.01, "multiplyBy: 100")]
    [InlineData("days_to_birth", -22000, 4000, 1 / 365.25, "multiplyBy: 365.25")]
    public void The_check_names_the_factor_and_its_remedy_restores_the_values(string name, double mean, double spread, double factor,
        string change)
    {
        var values = Draw(u => mean + (3.4 * spread * (u - 0.5)));
        DraftFrom(Write((name, i => values[i]), ("outcome", Outcome)));
        Write((name, i => values[i] * (i % 3 == 1 ? factor : 1)), ("outcome", Outcome));

        var warning = Assert.Single(Drafted.Check().Output.Split("LML2008: At ").Skip(1));
        File.AppendAllText(MapOf("h1"), Regex.Match(warning, "convert: .*").Value);

        Assert.StartsWith($"h1: The values of '{name}'", warning);
        Assert.Contains(change, warning);
        Assert.Equal(values[4], ValueOf(name, 4), 1e-6);
        Assert.DoesNotContain("LML2008", Drafted.Check().Output);
    }

    [Fact]
    public async Task A_hospital_in_another_unit_leaves_the_draft_its_scale_and_stops_the_study()
    {
        var values = Draw(u => 20 + (20 * u));
        var table = Write(("marker", i => values[i] * (i % 3 == 2 ? 100 : 1)), ("outcome", Outcome));
        Assert.Contains("marker: it seems to have another unit at h2", ListColumns(table));

        var printed = DraftFrom(table, "--predictors age marker");
        var stop = await Assert.ThrowsAsync<LamellaException>(() => SimulateAsync(Drafted));
        File.WriteAllText(MapOf("h2"), File.ReadAllText(MapOf("h2")).Replace("# convert", "convert"));

        Assert.Equal(30, Protocol.Dictionary.Single(v => v.Name == "marker").Typical!.Value, 1.0);
        Assert.Contains("Warning: At h2: The values of 'marker' are about 100 times too large", printed);
        Assert.Contains("100 times too large", stop.Fault);
        Assert.Equal(values[2], ValueOf("marker", 2), 1e-6);
    }

    [Fact]
    public void A_small_hospital_in_another_unit_goes_without_that_predictor()
    {
        var values = Draw(u => 20 + (20 * u));
        var table = Write(("hospital", i => i < 20 ? "tiny" : $"h{i % 2}"), ("marker", i => values[i] * (i < 20 ? 100 : 1)),
            ("outcome", Outcome));

        var printed = DraftFrom(table);

        var marker = Protocol.Inputs.Clinical.IndexOf("marker");
        Assert.Contains("Left out at tiny, until its map converts them: The values of 'marker' are about 100 times", printed);
        Assert.All(CohortOf("tiny").Patients, patient => Assert.Equal(double.NaN, patient.Values[marker]));
        Assert.Empty(CohortOf("tiny").Doubts);
    }

    [Fact]
    public void A_hospital_with_high_but_possible_values_is_not_doubted()
    {
        var values = Draw(u => 35 + (15 * u));

        DraftFrom(Write(("ki67", i => values[i] + (i % 3 * 12)), ("outcome", Outcome)));

        Assert.Empty(CohortOf("h2").Doubts);
    }

    [Fact]
    public void Standardised_values_and_a_wrong_conversion_are_doubted_until_they_are_confirmed()
    {
        DraftFrom(Write(("outcome", Outcome)));
        Write(("age", i => i % 3 == 0 ? ((i % 41) - 20) / 12.0 : 40 + (i % 41)), ("outcome", Outcome));
        File.AppendAllText(MapOf("h1"), "convert: {age: {divideBy: 12}}");

        Assert.Contains("another scale", Assert.Single(CohortOf("h0").Doubts).Words);
        Assert.Contains("Without the map's conversion", Assert.Single(CohortOf("h1").Doubts).Words);
        Assert.ThrowsCode(ErrorCodes.DataDoubtful, CohortOf("h0").RequireNoDoubts, "age");
        File.AppendAllText(MapOf("h0"), "confirmed: [age]");
        Assert.Empty(CohortOf("h0").Doubts);
    }

    [Fact]
    public void A_hospital_on_one_side_of_a_centred_number_gets_no_factor()
    {
        var jitter = Draw(u => 0.4 * u);
        double[] levels = [-9, 4, 8];

        var printed = DraftFrom(Write(("component", i => levels[i % 3] + jitter[i]), ("outcome", Outcome)));

        Assert.Equal(1, Protocol.Dictionary.Single(v => v.Name == "component").Typical);
        Assert.DoesNotContain("times too", printed + Drafted.Check().Output);
    }

    [Fact]
    public void A_criterion_that_excludes_everybody_names_the_unit()
    {
        DraftFrom(Write(("outcome", Outcome)), "--include age=18..75");
        Write(("age", i => (40 + (i % 41)) * 12), ("outcome", Outcome));

        Assert.ThrowsCode(ErrorCodes.DataDoubtful, () => CohortOf("h0"), "12 times too large");
    }

    [Fact]
    public void A_hospital_whose_criterion_has_another_unit_stays_in_the_draft_and_one_line_corrects_all_its_columns()
    {
        DraftFrom(Write(("age", i => (40 + (i % 41)) * (i % 3 == 0 ? 12 : 1)), ("marker", i => (20 + (i % 29)) * (i % 3 == 0 ? 0.01 : 1)),
            ("outcome", Outcome)), "--include age=50..75 --predictors age marker");
        File.WriteAllText(MapOf("h0"), File.ReadAllText(MapOf("h0")).Replace("# convert", "convert"));

        Assert.Equal(Enumerable.Range(0, Rows).Count(i => i % 3 == 0 && i % 41 is >= 10 and <= 35), CohortOf("h0").Patients.Count());
        Assert.Empty(CohortOf("h0").Doubts);
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 1)]
    public void Very_short_times_are_a_sign_of_another_unit_only_with_events(int died, int doubts)
    {
        var months = Draw(u => 6 + (60 * u));

        DraftFrom(Write(("months", i => months[i] / (i % 3 == 2 ? 100 : 1)), ("death", i => (i % 3 == 2 ? died : 1) * (i % 2))));

        Assert.Equal(doubts, CohortOf("h2").Doubts.Length);
    }

    [Fact]
    public void Survival_in_days_beside_months_is_named_and_a_short_follow_up_is_not()
    {
        var months = Draw(u => 1 + (80 * u));
        DraftFrom(Write(("months", i => months[i]), ("died", i => i % 5 < 2 ? 1 : 0)));
        Write(("months", i => months[i] * (i % 3 == 0 ? 30.4375 : i % 3 == 1 ? 0.3 : 1)), ("died", i => i % 5 < 2 ? 1 : 0));

        Assert.Equal(30.4375, Assert.Single(CohortOf("h0").Doubts).Conversion!.DivideBy);
        Assert.Empty(CohortOf("h1").Doubts);
    }

    [Fact]
    public async Task A_prediction_questions_a_smaller_unit()
    {
        DraftFrom(Write(("outcome", Outcome)));
        var model = TrainedModel.Open((await SimulateAsync(Drafted, "baselines={local: false, ensemble: false, pooled: false}")).Folder);

        var read = model.Read(new SiteMap { Tables = [new(Write(("age", i => 4 + (i % 41 / 10.0))), "patient")] }, "map");

        Assert.Contains("about 12 times too small", read.Cautions[0]);
        Assert.Empty(read.Examples);
    }

    [Fact]
    public void Honest_hospitals_are_rarely_doubted_and_a_factor_of_five_is_named()
    {
        var all = Enumerable.Range(1, 8).Select(seed => UnitTrial.Run(
            Create(Directory.CreateDirectory(PathOf($"data{seed}")).FullName, $"study{seed}"), (ulong)seed, isSkewed: true, 5)[0])
                .Aggregate((a, b) => a + b);

        Assert.InRange((double)all.Doubted / all.Hospitals, 0, 0.02);
        Assert.InRange((double)all.Named / all.Changed, 0.95, 1);
    }
}
