namespace Lamella.Protocols.Tests;

public sealed class DraftSpellingTests
{
    private const int Patients = 120;

    private static readonly DraftOptions Response = new() { Outcome = "response" };

    [Theory]
    [InlineData("neg,negative,Negativ,-,pos,positive,+", "negative,positive")]
    [InlineData("n\u00e9gatif,n\u00e9gatif,neg,positivo,POS.", "n\u00e9gatif,positivo")]
    [InlineData("y,yes,yes,ja,n,no,no,no.,nein", "no,yes")]
    [InlineData("1,0,yes,no", "no,yes")]
    [InlineData("yes,no,positive,negative,positive,negative", "negative,positive")]
    [InlineData("f,female,female,w,weiblich,M,male,diverse", "diverse,female,male")]
    [InlineData("H,hombre,M,mujer", "hombre,mujer")]
    [InlineData("WT,wild type,wild type,wild-type,mut,mutated", "mutated,wild type")]
    [InlineData("muc.,mucinous,duct,ductal", "ductal,mucinous")]
    [InlineData("1,G1,G1,II,G2,G2,grade 3", "G1,G2,grade 3")]
    [InlineData("-,neg,+,++,pos", "+,++,neg,pos")]
    public void Spellings_of_one_meaning_are_one_code(string cells, string codes)
    {
        var draft = Draft(Response, Column("marker", cells));

        Assert.Equal(codes.Split(','), CodesOf(draft, "marker"));
        Assert.All(ReadMap(draft).Codes["marker"].Values, code => Assert.Contains(code, codes.Split(',')));
        Assert.Contains(draft.ColumnNotes, note => note.StartsWith("  marker: ", StringComparison.Ordinal) && note.Contains(" as "));
    }

    [Theory]
    [InlineData("I,II,III,I-II")]
    [InlineData("T1,T1a,pT1,T2")]
    [InlineData("low,lower lobe,high")]
    [InlineData("no,normal,n")]
    [InlineData("M,hombre")]
    [InlineData("A,B,F,female")]
    [InlineData("positive,negative,no")]
    [InlineData("0,1+,2+,negative")]
    [InlineData("1,2,yes,no")]
    [InlineData("adeno,adenoma,adenocarcinoma")]
    [InlineData("colon,colonoscopy")]
    [InlineData("ER-PR+,ER+PR-,ER PR+")]
    [InlineData("grade 1,stage 1")]
    public void Different_codes_stay_apart(string cells)
    {
        var draft = Draft(Response, Column("marker", cells));

        Assert.Equal(cells.Split(',').Order(), CodesOf(draft, "marker").Order());
        Assert.Empty(ReadMap(draft).Codes);
    }

    [Theory]
    [InlineData("pos")]
    [InlineData("pos,positive")]
    public void An_option_may_name_any_spelling(string named)
    {
        var options = new DraftOptions { Outcome = "msi", Positive = [named], Include = [$"marker={named}"] };

        var study = Read(Draft(options, Column("msi", "neg,positive,negative,pos,+"), Column("marker", "pos,positive,neg")));

        Assert.Equal(new BinaryTask("msi", "positive"), study.Task);
        Assert.Equal(["positive"], study.Include!.Value.Single().Codes!.Value);
    }

    [Theory]
    [InlineData("negativ,positiv", "positiv")]
    [InlineData("positivo,negativo,neg", "positivo")]
    public void The_positive_class_is_known_in_other_languages(string cells, string positive) =>
        Assert.Equal(new BinaryTask("response", positive), Read(Draft(Response, Column("response", cells))).Task);

    [Fact]
    public void All_spellings_of_the_named_event_are_events()
    {
        var options = new DraftOptions { Time = "age", Event = "status", EventValues = ["dead"] };

        var draft = Draft(options, Column("status", "alive,dead,A,deceased,deceased"), Column("marker", "x,z"));

        var translations = ReadMap(draft).Codes["status"].Select(code => $"{code.Key}={code.Value}");
        Assert.Equal(["A=0", "alive=0", "dead=1", "deceased=1"], translations.Order(StringComparer.Ordinal));
        Assert.Null(Assert.IsType<SurvivalTask>(Read(draft).Task).CompetingEvents);
    }

    [Fact]
    public void A_code_of_excluded_patients_is_missing_in_all_its_spellings()
    {
        var draft = Draft(Response with { Include = ["arm=x"] }, Column("arm", "x,x,z,z"), Column("marker", "low,high,mut,mutated"));

        Assert.Equal(["mut", "mutated"], ReadMap(draft).MissingIn["marker"]);
        Assert.Empty(ReadMap(draft).Codes);
    }

    private static DraftColumn Column(string name, string cells)
    {
        var all = cells.Split(',');
        return new DraftColumn(name, [.. Enumerable.Range(0, Patients).Select(row => all[row % all.Length])]);
    }

    private static ProtocolDraft Draft(DraftOptions options, params DraftColumn[] columns)
    {
        DraftColumn[] usual =
        [
            new("patient", [.. Enumerable.Range(0, Patients).Select(row => $"p{row}")]),
            Column("age", "50,41,67,58,73,49,62,55,44,70,61,52,66"),
            Column("response", "no,yes,no,no,yes,yes,no,yes,no,no,yes"),
        ];
        return PastedDraft.Write([new DraftTable("patients.csv", [.. columns.UnionBy(usual, column => column.Name)])], options);
    }

    private static ImmutableArray<string> CodesOf(ProtocolDraft draft, string name) =>
        Read(draft).Dictionary.Single(variable => variable.Name == name).Codes;

    private static StudyProtocol Read(ProtocolDraft draft) =>
        ProtocolReader.Require(ProtocolReader.Read(draft.Protocol, ["title=A study", "question=Why?"]), "the draft");

    private static SiteMap ReadMap(ProtocolDraft draft) => MapReader.ParseOrThrow(draft.Maps.Values.Single(), "the map");
}
