using Lamella.Worker;

namespace Lamella.Pathology.Tests;

public sealed class SamePersonTests
{
    private const int People = 40;

    [Theory]
    [InlineData("patient_id", "M{0:000}")]
    [InlineData("\u60a3\u8005\u30b3\u30fc\u30c9", "M{0:000}")]
    [InlineData("Utente", "{0}")]
    public void A_column_of_people_is_named_whatever_it_is_called(string column, string format)
    {
        var patients = Repeat((person, visit) => new($"C{(person * 3) + visit + 500}", "", OutcomeOf(person), File: null,
            name => name == "age" ? AgeOf(person) : string.Format(null, format, person + 1)));

        var doubt = SamePersonCheck.Find("case", patients, [column, "age"]);

        Assert.True(doubt?.IsStop);
        Assert.Equal(column, doubt!.PatientColumn);
        Assert.Contains("joins 120 of them in 40 groups", doubt.Words);
        Assert.Matches($"(?s)C500 and C501.*--id .?{column}.*--confirm patient-ids", doubt.DescribeRemedy(hasMap: false));
    }

    [Theory]
    [InlineData("Q{0:000}", "Q{0:000}_2", "a part of the ids")]
    [InlineData("Q{0:000}", "Q{0:000}b", "a part of the ids")]
    [InlineData("QX{0:000}", "qx{0:000}", "letter case, signs and leading zeros")]
    [InlineData("7{0:000}", "007{0:000}", "leading zeros")]
    [InlineData("links-{0:000}", "rechts-{0:000}", "a part of the ids")]
    public void A_second_id_may_be_the_first_with_other_letters(string first, string second, string source)
    {
        var patients = ListPairs(first, second, ageOf: (person, _) => 30 + (person * 7 % 23));

        var doubt = SamePersonCheck.Find("patient", patients, ["age"]);

        Assert.True(doubt?.IsStop);
        Assert.Contains($"{source} joins 80 of them in 40 groups", doubt!.Words);
    }

    [Fact]
    public void Codes_of_letters_and_digits_that_start_with_their_project_are_not_suspected()
    {
        static string NameOf(int i) => $"S-A{i % 4}-A{i / 4 % 6}{(char)('A' + (i / 24))}{(char)('A' + (i % 26))}";
        var patients = Enumerable.Range(0, 120).Select(i => new CheckedPatient(NameOf(i), "", $"{i % 2}", File: null, _ => $"{i % 4}"));

        Assert.Null(SamePersonCheck.Find("patient", [.. patients], ["project"]));
    }

    [Theory]
    [InlineData("TCGA")]
    [InlineData("BANK")]
    public void Consecutive_codes_that_end_in_a_letter_are_not_suspected(string prefix)
    {
        string NameOf(int i) => $"{prefix}-B{i / 6 % 9}-A{40 + (i / 6)}{(char)('J' + (i % 6))}";
        var patients = Enumerable.Range(0, 120).Select(i => new CheckedPatient(NameOf(i), "", $"{i % 2}", File: null, _ => ""));

        Assert.Null(SamePersonCheck.Find("patient", [.. patients], []));
    }

    [Fact]
    public void Small_projects_with_one_outcome_each_are_not_people()
    {
        static string NameOf(int i) => $"S-{(char)('A' + (i / 6))}Q-{3000 + (i * 7)}";
        var patients = Enumerable.Range(0, 144)
            .Select(i => new CheckedPatient(NameOf(i), "", $"{i / 6 % 3}", File: null, _ => $"{i / 12}"));

        Assert.Null(SamePersonCheck.Find("patient", [.. patients], ["region"]));
    }

    [Fact]
    public void Hospitals_that_number_and_sort_their_patients_alike_are_not_suspected()
    {
        var patients = ListPairs("A{0:000}", "B{0:000}", ageOf: (person, list) => 30 + (((person * 7) + (list * 5)) % 23));

        Assert.Null(SamePersonCheck.Find("patient", patients, ["age"]));
    }

    [Theory]
    [InlineData("M{0:000}-{1}", null, "a part of the ids")]
    [InlineData("M{0:000}{2}", null, "a part of the ids")]
    [InlineData("C{3}", "C{3} M{0:000} HE.svs", "a part of the files' names")]
    [InlineData("C{3}", "M{0:000}_{1}.svs", "a part of the files' names")]
    [InlineData("C{3}", "M{0:000}/C{3}.svs", "the files' folder")]
    public void The_names_of_ids_and_files_can_show_the_person_too(string id, string? file, string source)
    {
        var patients = Repeat((person, visit) =>
        {
            object[] parts = [person, visit, (char)('A' + visit), (person * 3) + visit + 500];
            var name = file is null ? null : string.Format(null, file, parts);
            return new(string.Format(null, id, parts), "", OutcomeOf(person), name, _ => AgeOf(person));
        });

        var doubt = SamePersonCheck.Find("case", patients, ["age"]);

        Assert.True(doubt?.IsStop);
        Assert.Contains(source, doubt!.Words);
    }

    [Theory]
    [InlineData("patient_{0:000}_node_{1}")]
    [InlineData("S21-{0:0000}-{2}")]
    [InlineData("K{0:000}{2}")]
    [InlineData("P{0:000}-0{1}")]
    [InlineData("{0:000}_slide_0{1}_HE")]
    [InlineData("TCGA-ZZ-{0:0000}-01Z-00-DX{1}.{3:X8}-A1B2-C3D4-E5F6-1A2B3C4D5E6F")]
    public void Ids_that_count_a_persons_slides_stop_whatever_the_outcomes(string format)
    {
        var patients = Repeat((person, visit) =>
        {
            var id = string.Format(null, format, person, visit + 1, (char)('A' + visit), (person * 7919) + visit);
            return new(id, "", $"{(person + visit) % 2}", File: null, _ => "");
        });

        Assert.True(SamePersonCheck.Find("case", patients, [])?.IsStop);
        Assert.True(SamePersonCheck.Find("case", patients.ConvertAll(patient => patient with { Outcome = null }), [])?.IsStop);
    }

    [Theory]
    [InlineData("{0:00}-00{1}")]
    [InlineData("H{0:00}-P{1}")]
    [InlineData("site_{0:00}_patient_{1}")]
    [InlineData("TMA{0:00}_A{1}")]
    [InlineData("20{0:00}-{1}")]
    public void Ids_that_count_the_patients_of_a_hospital_do_not(string format)
    {
        var patients = Repeat((place, patient) =>
            new(string.Format(null, format, place, patient + 1), "", $"{(place + patient) % 2}", File: null, _ => ""));

        Assert.Null(SamePersonCheck.Find("case", patients, []));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Ages_or_features_decide_where_the_form_of_the_ids_cannot(bool isOnePerson)
    {
        var patients = Repeat((start, end) =>
        {
            var person = isOnePerson ? start : (3 * start) + end;
            var random = new RandomStream(1, "", "features", (ulong)person);
            return new($"{start + 100}-0{end}", "", $"{(start + end) % 2}", File: null, _ => $"{30 + (person * 7 % 41)}")
            {
                Features = [.. Enumerable.Range(0, 8).Select(_ => (float)random.NextGaussian() + (0.1f * end))],
            };
        });
        var withoutFeatures = patients.ConvertAll(patient => patient with { Features = null });

        Assert.Equal(isOnePerson, SamePersonCheck.Find("case", patients, []) is { IsStop: true });
        Assert.Equal(isOnePerson, SamePersonCheck.Find("case", withoutFeatures, ["age"]) is { IsStop: true });
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    public void Two_hospitals_with_the_same_rows_stop_but_not_with_the_same_numbers(int shift, int stops)
    {
        Cohort Create(string site, int first)
        {
            var patients = Enumerable.Range(0, People).Select(i => new CohortPatient($"{i}", [40 + ((i + first) % 23)], i % 2));
            return new Cohort(new SiteId(site), [.. patients], [], []) { Drawn = [], DrawnTests = [], Summed = [] };
        }

        Assert.Equal(stops, CohortOverlap.ListDoubts([Create("north", 0), Create("south", shift)]).Count(doubt => doubt.IsStop));
    }

    [Fact]
    public void A_few_repeated_people_are_found_by_a_usual_name_and_their_age()
    {
        var patients = Enumerable.Range(0, 100).Select(row => (Row: row, Person: row % 96)).Select(own => new CheckedPatient(
            $"C{own.Row}", "", OutcomeOf(own.Person), File: null,
            column => column == "age" ? $"{30 + (own.Person % 47)}" : $"M{own.Person}"));

        Assert.Equal("MRN", SamePersonCheck.Find("case", [.. patients], ["MRN", "age"])?.PatientColumn);
    }

    [Fact]
    public void A_measurement_that_repeats_with_the_outcome_names_nobody()
    {
        var patients = Enumerable.Range(0, 120)
            .Select(i => new CheckedPatient($"C{i}", "", $"{i % 2}", File: null, _ => $"{40 + (i % 30)}"));

        Assert.Null(SamePersonCheck.Find("patient", [.. patients], ["idade"]));
    }

    /// <summary>Ages, dates, a score that decides the outcome, and hospitals that have one outcome all join different people.</summary>
    [Theory]
    [InlineData("TCGA")]
    [InlineData("BANK")]
    public void Honest_tables_raise_no_doubt(string project)
    {
        string[] columns = ["age", "born", "surgery", "score", "plate", "surgeon"];
        var doubts = new List<InventoryDoubt>();
        for (var seed = 0UL; seed < 200; seed++)
        {
            var random = new RandomStream(seed, "", "people", 0);
            var cut = 50 + random.NextInt(45);
            var patients = new List<CheckedPatient>();
            for (var i = 60 + random.NextInt(240); i > 0; i--)
            {
                var age = 35 + random.NextInt(50);
                var score = random.NextInt(100);
                var day = new DateOnly(2020, 1, 1).AddDays(random.NextInt(400));
                string[] cells = [$"{age}", $"{2020 - age}", $"{day:yyyy-MM-dd}", $"{score}", $"T{i / 4}", $"Dr {random.NextInt(30)}"];
                var id = $"{project}-{(score > cut ? 'K' : 'B')}{random.NextInt(12)}-{1000 + i}";
                patients.Add(new(id, "", score > cut ? "yes" : "no", $"{id}-01Z-00-DX1.svs", name => cells[Array.IndexOf(columns, name)]));
            }

            if (SamePersonCheck.Find("patient", patients, columns) is { } doubt)
                doubts.Add(doubt);
        }

        Assert.Empty(doubts);
    }

    [Fact]
    public void Small_hospitals_that_send_one_subtype_each_are_not_people_even_if_the_subtypes_look_unlike()
    {
        var random = new RandomStream(1, "", "subtypes", 0);
        var patients = Repeat((hospital, own) =>
        {
            var id = $"{(3 * hospital) + own + 1}";
            return new(id, "", $"{hospital % 2}", $"{id}.{random.NextInt(65_536):x4}-{random.NextInt(65_536):x4}.svs", _ => $"Q{hospital}")
            {
                Features = [.. Enumerable.Range(0, 8).Select(_ => (float)random.NextGaussian() + (10 * (hospital % 2)))],
            };
        });

        Assert.Null(SamePersonCheck.Find("patient", patients, ["sender"]));
    }

    [Fact]
    public void One_repeated_barcode_in_the_files_names_stops_and_names_its_column()
    {
        static string BarcodeOf(int i) => $"TCGA-ZZ-{1000 + (i % 29)}";
        var patients = Enumerable.Range(0, 30)
            .Select(i => new CheckedPatient($"{i}", "", "1", $"{BarcodeOf(i)}-01Z.pt", _ => BarcodeOf(i)));

        Assert.Equal("sender", SamePersonCheck.Find("row", [.. patients], ["sender"])?.PatientColumn);
    }

    /// <summary>The subtype is the hardest outcome, because most hospitals have sent only one.</summary>
    [Theory]
    [InlineData("breast", "clinical.csv", "oncotree_code")]
    [InlineData("breast", "tp53.csv", "tp53")]
    [InlineData("kidney", "clinical.csv", "oncotree_code")]
    public void Real_cohorts_raise_no_doubt_whole_or_in_random_draws(string organ, string file, string outcome)
    {
        var folder = SharedData.RequireFolder($"tcga/{organ}", file, "pt_files");
        var table = DelimitedTable.Read(folder, new TableMap(file, "case_id"));
        var columns = table.Columns.Except(["case_id", outcome]).ToList();
        var pooled = table.Rows.DistinctBy(row => table.Cell(row, "case_id")).Select(Describe).ToArray();
        var bySite = Array.ConvertAll(pooled, patient => patient with { Hospital = patient.ReadCell("hospital") });
        var random = new RandomStream(1, "", "draws", 0);

        foreach (var patients in new[] { pooled, bySite })
        {
            Assert.Null(SamePersonCheck.Find("case_id", patients, columns));
            for (var draw = 0; draw < 100; draw++)
            {
                var shuffled = patients.OrderBy(_ => random.NextInt(int.MaxValue)).ToList();
                Assert.Null(SamePersonCheck.Find("case_id", shuffled[..60], columns));
                Assert.Null(SamePersonCheck.Find("case_id", shuffled[..200], columns));
            }
        }

        CheckedPatient Describe(TableRow row)
        {
            var bag = $"{SlidePaths.NameWithoutEnding(table.Cell(row, "slide_id"))}.pt";
            return new(table.Cell(row, "case_id"), "", table.Cell(row, outcome), bag, column => table.Cell(row, column))
            {
                Features = BagSignature.Of(Path.Combine(folder, "pt_files", bag), new BagReadOptions()).Profile?.Mean,
            };
        }
    }

    [Theory]
    [InlineData(20, 7, 12, 6, 0.1056)]
    [InlineData(8, 4, 4, 4, 1.0 / 70)]
    [InlineData(8, 4, 4, 0, 1)]
    public void Fishers_test_has_the_hypergeometric_tail(int patients, int marked, int drawn, int markedDrawn, double expected) =>
        Assert.Equal(expected, Hypergeometric.UpperTail(patients, marked, drawn, markedDrawn), 0.002);

    private static string AgeOf(int person) => $"{30 + (person * 7 % 23)}";

    private static string OutcomeOf(int person) => person * 7 % 5 < 2 ? "yes" : "no";

    private static List<CheckedPatient> Repeat(Func<int, int, CheckedPatient> describe) =>
        [.. Enumerable.Range(0, 3 * People).Select(row => describe(row / 3, row % 3))];

    private static List<CheckedPatient> ListPairs(string first, string second, Func<int, int, int> ageOf) =>
    [
        .. from person in Enumerable.Range(1, People)
           from list in new[] { first, second }.Index()
           select new CheckedPatient(string.Format(null, list.Item, person), "", OutcomeOf(person), File: null,
               _ => $"{ageOf(person, list.Index)}"),
    ];
}
