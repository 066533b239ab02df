namespace Lamella.Protocols.Tests;

/// <summary>Which columns of a table a draft predicts from. Every fourth of 120 patients responds.</summary>
public sealed class DraftColumnTests
{
    private static readonly (string, Func<int, object>) Id = ("id", i => $"p{i}"), Age = ("age", i => 35 + (i * 7 % 41)),
        Response = ("outcome", i => i % 4 == 0 ? 1 : 0);

    [Fact]
    public void Names_tell_what_is_recorded_after_treatment()
    {
        string[] later =
        [
            "RCB.score", "resp.Chemosensitive", "mastectomy_post_nac", "days_to_metastasis", "ypT", "ypN0", "pCR.RD", "sizeAfterChemo",
            "Miller-Payne", "OS.time", "postoperative stage", "TRG", "Sataloff", "cycles_completed",
        ];
        string[] earlier =
        [
            "postmenopausal", "menopause_post", "resp_rate", "hpv_pcr", "type", "days_to_birth", "prothrombin_time", "survivin",
            "Oncotype recurrence score", "er_status", "prior_relapse", "posterior", "Size.at.diagnosis",
        ];

        var draft = Draft([Id, Response, .. later.Concat(earlier).Select(name => (name, (Func<int, object>)(i => i % 7)))]);

        Assert.Equal(earlier, Read(draft).Inputs.Clinical);
        Assert.All(later, name => Assert.Contains(name, string.Concat(draft.ColumnNotes)));
        Assert.DoesNotContain(draft.Protocol.Split('\n'), line => line.Contains("{name:") && line.Contains("CHECK"));
    }

    [Fact]
    public void Values_that_give_away_a_class_are_later_and_strong_predictors_stay()
    {
        var draft = Draft(Id, Response,
            ("burden", i => i % 4 == 0 ? 0 : 1 + (i % 17 * 0.2)),
            ("sensitive", i => i % 4 == 0 || i % 5 == 0 ? "yes" : "no"),
            ("diameter", i => i % 4 == 0 ? "" : i % 13),
            ("copy", i => i % 4 == 0 || i == 1 ? "a" : "b"),
            ("area", i => (i % 4 == 0 ? 25.5 : 0) + (i % 31)),
            ("subtype", i => i % 8 == 1 ? "luminal" : i % 3 == 0 ? "basal" : "her2"));

        Assert.Equal(["area", "subtype"], Read(draft).Inputs.Clinical);
        Assert.Contains("knownAt: later}   # not used: CHECK: one of its codes rules out", LineOf(draft, "sensitive"));
        Assert.Contains("whether it is missing", LineOf(draft, "diameter"));
        Assert.Contains("CHECK: it predicts the outcome on its own", LineOf(draft, "area"));
    }

    [Fact]
    public void Values_give_away_the_outcome_of_every_task()
    {
        static int Amount(int patient) => 1 + (patient * 37 % 101);
        (string, Func<int, object>)[] restated = [("x", i => Math.Log(Amount(i))), ("z", i => Amount(i) > 60 ? "long" : "short")];
        ProtocolDraft[] drafts =
        [
            Draft(Id, Age, ("outcome", i => "abc"[i % 3]), ("x", i => i % 3 == 1 ? "u" : "v")),
            Draft([Id, Age, ("outcome", i => Amount(i)), .. restated]),
            Draft([Id, Age, ("months", i => Amount(i)), ("event", i => i % 2), ("cause", i => i % 2 == 1 ? i % 3 : ""), .. restated]),
        ];

        Assert.All(drafts, draft => Assert.Equal(["age"], Read(draft).Inputs.Clinical));
        Assert.Equal(3, drafts.DistinctBy(d => Read(d).Task.GetType()).Count());
    }

    [Theory]
    [InlineData("Trial.ID", "pCR.RD", "pCR", "RD")]
    [InlineData("Patient.ID", "pcr", "1", "0")]
    [InlineData("USUBJID", "disease", "present", "absent")]
    [InlineData("ID paciente", "pcr", "1", "0")]
    [InlineData("N\u00b0 patient", "pcr", "1", "0")]
    [InlineData("Pati\u00ebntnummer", "pcr", "1", "0")]
    [InlineData("bcr_patient_barcode", "Responder", "TRUE", "FALSE")]
    public void Usual_names_of_id_and_outcome_need_no_option(string id, string outcome, string yes, string no)
    {
        var draft = Draft(("study_id", _ => "one"), (id, i => $"T{i}"), Age, (outcome, i => i % 4 == 0 ? yes : no));

        Assert.Equal(new BinaryTask(outcome, yes), Read(draft).Task);
        Assert.Equal(id, MapReader.Read(draft.Maps["site-1"]).Map!.Tables[0].Patient);
    }

    [Fact]
    public void Columns_that_say_nothing_of_a_patient_are_comments_that_can_be_restored()
    {
        var table = TableOf([Id, Age, Response, ("place", i => i == 0 ? "" : i == 1 ? "NA" : $"h{i % 3}"), ("town", i => $"t{i % 3}"),
            ("scanner", i => $"s{i % 5}"), ("rare", i => i < 9 ? i : ""), ("sum", i => 1 + (i * 1e-15))]);

        var draft = PastedDraft.Write([table], new DraftOptions { Site = "place" });

        Assert.Equal(["age"], Read(draft).Inputs.Clinical);
        Assert.Equal(["h0", "h1", "h2"], draft.Maps.Keys);
        Assert.Contains("2 rows without a hospital", draft.ColumnNotes[^1]);
        Assert.Equal(["age", "town", "scanner", "rare", "sum"],
            Read(draft with { Protocol = draft.Protocol.Replace("# - {name", "- {name") }).Inputs.Clinical);
    }

    [Theory]
    [InlineData("ratio", 0.31)]
    [InlineData("ratio", 9876.5)]
    [InlineData("tils", 0.31)]
    public void A_scale_follows_the_column_and_not_its_extreme_patient(string name, double extreme)
    {
        // A third each of .11, .21 and .31: mean .21, standard deviation .082.
        var number = Read(Draft(Id, (name, i => i == 2 ? extreme : 0.11 + (i % 3 * 0.1)), Response)).Dictionary[0];

        Assert.Equal((0.21, 0.082), (number.Typical, number.Spread));
    }

    [Theory]
    [InlineData("subtype=Basal", "subtype basal", "age grade")]
    [InlineData("subtype=basal,her2", "subtype basal or her2", "age grade subtype")]
    [InlineData("grade=2..", "grade 2 or 3", "age grade subtype")]
    [InlineData("grade=3", "grade 3", "age subtype")]
    [InlineData("age = 40.5..70", "age 40.5 to 70", "age grade subtype")]
    [InlineData("age=..60", "age 60 or less", "age grade subtype")]
    public void A_criterion_is_written_and_a_column_that_it_makes_constant_does_not_predict(string option, string meant, string predictors)
    {
        var protocol = Read(DraftIncluding(option));
        Assert.Equal(meant, protocol.Include!.Value.Single().Describe());
        Assert.Equal(predictors.Split(' '), protocol.Inputs.Clinical);
    }

    [Fact]
    public void Only_included_patients_count_towards_a_hospitals_size() =>
        Assert.Contains("only be simulated", Assert.Single(DraftIncluding("age=50..51").SiteNotes));

    [Theory]
    [InlineData("age>=18", ErrorCodes.UsageWrong, "age>=18")]
    [InlineData("age=adult", ErrorCodes.UsageWrong, "holds numbers")]
    [InlineData("subtype=triple", ErrorCodes.UsageWrong, "basal, her2, luminal")]
    [InlineData("stage=2", ErrorCodes.ColumnUnknown, "no column 'stage'")]
    [InlineData("age=100..", ErrorCodes.CohortEmpty, "age 100 or more")]
    public void A_wrong_criterion_is_refused(string option, string code, string words) =>
        Assert.ThrowsCode(code, () => DraftIncluding(option), words);

    private static ProtocolDraft DraftIncluding(string criterion) => PastedDraft.Write(
        [TableOf([Id, Age, ("grade", i => 1 + (i % 3)), ("subtype", i => i % 5 < 2 ? "basal" : i % 5 < 3 ? "her2" : "luminal"), Response])],
        new DraftOptions { Include = [criterion] });

    private static string LineOf(ProtocolDraft draft, string name) => draft.Protocol.Split('\n').Single(l => l.Contains($"name: {name},"));

    private static StudyProtocol Read(ProtocolDraft draft)
    {
        var reading = ProtocolReader.Read(draft.Protocol, ["title=A study", "question=Why?"]);
        Assert.Empty(reading.Faults);
        return reading.Protocol!;
    }

    private static ProtocolDraft Draft(params (string, Func<int, object>)[] columns) =>
        PastedDraft.Write([TableOf(columns)], new DraftOptions());

    private static DraftTable TableOf((string Name, Func<int, object> Cell)[] columns) =>
        new("patients.csv", [.. columns.Select(c => new DraftColumn(c.Name, [.. Enumerable.Range(0, 120).Select(i => $"{c.Cell(i)}")]))]);
}
