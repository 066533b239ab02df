namespace Lamella.Protocols.Tests;

/// <summary>What a draft decides about the cells of 120 patients, and writes into the map.</summary>
public sealed class DraftCellTests
{
    private static readonly (string, Func<int, object>) Id = ("id", i => $"p{i}"), Age = ("age", i => 35 + (i * 7 % 41)),
        Response = ("outcome", i => i % 4 == 0 ? 1 : 0), Months = ("os_months", i => 1 + (i * 11 % 50));

    [Theory]
    [InlineData("alive", "yes", "no")]
    [InlineData("lebt", "ja", "nein")]
    [InlineData("is_alive", "1", "0")]
    [InlineData("censored", "VRAI", "FAUX")]
    [InlineData("status", "\u751f\u5b58", "\u6b7b\u4ea1")]
    public void The_living_have_no_event(string column, string living, string dead)
    {
        var draft = Draft(new() { Time = "os_months", Event = column }, Id, Age, Months, (column, i => i % 3 == 0 ? dead : living));

        Assert.Equal(("0", "1"), (MapOf(draft).Codes[column][living], MapOf(draft).Codes[column][dead]));
        Assert.DoesNotContain(draft.ColumnNotes, note => note.Contains("codes:"));
    }

    [Fact]
    public void A_censoring_column_is_offered_as_the_event() => Assert.Contains("--event censored", Assert.ThrowsCode(
        ErrorCodes.UsageWrong, () => Draft(new(), Id, Age, Months, ("censored", i => i % 3 == 0 ? "no" : "yes"))).Remedy);

    [Theory]
    [InlineData("WAHR FALSCH VRAI FAUX 1 0", "VRAI")]
    [InlineData("O N Y N", "[O, Y]")]
    [InlineData("\u3042\u308a \u306a\u3057", "\"\u3042\u308a\"")]
    [InlineData("A O", "\"the code")]
    public void Yes_and_no_in_several_languages_are_two_classes(string cells, string positive) => Assert.Contains(
        $"kind: binary, outcome: outcome, positive: {positive}",
        Draft(new(), Id, Age, ("outcome", i => cells.Split(' ')[i % cells.Split(' ').Length])).Protocol);

    [Fact]
    public void Placeholders_and_a_size_that_became_a_date_are_missing()
    {
        var missing = MapOf(Draft(new(), Id, ("outcome", i => i < 2 ? 9 : i % 2), ("ki67", i => i < 2 ? i - 9 : i % 90),
            ("size", i => i == 5 ? 45048 : 1.5 + (i % 9 / 2.0)), ("ca125", i => i == 5 ? 45048 : 5 * (i % 70)),
            ("nodes", i => i % 10))).MissingIn;

        Assert.Equal(["ki67 -8 -9", "outcome 9", "size 45048"], missing.Select(m => $"{m.Key} {string.Join(' ', m.Value)}").Order());
    }

    [Fact]
    public void Fractions_beside_percentages_become_percentages() => Assert.Equal(
        "45", MapOf(Draft(new(), Id, Response, ("ki67", i => i == 3 ? "0.45" : $"{i % 90}%"))).Codes["ki67"]["0.45"]);

    [Theory]
    [InlineData(';', ',')]
    [InlineData(',', null)]
    public void Between_semicolons_a_point_before_three_digits_marks_thousands(char separator, char? mark) => Assert.Equal(mark, MapOf(
        PastedDraft.Write([TableOf([Id, Response, ("platelets", i => $"{134 + (i % 37)}.000")]) with { Separator = separator }], new()))
        .Tables[0].Decimal);

    [Fact]
    public void Placeholder_dates_go_into_the_map()
    {
        var draft = Draft(new() { Time = "death", FurtherTimes = ["seen"], Event = "status" }, Id, Age, ("surgery", _ => "01.01.2020"),
            ("death", i => i is >= 3 and < 40 ? $"01.02.{2021 + (i % 4)}" : "31.12.9999"), ("seen", i => $"{1 + (i % 28)}.03.2020"),
            ("status", i => i < 40 ? 1 : 0));

        Assert.Equal(["31.12.9999"], MapOf(draft).MissingIn["death"]);
    }

    [Fact]
    public void The_start_of_a_survival_time_does_not_predict_as_a_serial_number()
    {
        var options = new DraftOptions { Start = "begin", Time = "end", Event = "status" };

        var draft = Draft(options, Id, Age, ("begin", i => 42_000 + (i * 37 % 900)), ("end", i => 43_000 + (i * 53 % 700)),
            ("status", i => i % 3 == 0 ? 1 : 0));

        Assert.Equal(["age"], draft.Checked!.Inputs.Clinical);
    }

    [Fact]
    public void An_export_of_GDC_needs_no_options_and_an_empty_column_is_not_offered()
    {
        var draft = Draft(new(), ("cases.submitter_id", Id.Item2), Age, ("demographic.vital_status", i => i % 3 == 0 ? "Dead" : "Alive"),
            ("demographic.days_to_death", i => i % 3 == 0 ? 100 + i : "--"), ("diagnoses.days_to_last_follow_up", i => 90 + (i % 50)),
            ("bmi", _ => ""));

        Assert.Equal(2, MapOf(draft).Times["demographic.days_to_death"].To.Length);
        Assert.Equal(["age"], draft.Checked!.Inputs.Clinical);
    }

    [Theory]
    [InlineData("age", 40, true)]
    [InlineData("age", 1, false)]
    [InlineData("tumour size", 3, true)]
    [InlineData("size of node metastasis", 3, false)]
    [InlineData("pack years", 40, false)]
    public void A_zero_is_missing_where_nobody_can_have_it(string name, int lowest, bool isMissing)
    {
        var draft = Draft(new(), Id, (name, i => i % 10 == 0 ? 0 : lowest + (i % 17)), ("outcome", i => i % 3 == 0 ? "yes" : "no"));

        Assert.Equal(isMissing, MapOf(draft).MissingIn.ContainsKey(name));
    }

    [Fact]
    public void Many_times_of_zero_stay()
    {
        var draft = Draft(new(), Id, Age, ("time", i => i % 12 == 0 ? 0 : i * 37 % 997), ("event", i => i % 5 < 2 ? 1 : 0));

        Assert.False(MapOf(draft).MissingIn.ContainsKey("time"));
    }

    [Fact]
    public void Zero_days_to_death_leave_the_living_their_follow_up()
    {
        var draft = Draft(new(), Id, Age, ("vital_status", i => i % 3 == 0 ? "Dead" : "Alive"),
            ("days_to_death", i => i % 3 == 0 ? 50 + i : 0), ("days_to_last_follow_up", i => i % 3 == 0 ? 0 : 90 + (i % 50)));

        Assert.Equal(["0"], MapOf(draft).MissingIn["days_to_death"]);
        Assert.DoesNotContain(draft.ColumnNotes, note => note.Contains("leaves out"));
    }

    [Fact]
    public void A_column_of_censoring_finds_its_time_and_the_dictionary_records_its_numbers()
    {
        var options = new DraftOptions { Event = "censorship", IsEventCensoring = true };

        var study = Draft(options, Id, Age, ("survival_months", i => 1 + (i % 47)), ("censorship", i => i % 3 == 0 ? 0 : 1)).Checked!;

        Assert.Equal(["survival_months", "censorship"], study.Task.OutcomeVariables);
        Assert.Equal(["0"], EventMeaning.ListRecorded(study.Dictionary.Single(variable => variable.Name == "censorship").Meaning));
    }

    [Fact]
    public void A_cut_of_the_survival_time_is_not_offered()
    {
        static int Time(int i) => 1 + (i * 37 % 120);

        // Two patients were cut by another endpoint's time.
        var draft = Draft(new(), Id, Age, ("time", i => Time(i)), ("event", i => i % 7 < 3 ? 1 : 0),
            ("bin", i => Time(i) is 20 or 21 ? 1 : Time(i) > 50 ? 1 : 0));

        Assert.Equal(["age"], draft.Checked!.Inputs.Clinical);
    }

    private static SiteMap MapOf(ProtocolDraft draft) => MapReader.ParseOrThrow(draft.Maps.Values.Single(), "map");

    private static ProtocolDraft Draft(DraftOptions options, params (string, Func<int, object>)[] columns) =>
        PastedDraft.Write([TableOf(columns)], options);

    private static DraftTable TableOf((string Name, Func<int, object> Cell)[] columns) =>
        new("patients.csv", [.. columns.Select(c => new DraftColumn(c.Name, [.. Enumerable.Range(0, 120).Select(i => $"{c.Cell(i)}")]))]);
}
