namespace Lamella.Protocols.Tests;

public sealed class DraftOutcomeTests
{
    private static readonly DraftOptions Classes = new() { Outcome = "main_finding" };

    [Theory]
    [InlineData("age_years", "age", "years")]
    [InlineData("Age.in.days", "Age", "days")]
    [InlineData("tumour_size_mm", "tumour size", "mm")]
    [InlineData("PSA (ng/ml)", "PSA", "ng/ml")]
    [InlineData("age", "age", "")]
    [InlineData("pack_years", "pack years", "")]
    [InlineData("mitoses_per_mm", "mitoses per mm", "")]
    public void A_number_has_only_the_unit_that_its_name_states(string name, string label, string unit)
    {
        var draft = Draft("no,yes", Classes, name);
        var study = Read(draft);
        Assert.Equal((label, unit), (new StudyWords(study).LabelOf(name), study.Dictionary[0].Unit));
        Assert.Equal(unit == "", draft.Protocol.Contains($"states no unit for {name}"));
    }

    [Fact]
    public void Both_classes_are_named_by_their_included_codes()
    {
        var draft = Draft("a,b,c,d", Classes with { Positive = ["c", "d"], Include = ["main_finding=b,c,d"] });
        Assert.Equal("main finding (c or d against b)", new StudyWords(Read(draft)).Outcome);
        Assert.StartsWith("tumour type (", new StudyWords(Read(draft, "dictionary.main_finding.meaning=Tumour type")).Outcome);
    }

    [Theory]
    [InlineData("0,1", "1", false)]
    [InlineData("1,2", "2", false)]
    [InlineData("0,1,NA", "1", false)]
    [InlineData("alive,lost to follow-up,dead", "dead", false)]
    [InlineData("0,1,2", "1", true)]
    [InlineData("relapse,dead", "relapse", true)]
    [InlineData("alive,died of disease,died of other causes", "died of disease", true)]
    public void A_further_status_that_is_censored_is_a_competing_event(string statuses, string happened, bool competes)
    {
        var draft = Draft(statuses, new DraftOptions { Time = "DSS.time", Event = "main_finding", EventValues = [happened] });
        var words = new StudyWords(Read(draft));

        Assert.Equal(("disease-specific survival", ""), (words.Outcome, words.UnitOf("DSS.time")));
        Assert.Equal(competes, words.CompetingEvents is not null);
        Assert.Equal(words.CompetingEvents, new StudyWords(Read(draft, "privacy.epsilon=5")).CompetingEvents);
    }

    [Fact]
    public void The_status_that_is_predicted_among_competing_ones_is_named()
    {
        var options = new DraftOptions { Time = "DSS.time", Event = "main_finding", EventValues = ["relapse"] };

        Assert.Equal("relapse", new StudyWords(Read(Draft("alive,relapse,dead", options))).LabelOf("main_finding"));
    }

    [Theory]
    [InlineData("0,1", "main_finding", "")]
    [InlineData("no,yes,y", "main_finding", "")]
    [InlineData("alive,dead,NA", "main_finding", "")]
    [InlineData("1,2", "main_finding=2", "")]
    [InlineData("stable,worse", "main_finding", "worse")]
    public void An_outcome_beside_a_time_is_its_event(string cells, string outcome, string positive)
    {
        var options = new DraftOptions { Outcome = outcome, Time = "DSS.time", Positive = positive == "" ? [] : [positive] };

        var draft = Draft(cells, options);

        var task = Assert.IsType<SurvivalTask>(Read(draft).Task);
        Assert.Equal(("DSS.time", "main_finding"), (task.Time, task.Event));
        Assert.Contains(draft.ColumnNotes, note => note.Contains("is read as the event of a survival study"));
    }

    [Theory]
    [InlineData("1,2")]
    [InlineData("CMS1,CMS2,CMS3")]
    [InlineData("0.5,1.5,2,3,7,11,12")]
    public void An_outcome_that_cannot_be_an_event_stops_the_draft_beside_a_time(string cells) =>
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => Draft(cells, Classes with { Time = "DSS.time" }), "which of its values");

    [Fact]
    public void An_outcome_beside_a_time_and_another_event_is_said_to_ignore_the_time()
    {
        var all = Classes with { Time = "DSS.time", Event = "age" };

        Assert.Contains(Draft("0,1", all).ColumnNotes, note => note.Contains("ignores the time"));
        Assert.IsType<SurvivalTask>(Read(Draft("0,1", all with { Event = "main_finding" })).Task);
    }

    [Fact]
    public void A_column_that_marks_the_censored_does_not_name_the_event()
    {
        ImmutableArray<DraftColumn> columns =
        [
            Column("id", i => $"p{i}"), Column("age", i => $"{40 + (i * 7 % 41)}"), Column("months", i => $"{5 + (i * 11 % 53)}"),
            Column("censorship", i => $"{i % 2}"),
        ];
        var options = new DraftOptions { Time = "months", Event = "censorship", EventValues = ["0"] };

        var draft = PastedDraft.Write([new DraftTable("patients.csv", columns)], options);

        Assert.Equal("the time to the event", new StudyWords(Read(draft)).Outcome);
    }

    [Theory]
    [InlineData("7,8,9,10", "9,10", 8.5)]
    [InlineData("G1,G2,G3,G3", "G3", 2.2)]
    [InlineData("Stage I,Stage II,Stage III,Stage IV", "Stage III,Stage IV", 2.5)]
    [InlineData("low,low,intermediate,high", "intermediate,high", 1.8)]
    public void Ordered_codes_can_be_cut_or_read_as_a_number(string cells, string aboveCut, double mean)
    {
        Assert.Equal(aboveCut.Split(','), Draft(cells, Classes).CodesAboveCut);
        var study = Read(Draft(cells, Classes with { IsOutcomeNumber = true }));
        Assert.IsType<RegressionTask>(study.Task);
        Assert.Equal(mean, study.Dictionary[^1].Typical!.Value, 0.11);
    }

    [Theory]
    [InlineData("benign")]
    [InlineData("benign,,benign")]
    public void An_outcome_that_all_patients_share_is_named_as_such(string cells) =>
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => Draft(cells, Classes), "has the same value, 'benign', in all rows");

    [Fact]
    public void Codes_without_an_order_are_no_number()
    {
        Assert.Empty(Draft("CMS1,CMS2,CMS3", Classes).CodesAboveCut);
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => Draft("CMS1,CMS2,CMS3", Classes with { IsOutcomeNumber = true }), "no known order");
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => Draft("1,2,3", new DraftOptions { IsOutcomeNumber = true }), "needs the column");
    }

    private static ProtocolDraft Draft(string outcomes, DraftOptions options, string predictor = "age")
    {
        var cells = outcomes.Split(',');
        ImmutableArray<DraftColumn> columns =
        [
            Column("id", i => $"p{i}"), Column(predictor, i => $"{40 + (i * 7 % 41)}"), Column("DSS.time", i => $"{5 + (i * 11 % 53)}"),
            Column("main_finding", i => cells[i % cells.Length]),
        ];
        return PastedDraft.Write([new DraftTable("patients.csv", columns)], options);
    }

    private static DraftColumn Column(string name, Func<int, string> cell) => new(name, [.. Enumerable.Range(0, 120).Select(cell)]);

    private static StudyProtocol Read(ProtocolDraft draft, params string[] settings) =>
        ProtocolReader.Require(ProtocolReader.Read(draft.Protocol, ["title=A study", "question=Why?", .. settings]), "the draft");
}
