namespace Lamella.Protocols.Tests;

public sealed class DraftTests
{
    private static readonly DraftTable Table = TableOf(
        ("patient_id", i => $"00{i}"),
        ("age", i => (40 + (i * 0.5)).ToString("R")),
        ("grade: \"Elston\", 1-3", i => i % 7 == 0 ? "NA" : $"{1 + (i / 2 % 3)}"),
        ("receptor", i => i % 2 == 0 ? "yes" : "no"),
        ("comment", i => $"free text {i}"),
        ("nothing", _ => ""),
        ("months", i => $"{i * 3}"),
        ("death", i => i % 4 == 0 ? "1" : "0"),
        ("response", i => i % 3 == 0 ? "positive" : "negative"),
        ("hospital", i => i % 2 == 0 ? "North & Co" : "Süd"));

    [Fact]
    public void A_binary_draft_reads_without_fault_and_types_are_guessed()
    {
        string[] predictors = ["age", "grade: \"Elston\", 1-3", "receptor", "months"];

        var draft = DraftWriter.Write([Table], new DraftOptions { Outcome = "response", Predictors = predictors });

        var protocol = Valid(draft);
        Assert.Equal(new BinaryTask("response", "positive"), protocol.Task);
        Assert.Equal(
            [VariableType.Number, VariableType.Code, VariableType.Code, VariableType.Number, VariableType.Code],
            protocol.Dictionary.Select(v => v.Type));
        var grade = protocol.Dictionary[1];
        Assert.Equal(["1", "2", "3"], grade.Codes);
        Assert.Equal(["NA"], grade.Missing);
        Assert.Equal(predictors, protocol.Inputs.Clinical);
        Assert.Contains("CHECK", draft.Protocol);
    }

    [Fact]
    public void Survival_and_hospitals_are_drafted_with_a_map_for_each()
    {
        var draft = PastedDraft.Write([Table], new DraftOptions { Site = "hospital" });

        var protocol = Valid(draft);
        Assert.Equal(new SurvivalTask("months", "death", CoxLoss.Exponential) { TypicalTime = 58 }, protocol.Task);
        Assert.Equal(["north-co", "sud"], protocol.Sites.Select(s => s.Id.Value));
        var map = MapReader.Read(draft.Maps["sud"]).Map!;
        Assert.Equal(["Süd"], map.Where["hospital"]);
        Assert.Equal("patient_id", map.Tables[0].Patient);
    }

    [Fact]
    public void Bags_with_and_without_predictors_are_drafted()
    {
        var study = Valid(PastedDraft.Write([Table], new DraftOptions { Outcome = "response", BagDimension = 16 }));
        Assert.Equal(["clinical", "regression", "network"], study.Strategies.Select(s => s.Name));
        var both = study.ForModel("regression");
        Assert.Equal((16, 80, Fusion.Early, "logistic"),
            (both.Inputs.Bags!.Dimension, both.Inputs.Bags.Width, both.Inputs.Fusion, both.Model.Head));

        var bare = TableOf(("patient", i => $"p{i}"), ("outcome", i => $"{i % 2}"));
        var draft = PastedDraft.Write([bare with { Bags = "bags" }], new DraftOptions { BagDimension = 16 });
        Assert.Empty(Valid(draft).Inputs.Clinical);
        Assert.Equal("bags", MapReader.Read(draft.Maps["site-1"]).Map!.Bags);
    }

    [Theory]
    [InlineData("agee", "", ErrorCodes.ColumnUnknown)]
    [InlineData("comment", "", ErrorCodes.UsageWrong)]
    [InlineData("", "comment", ErrorCodes.UsageWrong)]
    public void What_cannot_be_drafted_is_said(string outcome, string time, string code)
    {
        Assert.ThrowsCode(code, () => PastedDraft.Write([Table], new DraftOptions { Outcome = outcome, Time = time }));
    }

    [Fact]
    public void A_table_with_nothing_to_predict_or_to_predict_from_is_refused()
    {
        var ages = TableOf(("patient", i => $"p{i}"), ("age", i => $"{40 + i}"));
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => PastedDraft.Write([ages], new DraftOptions()));
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => PastedDraft.Write([ages], new DraftOptions { Outcome = "age" }));
    }

    [Fact]
    public void No_column_is_taken_for_an_id_by_its_values()
    {
        var ages = TableOf(("age", i => $"{40 + i}"), ("outcome", i => $"{i % 2}"));
        Assert.ThrowsCode(ErrorCodes.ColumnUnknown, () => PastedDraft.Write([ages], new DraftOptions()));
        Assert.Equal("age", MapReader.Read(
            PastedDraft.Write([ages], new DraftOptions { Patients = ["age"], BagDimension = 4 }).Maps["site-1"]).Map!.Tables[0].Patient);
    }

    [Fact]
    public void The_ids_by_which_slides_are_linked_are_those_of_the_patients()
    {
        var table = TableOf(("Patient ID", i => $"{i}"), ("Case number", i => $"H{i}"), ("age", i => $"{40 + i}"),
            ("outcome", i => $"{i % 2}"));
        string PatientIn(DraftTable of) =>
            MapReader.Read(PastedDraft.Write([of], new DraftOptions()).Maps["site-1"]).Map!.Tables[0].Patient;

        Assert.Equal("Patient ID", PatientIn(table));
        Assert.Equal("Case number", PatientIn(table with { LinkedPatients = new HashSet<string> { "H1", "H2" } }));
    }

    [Fact]
    public void Codes_that_are_only_written_otherwise_are_one_also_between_hospitals()
    {
        static DraftTable Hospital(string name, Func<int, string> grade) =>
            TableOf(("id", i => $"{name}{i}"), ("grade", grade), ("age", i => $"{40 + i}"), (name, i => $"{i}"),
                ("outcome", i => $"{i % 2}")) with
            { File = $"{name}.csv", Site = name };

        var draft = PastedDraft.Write([Hospital("north", i => $"{i % 3}"), Hospital("south", i => $"{i % 3}.0"),
            Hospital("west", i => $"\"{i % 3}\"")], new DraftOptions());

        var protocol = Valid(draft);
        Assert.Equal(["0", "1", "2"], protocol.Dictionary.Single(v => v.Name == "grade").Codes);
        Assert.Equal(["north", "south", "west"], protocol.Sites.Select(s => s.Id.Value));
        Assert.Equal("south.csv", MapReader.Read(draft.Maps["south"]).Map!.Tables[0].File);
        // What only one hospital has is no variable of the study.
        Assert.Equal(["grade", "age"], protocol.Inputs.Clinical);
    }

    [Fact]
    public void A_censoring_column_is_no_event()
    {
        DraftTable With(string name) => TableOf(("id", i => $"{i}"), ("age", i => $"{40 + (i * 7 % 31)}"), ("months", i => $"{i * 3}"),
            ("censor", i => $"{i % 2}"), (name, i => $"{(i + 1) % 2}"));

        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => PastedDraft.Write([With("side")], new DraftOptions()), "'censor'");
        var protocol = Valid(PastedDraft.Write([With("death")], new DraftOptions()));
        Assert.Equal(new SurvivalTask("months", "death", CoxLoss.Exponential) { TypicalTime = 58 }, protocol.Task);
        Assert.Equal(["age"], protocol.Inputs.Clinical);
    }

    [Fact]
    public void Tables_may_name_their_columns_differently()
    {
        var north = TableOf(("id", i => $"{i}"), ("age", i => $"{40 + i}"), ("grade", i => $"{i % 3}"),
            ("relapse", i => $"{i % 2}")) with
        { File = "north.csv", Site = "north" };
        var south = TableOf(("Fall", i => $"{i}"), ("Age", i => $"{40 + i}"), ("Grad", i => $"{i % 3}"),
            ("Relapse", i => $"{i % 2}")) with
        { File = "south.csv", Site = "south" };

        // One id for each table; names that differ in upper and lower case alone are one variable.
        var draft = PastedDraft.Write([north, south], new DraftOptions { Patients = ["id", "Fall"], Outcome = "relapse" });
        Assert.Equal(["age"], Valid(draft).Inputs.Clinical);
        var map = MapReader.Read(draft.Maps["south"]).Map!;
        Assert.Equal(("Fall", "Age", "Relapse"), (map.Tables[0].Patient, map.Columns["age"], map.Columns["relapse"]));
        Assert.Empty(MapReader.Read(draft.Maps["north"]).Map!.Columns);
        var offers = DraftWriter.ListColumns([north, south], new DraftOptions { Patients = ["id", "Fall"], Outcome = "relapse" });
        Assert.Equal([null, "it is only in north.csv", "it is only in south.csv"], offers.Select(offer => offer.Objection));

        // The message names the table that lacks a column, and the columns it has.
        foreach (var options in new[] { new DraftOptions { Patients = ["id"] },
            new DraftOptions { Patients = ["id", "Fall"], Outcome = "grade" } })
        {
            var lacking = Assert.ThrowsCode(ErrorCodes.ColumnUnknown, () => PastedDraft.Write([north, south], options));
            Assert.Contains("'south.csv' has no column", lacking.Message);
            Assert.Contains("Fall, Age, Grad, Relapse", lacking.Remedy);
        }

        Assert.ThrowsCode(ErrorCodes.UsageWrong,
            () => PastedDraft.Write([north, south], new DraftOptions { Patients = ["id", "Fall", "x"] }));
    }

    [Theory]
    [InlineData("nein", "ja", "ja")]
    [InlineData("non", "oui", "oui")]
    [InlineData("n\u00e3o", "sim", "sim")]
    [InlineData("no", "s\u00ed", "s\u00ed")]
    [InlineData("0", "1", "1")]
    [InlineData("1", "2", null)]
    [InlineData("alive", "dead", null)]
    public void The_positive_class_is_known_by_its_name_or_written_by_the_author(string no, string yes, string? positive)
    {
        var draft = PastedDraft.Write([TableOf(("id", i => $"{i}"), ("age", i => $"{40 + i}"), ("outcome", i => i % 3 == 0 ? yes : no))],
            new DraftOptions());

        var reading = ProtocolReader.Read(draft.Protocol, ["title=A study", "question=Why?"]);
        Assert.Equal(positive is null ? ["task.positive"] : [], reading.Faults.Select(f => f.Path));
        Assert.Equal(positive, (reading.Protocol?.Task as BinaryTask)?.Positive);
    }

    [Fact]
    public void None_is_an_answer()
    {
        var table = TableOf(("id", i => $"{i}"), ("therapy", i => i % 3 == 0 ? "none" : i % 3 == 1 ? "tamoxifen" : "NA"),
            ("outcome", i => $"{i % 2}"));
        var therapy = Valid(PastedDraft.Write([table], new DraftOptions())).Dictionary[0];
        Assert.Equal(["none", "tamoxifen"], therapy.Codes);
        Assert.Equal(["NA"], therapy.Missing);
    }

    [Fact]
    public void A_draft_is_refused_until_title_and_question_are_written()
    {
        var reading = ProtocolReader.Read(PastedDraft.Write([Table], new DraftOptions { Outcome = "response" }).Protocol);
        Assert.Equal(["title", "question"], reading.Faults.Select(f => f.Path));
    }

    [Fact]
    public void The_question_must_be_written_but_that_of_the_first_release_stays_valid()
    {
        var draft = PastedDraft.Write([Table], new DraftOptions { Outcome = "response" }).Protocol;
        Assert.Equal("question", Assert.Single(ProtocolReader.Read(draft, ["title=Mine"]).Faults).Path);
        Assert.Empty(ProtocolReader.Read(draft, ["title=Mine", "question=What is asked, in plain language?"]).Faults);
    }

    [Fact]
    public void A_comma_that_may_separate_thousands_is_a_guess_to_confirm()
    {
        var uncertain = TableOf(("patient", i => $"p{i}"), ("marker", i => $"{i + 1},{i + 100}"), ("outcome", i => $"{i % 2}"));
        var clear = TableOf(("patient", i => $"p{i}"), ("marker", i => $"{i + 1},{i + 10}"), ("outcome", i => $"{i % 2}"));

        Assert.Equal(',', MapOf(uncertain).Tables[0].Decimal);
        Assert.Null(MapOf(clear).Tables[0].Decimal);

        static SiteMap MapOf(DraftTable table) => MapReader.Read(PastedDraft.Write([table], new DraftOptions()).Maps["site-1"]).Map!;
    }

    [Fact]
    public void What_bags_of_another_program_say_stands_in_the_map()
    {
        var made = new FeatureContract
        {
            EncoderSha256 = "uni: v1",
            MicronsPerPixel = 0.5,
            TileSize = 224,
            Preprocessing = "as STAMP does",
            Dimension = 16,
            Declared = true,
        };
        var table = TableOf(("patient", i => $"p{i}"), ("outcome", i => $"{i % 2}")) with { Bags = "bags", Declared = made };

        var draft = PastedDraft.Write([table], new DraftOptions { BagDimension = 16 });

        Assert.Equal(made, MapReader.Read(draft.Maps["site-1"]).Map!.DeclaredContract);

        var unnamed = table with { Declared = made with { EncoderSha256 = FeatureContract.EncoderToName } };
        draft = PastedDraft.Write([unnamed], new DraftOptions { BagDimension = 16 });
        var fault = Assert.Single(MapReader.Read(draft.Maps["site-1"]).Faults);
        Assert.Equal("declaredContract.encoderSha256", fault.Path);
    }

    [Fact]
    public void A_column_that_names_the_bags_links_them_to_patients()
    {
        var table = TableOf(("grade", i => $"{i % 3}"), ("patient", i => $"{i}"), ("slide_id", i => $"s{i}.svs"), ("no", i => $"{99 - i}"),
            ("outcome", i => $"{i % 2}")) with
        { Bags = "bags" };

        SlideTableMap? LinkOf(Func<int, string> nameOfBag) => MapReader.Read(PastedDraft.Write(
            [table with { BagNames = Enumerable.Range(0, 100).Select(nameOfBag).ToHashSet() }],
            new DraftOptions { BagDimension = 16 }).Maps["site-1"]).Map!.Slides;

        Assert.Equal(new SlideTableMap(table.File, "slide_id", "patient"), LinkOf(i => $"s{i}"));
        Assert.Null(LinkOf(i => $"{i}"));
    }

    [Fact]
    public void Ids_of_few_patients_are_doubted()
    {
        var wards = TableOf(("id", i => $"ward {i % 4}"), ("age", i => $"{40 + (i % 4)}"), ("outcome", i => $"{i % 2}"));

        Assert.Single(PastedDraft.Write([wards], new DraftOptions()).Doubts);
        Assert.Empty(PastedDraft.Write([Table], new DraftOptions { Outcome = "response" }).Doubts);
    }

    [Theory]
    [InlineData("Patient ID", 700_037, 37)]
    [InlineData("Case number", 5, 3)]
    [InlineData("No", 1, 1)]
    [InlineData("Lfd. Nr.", 1, 1)]
    [InlineData("sample_id", 9, 11)]
    [InlineData("code", 1, 1)]
    [InlineData("code", 2_000_000, 7_919)]
    public void A_column_that_identifies_patients_is_no_variable_and_its_values_are_not_written(string name, int first, int step)
    {
        // In the order of the rows, and in another.
        foreach (var order in new[] { 1, 7 })
        {
            var cells = Enumerable.Range(0, 40).Select(i => $"{first + (step * (i * order % 40))}").ToList();
            var table = TableOf(("pid", i => $"p{i}"), (name, i => cells[i]), ("age", i => $"{40 + i}"), ("outcome", i => $"{i % 2}"));

            var draft = PastedDraft.Write([table with { File = "a.csv", Site = "a" }, table with { File = "b.csv", Site = "b" }],
                new DraftOptions());

            Assert.Equal(["age", "outcome"], Valid(draft).Dictionary.Select(v => v.Name));
        }
    }

    [Theory]
    [InlineData("age_in_days", 9_000, 25_000)]
    [InlineData("tumour volume", 1, 4_000)]
    [InlineData("ferritin", 10, 900)]
    [InlineData("creatinine", 40, 160)]
    [InlineData("positive nodes no", 0, 20)]
    [InlineData("case", 0, 2)]
    public void A_measurement_in_whole_numbers_stays_a_variable(string name, int from, int to)
    {
        var chance = new RandomStream(5, "", "measurements", 0);
        var cells = Enumerable.Range(0, 40).Select(_ => $"{from + (int)(chance.NextDouble() * (to - from))}").ToList();
        var table = TableOf(("pid", i => $"p{i}"), (name, i => cells[i]), ("outcome", i => $"{i % 2}"));

        Assert.Equal([name], Valid(PastedDraft.Write([table], new DraftOptions())).Inputs.Clinical);
    }

    [Fact]
    public void A_title_with_a_colon_must_be_quoted()
    {
        var text = PastedDraft.Write([Table], new DraftOptions { Outcome = "response" }).Protocol
            .Replace("title: \"Title of the study, in one line\"", "title: MSI: from slides");

        var fault = Assert.Single(ProtocolReader.Read(text).Faults);
        Assert.Equal(3, fault.Line);
        Assert.Contains("in quotes", fault.ToString());
    }

    private static StudyProtocol Valid(ProtocolDraft draft)
    {
        var reading = ProtocolReader.Read(draft.Protocol, ["title=A study", "question=Why?"]);
        Assert.Empty(reading.Faults);
        Assert.All(draft.Maps.Values, map => Assert.Empty(MapReader.Read(map).Faults));

        // What was checked against the policy is what was printed.
        Assert.Equal(Encoding.UTF8.GetString(ProtocolEncoding.Encode(draft.Checked! with
        {
            Title = "A study",
            Question = "Why?",
            Sites = [.. draft.Checked.Sites.OrderBy(s => s.Id)],
        })), Encoding.UTF8.GetString(ProtocolEncoding.Encode(reading.Protocol!)));
        return reading.Protocol!;
    }

    private static DraftTable TableOf(params (string Name, Func<int, string> Cell)[] columns) =>
        new("patients.csv", [.. columns.Select(c => new DraftColumn(c.Name, [.. Enumerable.Range(0, 40).Select(c.Cell)]))]);
}
