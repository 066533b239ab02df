namespace Lamella.Consoles.Tests;

/// <summary>How <c>validate</c> reads a new table in the terms of a model.</summary>
public sealed class CohortMatcherTests : FolderTests
{
    private static readonly StudyProtocol Model = ProtocolReader.ParseOrThrow("""
        study: first
        title: A first study
        seeds: [1]
        sites: [{id: home}]
        dictionary:
          - {name: grade, type: code, codes: [G1, G2, G3], knownAt: diagnosis}
          - {name: months, type: number, unit: months, typical: 24, spread: 18, knownAt: later}
          - {name: died, type: code, codes: ["0", "1"], knownAt: later}
        task: {kind: survival, time: months, event: died}
        inputs: {clinical: [grade]}
        split: {kind: seeded, testShare: 0.3}
        model: {head: linear}
        training: {rounds: 2, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
        strategies: [{kind: fedavg}]
        """, "the model");

    private SiteMap study = new() { Tables = [] };

    [Fact]
    public async Task Plain_spellings_need_no_answer()
    {
        var map = await MatchAsync("id,Grade,months,died\nA,1,3,yes\nB,g2,5,no\nC,3,8,no", typed: null);

        Assert.Equal(("G1", "G3"), (map.Codes["grade"]["1"], map.Codes["grade"]["3"]));
        Assert.Equal(("1", "0"), (map.Codes["died"]["yes"], map.Codes["died"]["no"]));
    }

    [Fact]
    public async Task A_script_gets_all_open_questions_at_once()
    {
        var fault = await Assert.ThrowsAsync<LamellaException>(() => MatchAsync("id,x,y,z\nA,G1,3,1\nB,G2,5,0", typed: null));

        Assert.Contains("--match grade=COLUMN --match months=COLUMN --match died=COLUMN", fault.Remedy);
    }

    [Fact]
    public async Task Dates_give_the_time_in_the_unit_of_the_model()
    {
        const string Table = "id,grade,start,death,seen,died\nA,G1,2020-01-01,2021-01-01,,1\nB,G2,2020-01-01,,2022-01-01,0";

        var map = await MatchAsync(Table, typed: null, "months=start..death,seen");

        Assert.Equal("start", map.Times["months"].From);
        Assert.Equal(["death", "seen"], map.Times["months"].To);
        Assert.Equal(12, 365.25 * map.Convert["months"].MultiplyBy, 0.01);
    }

    [Fact]
    public async Task Letters_open_outcomes_and_a_negative_time_are_read_as_a_draft_reads_them()
    {
        var map = await MatchAsync("id,grade,months,died\nA,G1,3,Y\nB,G2,5,N\nC,G3,8,pending\nD,G1,-2,N\nE,G1,9,N", typed: null);

        Assert.Equal(("1", "0"), (map.Codes["died"]["Y"], map.Codes["died"]["N"]));
        Assert.Equal(["pending"], map.MissingIn["died"]);
        Assert.Equal(["-2"], map.MissingIn["months"]);
    }

    [Theory]
    [InlineData("1:DECEASED", "0:LIVING")]
    [InlineData("D", "A")]
    public async Task A_status_in_a_registrys_words_needs_no_answer(string dead, string living)
    {
        var map = await MatchAsync($"id,grade,months,died\nA,G1,3,{dead}\nB,G2,5,{living}", typed: null);

        Assert.Equal(("1", "0"), (map.Codes["died"][dead], map.Codes["died"][living]));
    }

    [Fact]
    public async Task A_person_is_asked_for_a_code_and_may_leave_out_a_predictor_but_no_outcome()
    {
        const string Table = "id,months,died\nA,3,DOD\nB,5,0";

        var map = await MatchAsync(Table, typed: "none\n1\n");

        Assert.Equal(["grade"], map.Absent);
        Assert.Equal("1", map.Codes["died"]["DOD"]);
        await Assert.ThrowsCodeAsync(ErrorCodes.UsageWrong, () => MatchAsync(Table, typed: null, "grade=none", "died=none"));
    }

    [Fact]
    public async Task A_column_of_censoring_is_read_as_in_the_study_only_if_the_new_table_supports_that()
    {
        const string Header = "grade,months,censored";
        study = MapReader.ParseOrThrow("""
            tables: [{file: first.csv, patient: id}]
            columns: {died: censored}
            codes: {died: {0: 1, 1: 0}}
            """, "the map");
        var reversed = CreateTable(Header, i => i % 4 == 0 ? $"G1,{1 + i},1.0" : $"G2,{30 + i},0.0");

        var alike = await MatchAsync(CreateTable(Header, i => i % 4 == 0 ? $"G1,{1 + i},0" : $"G2,{30 + i},1"), typed: null);
        var byCause = await MatchAsync(CreateTable($"{Header},cause of death", i => i % 4 > 0 ? "G1,9,0,tumour" : "G2,9,1,"), typed: null);
        var answered = await MatchAsync(reversed, typed: null, "died:1.0=1", "died:0.0=0");

        Assert.All([alike, byCause], map => Assert.Equal(study.Codes["died"], map.Codes["died"]));
        await Assert.ThrowsCodeAsync(ErrorCodes.ColumnUnknown, () => MatchAsync(reversed, typed: null), "'1.0' in column 'censored'");
        Assert.Equal(["0.0=0", "1.0=1"], answered.Codes["died"].Select(code => $"{code.Key}={code.Value}").Order());
    }

    [Fact]
    public async Task A_status_says_nothing_about_its_numbers_and_a_column_of_the_living_does()
    {
        var ofLiving = await MatchAsync("id,grade,months,alive\nA,G1,3,1\nB,G2,5,0", typed: null, "died=alive");

        Assert.Equal("1", ofLiving.Codes["died"]["0"]);
        await Assert.ThrowsCodeAsync(ErrorCodes.ColumnUnknown,
            () => MatchAsync("id,grade,months,status\nA,G1,3,1\nB,G2,5,0", typed: null, "died=status"), "'1' in column 'status'");
    }

    [Fact]
    public async Task One_unknown_number_puts_all_of_its_column_in_doubt()
    {
        const string Table = "id,grade,months,died\nA,0,3,1\nB,1,5,0\nC,2,8,0";

        var fault = await Assert.ThrowsAsync<LamellaException>(() => MatchAsync(Table, typed: null, "grade:0=G1"));

        Assert.EndsWith("--match grade:1=CODE --match grade:2=CODE", fault.Remedy);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(30, true)]
    public async Task The_conversion_of_the_study_stays_only_if_the_values_need_it_and_times_of_zero_stay(int factor, bool converts)
    {
        study = study with { Convert = study.Convert.Add("months", new UnitConversion { DivideBy = 30 }) };

        var map = await MatchAsync(CreateTable("grade,months,died", i => $"G1,{(i < 6 ? 0 : factor * i)},{i % 2}"), typed: null);

        Assert.Equal(converts, map.Convert.ContainsKey("months"));
        Assert.False(map.MissingIn.ContainsKey("months"));
    }

    private static string CreateTable(string header, Func<int, string> row) =>
        $"id,{header}\n{string.Concat(Enumerable.Range(0, 40).Select(i => $"p{i},{row(i)}\n"))}";

    private async Task<SiteMap> MatchAsync(string table, string? typed, params string[] given)
    {
        await File.WriteAllTextAsync(PathOf("new.csv"), table);
        using var person = typed is null ? null : new StringReader(typed);
        var matcher = new CohortMatcher(Model, new PilotTerminal(person, TextWriter.Null, default), given);
        return await matcher.MatchAsync(study with { Tables = [new TableMap(PathOf("new.csv"), "id")] });
    }
}
