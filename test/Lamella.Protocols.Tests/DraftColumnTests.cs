namespace Lamella.Protocols.Tests;

/// <summary>Which columns of a table a draft offers and predicts from. Every fourth of 120 patients responds.</summary>
public sealed class DraftColumnTests
{
    private static readonly (string, Func<int, object>) Id = ("id", i => $"p{i}"), Age = ("age", i => 35 + (i * 7 % 41)),
        Response = ("outcome", i => i % 4 == 0 ? 1 : 0);

    [Fact]
    public void Nothing_predicts_or_enters_the_protocol_until_it_is_chosen()
    {
        var table = TableOf([Id, Age, Response, ("d\u00e9c\u00e8s tardif", i => i % 7 < 2 ? "oui" : "non"), ("ypT", i => i % 3)]);
        var withSlides = new DraftOptions { BagDimension = 4 };

        var unchosen = DraftWriter.Write([table], withSlides);
        var chosen = DraftWriter.Write([table], withSlides with { Predictors = ["ypT,AGE"] });

        Assert.Equal(["outcome"], Read(unchosen).Dictionary.Select(variable => variable.Name));
        Assert.DoesNotContain("tardif", unchosen.Protocol + chosen.Protocol);
        Assert.EndsWith("\n  --predictors age 'd\u00e9c\u00e8s tardif' ypT", unchosen.CandidateNotes[^1]);
        Assert.Equal(["age", "ypT"], Read(chosen).Inputs.Clinical);
        Assert.Empty(chosen.CandidateNotes);
        Assert.Contains("--predictors age", Assert.ThrowsCode(ErrorCodes.UsageWrong, () => DraftWriter.Write([table], new())).Remedy);
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => DraftWriter.Write([table], new() { Predictors = ["all"] }), "has no 'all'");
    }

    [Fact]
    public void Columns_that_say_nothing_of_a_patient_are_not_offered_but_can_be_named()
    {
        var table = TableOf([Id, Age, Response, ("place", i => i == 0 ? "" : i == 1 ? "NA" : $"h{i % 3}"), ("rare", i => i < 19 ? i : ""),
            ("sum", i => 1 + (i * 1e-15))]);
        var options = new DraftOptions { Site = "place" };

        var draft = PastedDraft.Write([table], options);

        Assert.Equal(["age"], Read(draft).Inputs.Clinical);
        Assert.Equal(["h0", "h1", "h2"], draft.Maps.Keys);
        Assert.Contains("2 rows without a hospital", draft.ColumnNotes[^1]);
        Assert.Equal(["rare"], Read(DraftWriter.Write([table], options with { Predictors = ["rare"] })).Inputs.Clinical);
    }

    [Fact]
    public void A_confounder_adjusts_and_does_not_predict()
    {
        var table = TableOf([Id, Age, Response, ("smoker", i => i % 7 < 3 ? "yes" : "no")]);
        var options = new DraftOptions { BagDimension = 4, Predictors = [], AdjustFor = ["smoker"] };

        var protocol = Read(DraftWriter.Write([table], options));

        Assert.Empty(protocol.Inputs.Clinical);
        Assert.Equal(["smoker"], protocol.Analyses!.AdjustFor!.Value);
        var ofNumber = Assert.ThrowsCode(ErrorCodes.UsageWrong, () => DraftWriter.Write([table], options with { Outcome = "age" }));
        Assert.EndsWith("--predictors smoker", ofNumber.Remedy);
    }

    [Fact]
    public void The_included_patients_decide_the_types()
    {
        // The other organ has many diagnoses, words in place of sizes, and a scale of twenty steps.
        static bool IsLung(int patient) => patient < 60;
        var table = TableOf([Id, ("organ", i => IsLung(i) ? "lung" : "skin"), ("kind", i => IsLung(i) ? "ab"[i % 2] : $"rare {i}"),
            ("size", i => IsLung(i) ? 10 + (i * 7 % 23) : $"see letter {i}"), ("grade", i => IsLung(i) ? 1 + (i % 3) : i % 20)]);

        var protocol = Read(PastedDraft.Write([table], new DraftOptions { Outcome = "kind", Positive = ["a"], Include = ["organ=lung"] }));

        var types = protocol.Dictionary.ToDictionary(variable => variable.Name, variable => variable.Type);
        Assert.Equal((VariableType.Code, VariableType.Number, VariableType.Code), (types["kind"], types["size"], types["grade"]));
    }

    [Fact]
    public void A_column_that_differs_between_rows_is_not_offered_and_its_refusal_names_the_rows_to_use()
    {
        // Each patient has two rows, and one of them has a further diagnosis.
        var table = TableOf([("id", i => $"p{i / 2}"), ("age", i => 35 + (i / 2 * 7 % 41)), ("outcome", i => i / 2 % 4 == 0 ? 1 : 0),
            ("primary", i => i == 7 ? "false" : "true"), ("stage", i => i == 7 ? "IV" : i / 2 % 3 == 0 ? "I" : "II")]);
        var options = new DraftOptions { Predictors = ["stage"] };

        var refusal = Assert.ThrowsCode(ErrorCodes.PatientContradicts, () => DraftWriter.Write([table], options), "such as p3");

        Assert.Equal(["age"], Read(PastedDraft.Write([table], new DraftOptions())).Inputs.Clinical);
        Assert.Contains("\n  --include primary=true\n", refusal.Remedy);
        Assert.Equal(["stage"], Read(DraftWriter.Write([table], options with { Include = ["primary=true"] })).Inputs.Clinical);
    }

    [Fact]
    public void Values_that_give_away_a_class_are_not_offered_and_strong_predictors_are()
    {
        var table = TableOf([Id, Response,
            ("burden", i => i % 4 == 0 ? 0 : 1 + (i % 17 * 0.2)),
            ("sensitive", i => i % 4 == 0 || i % 5 == 0 ? "yes" : "no"),
            ("diameter", i => i % 4 == 0 ? "" : i % 13),
            ("copy", i => i % 4 == 0 || i == 1 ? "a" : "b"),
            ("area", i => (i % 4 == 0 ? 25.5 : 0) + (i % 31)),
            ("subtype", i => i % 8 == 1 ? "luminal" : i % 3 == 0 ? "basal" : "her2")]);

        var objections = DraftWriter.ListColumns([table], new()).ToDictionary(offer => offer.Name, offer => offer.Objection);

        Assert.Equal(["area", "subtype"], objections.Keys.Where(name => objections[name] is null));
        Assert.Contains("one of its codes rules out", objections["sensitive"]);
        Assert.Contains("whether it is missing", objections["diameter"]);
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
