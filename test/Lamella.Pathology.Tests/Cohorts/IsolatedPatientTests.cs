namespace Lamella.Pathology.Tests;

/// <summary>Step 1 of the guarantee's proof: a patient's row and slides depend on no other patient.</summary>
public sealed class IsolatedPatientTests : SlideCohortTests
{
    private const int Tables = 120, Patients = 5;
    private const string Header = "id,slide,grade,specimen,best,prepared,staining,age,first,last,relapse___1,form_complete";

    private RandomStream random;

    public IsolatedPatientTests() => Protocol = Protocol with { Privacy = new PrivacySpec { Epsilon = 5 } };

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Removing_a_patient_from_an_untidy_table_changes_no_other(bool isQuestion)
    {
        var (compared, changed) = RemoveEachPatient(() => isQuestion ? ReadForQuestion() : Read());

        Assert.Empty(changed);
        Assert.InRange(compared, Tables, Tables * Patients);
    }

    [Fact]
    public void Without_the_guarantee_the_same_tables_are_read_by_guesses()
    {
        Protocol = Protocol with { Privacy = null };
        Assert.True(RemoveEachPatient(() => Read()).Changed.Count > 10);
    }

    [Fact]
    public void A_likely_column_of_stains_counts_once_the_map_names_it()
    {
        WriteBags(["a1", "a2", "b1", "c1", "d1"]);
        Write("patients.csv", "id,slide,prepared,relapse\na,a1,HE,yes\nb,b1,HE,no\nc,c1,HE,no\nd,d1,PAS,yes");
        Assert.Equal("a1 b1 c1 d1", Used(Read()));
        Assert.EndsWith("stain: prepared", Assert.Single(Read().SlideDoubts, doubt => doubt.IsStop).ByMap);

        Map = Map with { Columns = Map.Columns.Add("stain", "prepared") };
        Assert.Equal("a1 b1 c1", Used(Read()));
    }

    [Fact]
    public void A_mark_between_thousands_must_be_stated()
    {
        Protocol = Protocol with { Inputs = Protocol.Inputs with { Clinical = ["age"] } };
        Write("patients.csv", "id;slide;age;relapse\na;a1;1.250;yes\nb;b1;3,5;no");
        Assert.Contains("decimal: ','", Assert.ThrowsCode(ErrorCodes.CodeUnknown, () => Read(), "1.250").Remedy);

        Map = Map with { Tables = [Map.Tables[0] with { Decimal = ',' }] };
        Assert.Equal(1250, Read().Train[0].Values[0]);
    }

    [Fact]
    public void A_study_refuses_one_slide_under_two_ids_and_a_question_counts_both()
    {
        Write("patients.csv", "id,slide,relapse\na,a1,yes\nb,b1,yes");
        WriteBag("a1", TilesOf("same"));
        WriteBag("b1", TilesOf("same"));

        Assert.ThrowsCode(ErrorCodes.PatientContradicts, () => Read(), "lines 2 and 3");
        Assert.Equal("a b", Ids(ReadForQuestion()));
    }

    [Fact]
    public void A_limit_is_refused()
    {
        Write("patients.csv", "id,slide,relapse\na,a1,yes\nb,b1,no");
        Map = Map with { Limit = new TrainingLimit(1) };
        Assert.ThrowsCode(ErrorCodes.MapInvalid, () => Read(), "displace");
    }

    [Fact]
    public void Ids_that_could_take_each_others_rows_are_refused()
    {
        Write("patients.csv", "id,slide\n007,a1\n07,b1");
        Write("outcomes.csv", "id,relapse\n7,yes");
        Map = Map with { Tables = Map.Tables.Add(new TableMap("outcomes.csv", "id")) };
        Assert.ThrowsCode(ErrorCodes.PatientContradicts, () => Read(), "no clear match");
    }

    [Theory]
    [InlineData("p1,a1,yes,2,4\np2,b1,no,4,6\nlast,c1,no,3,5", "patients or remarks: 4")]
    [InlineData("p1,a1,yes,\u00c3\u00a9,4\np2,b1,no,\u00e9,6", "some lines are UTF-8")]
    [InlineData("p1,a1,yes,\",4\np2,b1,no,\",6", "quotation marks")]
    public void A_layout_that_one_row_could_reverse_is_refused(string rows, string words)
    {
        Write("patients.csv", "id,slide,relapse,size,nodes\n" + rows, Encoding.Latin1);
        Assert.Contains(words, Assert.Throws<LamellaException>(() => Read()).Fault);
    }

    [Fact]
    public void Titles_and_labelled_totals_need_no_guess()
    {
        Write("patients.csv", "Our cohort\nid,slide,relapse,size\np1,a1,yes,2\np2,b1,no,4\nTotal,,,6");
        Assert.Equal("p1 p2", Ids(Read()));
    }

    private Cohort ReadForQuestion() =>
        CohortReader.ReadEligible(Protocol with { Privacy = null }, Site, Map, Folder, isolatesPatients: true);

    /// <returns>The number of pairs of tables that were both accepted, and those in which another patient changed.</returns>
    private (int Compared, List<string> Changed) RemoveEachPatient(Func<Cohort> read)
    {
        WriteBags(Enumerable.Range(0, Patients).SelectMany(patient => Enumerable.Range(1, 3).Select(slide => $"p{patient}-{slide}")));
        var compared = 0;
        var changed = new List<string>();
        for (var seed = 0UL; seed < Tables; seed++)
        {
            random = new RandomStream(seed, "untidy", Purposes.Synthetic, 0);
            DrawStudy();
            var rows = Enumerable.Range(0, Patients).SelectMany(patient => DrawRows($"p{patient}")).ToList();
            if (Describe(rows, read) is not { } withAll)
                continue;
            foreach (var id in rows.Select(row => row.Id).Distinct())
            {
                if (Describe(rows.FindAll(row => row.Id != id), read) is not { } without)
                    continue;
                compared++;
                if (!withAll.Where(patient => patient.Id != id).SequenceEqual(without))
                    changed.Add($"table {seed} without {id}");
            }
        }

        return (compared, changed);
    }

    /// <returns>What is read of each patient; null if the table is refused.</returns>
    private List<(string Id, string Record)>? Describe(List<Row> rows, Func<Cohort> read)
    {
        Write("patients.csv", string.Join('\n', rows.Select(row => $"{row.Id},{row.Cells}").Prepend(Header)));
        Write("glass.csv", string.Join('\n', rows.Select(row => $"{row.Id},{row.Slide}").Prepend("id,slide")));
        try
        {
            var cohort = read();
            var slides = cohort.UsedSlides.ToLookup(slide => slide.Patient, slide => slide.Slide);
            return [.. cohort.Patients.Select(p => (p.Id, string.Join<object>(' ', [p.OutcomeValue, .. p.Values, .. slides[p.Id]])))];
        }
        catch (LamellaException)
        {
            return null;
        }
    }

    private void DrawStudy()
    {
        Criterion[] criteria = [new("grade") { Codes = ["G1"] }, new("specimen") { Codes = ["core"] }];
        Protocol = Protocol with
        {
            Inputs = Protocol.Inputs with { Clinical = ["age", "days"] },
            Include = [.. criteria.Where(_ => Pick(true, false))],
        };
        Map = Map with
        {
            Tables = [new TableMap("patients.csv", "id") { Dates = Pick("", "dmy", "dmy") }],
            Slides = Map.Slides! with { File = Pick("patients.csv", "glass.csv") },
            Where = Map.Where.Clear(),
            Columns = Map.Columns.SetItem("relapse", "relapse___1"),
            Codes = Map.Codes.SetItem("relapse", ImmutableDictionary<string, string>.Empty.Add("0", "no").Add("1", "yes")),
            MissingIn = Map.MissingIn.SetItem("relapse", [Pick("none", RedcapNames.EmptyForm)]),
            Times = Map.Times.SetItem("days", new TimeColumns(["last"], "first")),
        };
        if (Pick(true, false, false))
            Filter("best", "x");
    }

    private IEnumerable<Row> DrawRows(string id)
    {
        var age = Pick("61", "450", "470", "1.250", "\"3,5\"", "48.5", "NA", "-");
        var last = Pick("2021-06-01", "2021-07-01", "2021-08-01", "03/04/2021", "25/04/2021", "");
        var ofPatient = $"{age},2020-01-01,{last},{Pick("1,2", "1,2", "0,2", "0,2", "0,0", "1,0")}";
        foreach (var number in Enumerable.Range(1, Pick(1, 2, 2, 3)))
        {
            var slide = $"{id}-{number}";
            var kind = $"{Pick("G1", "G1", "G1", "", "", "G2")},{Pick("core", "core", "core", "", "excision")},{Pick("x", "x", "", "no")}";
            var stains = $"{Pick("HE", "HE", "HE", "frozen", "frozen", "Ki-67")},{Pick("", "", "", "", "weak", "HE")}";
            yield return new Row(id, slide, $"{Pick(slide, slide, "")},{kind},{stains},{ofPatient}");
        }
    }

    private T Pick<T>(params T[] options) => options[random.NextInt(options.Length)];

    private sealed record Row(string Id, string Slide, string Cells);
}
