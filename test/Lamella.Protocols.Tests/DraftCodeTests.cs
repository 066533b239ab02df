namespace Lamella.Protocols.Tests;

/// <summary>A drafted protocol quotes no cell of an excluded patient or of an unused column. Patient 3 of 80 is the unusual one.</summary>
public sealed class DraftCodeTests
{
    private static readonly DraftColumn History = Column("history", "porphyria", "asthma", "gout", "gout");
    private static readonly DraftColumn Response = Column("response", "yes", "no", "yes");

    [Fact]
    public void The_code_of_a_patient_whom_a_criterion_excludes_is_only_in_the_map()
    {
        var draft = Draft([History, Column("consent", "no", "yes"), Response], "consent=yes");

        Assert.DoesNotContain("porphyria", draft.Protocol);
        Assert.Equal(["porphyria"], ReadMap(draft).MissingIn["history"]);
        Assert.Equal(["no", "yes"], Find(Read(draft), "consent").Codes);
    }

    [Fact]
    public void A_patient_without_an_outcome_gives_no_code() =>
        Assert.DoesNotContain("porphyria", Draft([History, Column("response", "", "no", "yes")]).Protocol);

    [Fact]
    public void A_criterion_merges_the_rare_codes_that_it_excludes_and_keeps_the_frequent_ones()
    {
        var draft = Draft([History, Response], "history=gout");

        Assert.Equal(["asthma", "gout", "other"], Find(Read(draft), "history").Codes);
        Assert.Equal("other", ReadMap(draft).Codes["history"]["porphyria"]);
    }

    [Theory]
    [InlineData(4, true)]
    [InlineData(5, false)]
    public void A_code_of_fewer_than_five_patients_is_merged(int patients, bool isMerged)
    {
        var history = new DraftColumn("history", [.. History.Cells.Select((cell, row) => row < patients ? "porphyria" : cell)]);

        var draft = Draft([history, Response]);

        Assert.Equal(!isMerged, draft.Protocol.Contains("porphyria"));
        Assert.Equal(isMerged ? "other" : null, ReadMap(draft).Codes.GetValueOrDefault("history")?["porphyria"]);
    }

    [Fact]
    public void A_rare_class_is_merged_too_and_a_rare_stage_stays()
    {
        var diagnosis = Column("diagnosis", "chordoma", "ductal", "lobular");

        var draft = Draft([Column("stage", "IIIC", "IA", "IB", "IIA"), diagnosis with { Cells = diagnosis.Cells.SetItem(8, "chordoma") }]);

        Assert.Equal(["ductal", "lobular", "other"], Find(Read(draft), "diagnosis").Codes);
        Assert.Contains("IIIC", Find(Read(draft), "stage").Codes);
    }

    [Fact]
    public void What_most_patients_lack_is_not_filled_in()
    {
        var p16 = Column("p16", "", "", "negative", "not done", "positive", "", "negative", "");
        var score = new DraftColumn("score", [.. Enumerable.Range(0, 80).Select(row => row % 3 == 0 ? $"{row % 11}" : "")]);

        var protocol = Read(Draft([p16, score, Response]));

        Assert.Equal(["negative", "positive", Variable.NotKnown], Find(protocol, "p16").Codes);
        Assert.Equal(["age", "p16"], protocol.Inputs.Clinical);
    }

    [Theory]
    [InlineData(4, false)]
    [InlineData(5, true)]
    public void A_code_of_five_patients_without_an_outcome_stays(int patients, bool stays)
    {
        var history = new DraftColumn("history", [.. History.Cells.Select((cell, row) => row < patients ? "porphyria" : cell)]);
        var response = new DraftColumn("response", [.. Response.Cells.Select((cell, row) => row < patients ? "" : cell)]);

        var draft = Draft([history, response]);

        Assert.Equal(stays, Find(Read(draft), "history").Codes.Contains("porphyria"));
        Assert.Equal(!stays, draft.Maps.Values.Single().Contains("lack the outcome have these codes"));
    }

    [Fact]
    public void A_criterion_with_an_omitted_code_says_to_draft_again()
    {
        var draft = Draft([History, Response], "history=gout");

        var reading = ProtocolReader.Read(draft.Protocol, ["title=A study", "question=Why?", "include.0.codes=[gout, porphyria]"]);

        Assert.Contains("draft again", Assert.Single(reading.Faults).ToString());
    }

    [Fact]
    public void A_draft_declares_exactly_the_variables_that_its_study_uses()
    {
        var protocol = Read(Draft([History, Column("consent", "no", "yes"), Response], "consent=yes"));

        Assert.Equal(UsedVariables.List(protocol).Order(), protocol.Dictionary.Select(variable => variable.Name).Order());
    }

    private static DraftColumn Column(string name, string unusual, params string[] usual) =>
        new(name, [.. Enumerable.Range(0, 80).Select(row => row == 3 ? unusual : usual[row % usual.Length])]);

    private static ProtocolDraft Draft(DraftColumn[] columns, params string[] criteria)
    {
        var ids = new DraftColumn("patient", [.. Enumerable.Range(0, 80).Select(row => $"p{row}")]);
        var age = Column("age", "50", "41", "67", "58", "73", "49", "62", "55");
        return PastedDraft.Write([new DraftTable("patients.csv", [ids, age, .. columns])], new DraftOptions { Include = criteria });
    }

    private static StudyProtocol Read(ProtocolDraft draft, params string[] settings) =>
        ProtocolReader.Require(ProtocolReader.Read(draft.Protocol, ["title=A study", "question=Why?", .. settings]), "the draft");

    private static SiteMap ReadMap(ProtocolDraft draft) => MapReader.ParseOrThrow(draft.Maps.Values.Single(), "the map");

    private static Variable Find(StudyProtocol protocol, string name) => protocol.Dictionary.Single(variable => variable.Name == name);
}
