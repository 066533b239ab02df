namespace Lamella.EndToEnd.Tests;

/// <summary>A draft reads cells as they are meant, and names every column that it does not use.</summary>
public sealed class WrittenCellTests : TableDraftTests
{
    [Fact]
    public void Every_column_that_is_not_offered_is_listed()
    {
        var printed = ListColumns(Write(("remark", i => $"letter {i}"), ("seen", i => $"2020-01-{1 + (i % 28):00}"), ("ward", _ => "east"),
            ("sample_id", i => i), ("blank", _ => ""), ("tiles", i => i % 50), ("outcome", Outcome)));

        Assert.All(["remark", "seen", "ward", "sample_id", "blank", "tiles"], name =>
            Assert.Matches($@"(?s)Not offered:.*\b{name}\b.*: \w", printed));
    }

    [Fact]
    public void Units_in_cells_are_converted_and_stages_stay_codes()
    {
        DraftFrom(Write(("size", i => (i % 4) switch { 0 => $"{1 + (i % 9)},5 cm", 1 => $"{10 + (i % 50)}", _ => $"{10 + (i % 50)}mm" }),
            ("psa", i => i == 2 ? "<0.5 ng/mL" : i % 3 == 0 ? $"{1 + (i % 23)} \u00b5g/l" : $"{1 + (i % 23)} ng/ml"),
                ("stage", i => $"{1 + (i / 3 % 4)}{"abc"[i / 12 % 3]}"),
                ("outcome", Outcome)));

        Assert.Equal([55, 15, 16, 0.5], [ValueOf("size", 4), ValueOf("size", 5), ValueOf("size", 6), ValueOf("psa", 2)]);
        Assert.Equal(["", "mm", "ng/ml", "", ""], Protocol.Dictionary.Select(v => v.Unit));
        Assert.Equal(12, Protocol.Dictionary.Single(v => v.Name == "stage").Codes.Length);
    }

    [Fact]
    public void A_phrase_among_numbers_is_missing_and_none_is_zero()
    {
        DraftFrom(Write(("cd8", i => i % 5 < 2 ? "block exhausted" : i % 20 == 3 ? "absent" : i % 37), ("outcome", Outcome)));

        Assert.Equal([double.NaN, 0, 4], [ValueOf("cd8", 1), ValueOf("cd8", 3), ValueOf("cd8", 4)]);
    }

    [Theory]
    [InlineData("Vi\u1ec7t", "Vie\u0323\u0302t")]
    [InlineData("\u30ac\u30f3", "\u30ab\u3099\u30f3")]
    [InlineData("\ud55c\uad6d", "\u1112\u1161\u11ab\u1100\u116e\u11a8")]
    [InlineData("\u0439\u043e\u0434", "\u0438\u0306\u043e\u0434")]
    public void Two_spellings_are_one_code_one_hospital_and_one_patient(string composed, string separate)
    {
        string Word(int i) => i % 2 == 0 ? composed : separate;
        DraftFrom(Write(("patient", i => $"{Word(i)}{i / 2}"), ("hospital", i => i < 120 ? Word(i / 2) : "other"),
            ("age", i => 40 + (i / 2 % 41)),
            ("kind", i => i / 2 % 3 == 0 ? Word(i / 2) : i / 2 % 3 == 1 ? "plain" : "Plain."), ("outcome", i => Outcome(i / 2))));

        Assert.Equal([60, 60], Protocol.Sites.Select(site => CohortOf(site.Id.Value).Patients.Count()));
        Assert.Equal(2, Protocol.Dictionary.Single(v => v.Name == "kind").Codes.Length);
        Assert.All([composed, separate], withdrawn => Assert.Equal(59, CohortReader.Read(Protocol, new SiteId("other"),
            MapReader.ReadOrThrow(MapOf("other")) with { Without = [withdrawn + "70"] }, Folder, 42).Patients.Count()));
    }

    [Theory]
    [InlineData("organ=Organ_0,organ_7")]
    [InlineData("morphology=8000,8007")]
    public void Any_column_of_codes_selects_patients_and_its_other_values_stay_at_the_hospital(string criterion)
    {
        static int Kind(int i) => i < 150 ? i % 2 * 7 : 10 + (i % 45);
        var table = Write(("organ", i => $"organ_{Kind(i)}"), ("morphology", i => 8000 + Kind(i)), ("outcome", Outcome));

        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => DraftFrom(table, $"--include {criterion}7"), "No cell");
        DraftFrom(table, $"--include {criterion}");

        Assert.Equal(50, CohortOf("h2").Patients.Count());
        Assert.DoesNotMatch("organ_11|8011", File.ReadAllText(Drafted.File));
    }

    [Theory]
    [InlineData("--table")]
    [InlineData("--join")]
    public void Tables_are_joined_by_patient_in_any_order_and_spelling(string option)
    {
        var other = WriteAs("results.csv", ("case", i => $"P{Rows - 1 - i}"), ("outcome", i => Outcome(Rows - 1 - i)));

        Drafted.Draft("--table", Write(), option, other, "--site", "hospital");

        Assert.All(CohortOf("h1").Patients, p => Assert.Equal(Outcome(int.Parse(p.Id[1..])) is "yes" ? 1 : 0, p.OutcomeValue));
        Assert.Equal(80, CohortOf("h1").Patients.Count());
    }

    [Fact]
    public void Sheets_of_the_same_patients_are_joined_and_others_are_named()
    {
        static IEnumerable<object[]> Sheet(object[] names, int rows, Func<int, object[]> row) =>
            Enumerable.Range(0, rows).Select(row).Prepend(names);
        WorkbookFile.Write(PathOf("book.xlsx"),
            ("Patients", Sheet(["patient", "hospital", "age", "grade"], Rows, i => [$"p{i}", $"h{i % 3}", 40 + (i % 41), i / 3 % 3])),
            ("Results", Sheet(["patient", "outcome"], Rows - 3, i => [$"p{i}", Outcome(i)])),
            ("Visits", Sheet(["patient", "pulse"], Rows, i => [$"p{i / 2}", 60 + (i % 30)])), ("Legend", [["grade", "as Elston"]]));

        var printed = DraftFrom(PathOf("book.xlsx"));

        Assert.Equal(79, CohortOf("h0").Patients.Count());
        Assert.Contains("not 'Legend'", printed);
        Assert.Contains("pulse: it differs between the rows of 120 patients", ListColumns(PathOf("book.xlsx")));
    }

    [Fact]
    [Trait("Tier", "long")]
    public void The_check_of_36_real_hospitals_fits_one_screen_and_warns_of_nothing()
    {
        var study = Create(SharedData.RequireFolder("tcga/breast", "clinical.csv", "pt_files"));
        study.Draft("--table", Path.Combine(study.Data, "clinical.csv"), "--bags", Path.Combine(study.Data, "pt_files"), "--site",
            "hospital",
            "--outcome", "oncotree_code", "--include", "oncotree_code=IDC,ILC", "--predictors", "age", "is_female");

        var check = study.Check();

        AssertPasses(check);
        string[] ofInventory =
            ["Patients are named", "Used:", "The outcome is read", "Positive:", "Negative:", "Left out:", "Every row and file"];
        var lines = check.Output.TrimEnd().Split('\n').ToLookup(line => ofInventory.Any(line.StartsWith));
        Assert.InRange(lines[true].Count(), 1, 12);
        Assert.InRange(lines[false].Count(), 10, 30);
        Assert.DoesNotMatch("(?i)warning|one vector", check.Output);
        Assert.Contains("tileSize: 0, preprocessing: unknown", File.ReadAllText(MapOf("mayo-clinic")));
    }
}
