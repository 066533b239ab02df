namespace Lamella.Pathology.Tests;

public sealed class CohortReaderTests : CohortTests
{
    [Fact]
    public void Codes_are_mapped_and_missing_cells_become_nan()
    {
        Map = Map with
        {
            Columns = Map.Columns.Add("grade", "Grad"),
            Codes = Map.Codes.Add("grade", ImmutableDictionary<string, string>.Empty.Add("1", "G1").Add("2", "G2")),
            Missing = ["n/a"],
        };
        Write("patients.csv", "id,age,Grad,relapse\na,50,1,no\nb,n/a,2,yes\nc,,GX,no\nd,70,G3,n/a\n");

        var patients = ReadAll();

        Assert.Equal(["a", "b", "c"], patients.Keys);
        Assert.Equal([50, 0], patients["a"].Values);
        Assert.Equal([double.NaN, 1], patients["b"].Values);
        Assert.Equal([double.NaN, double.NaN], patients["c"].Values);
        Assert.Equal(2, Read().Gaps.Length);
        Assert.Contains("2 of 3", Read().Gaps[0]);
    }

    [Fact]
    public void A_code_is_found_however_a_program_has_written_it()
    {
        Map = Map with
        {
            Codes = Map.Codes.Add("grade", ImmutableDictionary<string, string>.Empty.Add("1", "G1").Add("2", "G2").Add("02", "G3"))
        };
        Write("patients.csv",
            "id,age,grade,relapse\na,50,1.0,no\nb,50,\" 2\",yes\nc,50,\"\"\"2\"\"\",no\nd,50,02,no\ne,50,\"1,0\",no\n");

        Assert.Equal([0, 1, 1, 2, 0], ReadAll().Values.Select(p => p.Values[1]));
    }

    [Fact]
    public void Unknown_columns_are_all_said_at_once_with_the_nearest_names()
    {
        Write("patients.csv", "id,aeg,grade_,relapse\na,50,G1,no\n");

        Assert.ThrowsCode(ErrorCodes.ColumnUnknown, () => Read(), "'aeg'", "'grade_'");
    }

    [Fact]
    public void An_unlisted_code_of_a_patient_without_an_outcome_is_no_error()
    {
        Write("patients.csv", "id,age,grade,relapse\na,40,G1,no\nb,50,G4,\nc,60,G1,yes\nd,55,G2,no\ne,45,G2,yes\n");

        Assert.Equal(["a", "c", "d", "e"], Read().Patients.Select(patient => patient.Id).Order());
    }

    [Fact]
    public void Unknown_values_are_listed_with_counts_for_all_variables_at_once_and_no_id_is_told()
    {
        Write("patients.csv", "id,age,grade,relapse\nsecret1,old,G4,no\nsecret2,50,G4,maybe\nsecret3,60,G1,yes\n");

        var fault = Assert.ThrowsCode(ErrorCodes.CodeUnknown, () => Read());
        Assert.Contains("'G4' 2", fault.Message);
        Assert.Contains("G1, G2, G3", fault.Message);
        Assert.Contains("'old'", fault.Message);
        Assert.Contains("'maybe'", fault.Message);
        Assert.DoesNotContain("secret", fault.Message);
    }

    [Fact]
    public void What_may_be_a_thousands_separator_is_refused_until_the_map_says_the_mark()
    {
        foreach (var other in new[] { "2,500", "7" })
        {
            Write("patients.csv", $"id;age;grade;relapse\na;{other};G1;no\nb;1,234;G1;yes\n");
            Assert.Contains("'1,234'", Assert.Throws<LamellaException>(() => Read()).Message);
        }

        Write("patients.csv", "id;age;grade;relapse\na;0,125;G1;no\nb;1,234;G1;yes\n");
        Assert.Equal(1.234, ReadAll()["b"].Values[0]);
        Write("patients.csv", "id;age;grade;relapse\na;1.5;G1;no\nb;1,234;G1;yes\n");
        Assert.Equal(1234, ReadAll()["b"].Values[0]);

        Map = Map with { Tables = [new TableMap("patients.csv", "id") { Decimal = ',' }] };
        Write("patients.csv", "id;age;grade;relapse\na;2,500;G1;no\nb;1,234;G1;yes\n");
        Assert.Equal(2.5, ReadAll()["a"].Values[0]);
    }

    [Fact]
    public void Equal_rows_of_a_patient_are_one_and_a_gap_in_one_of_them_is_filled()
    {
        Write("patients.csv", "id,age,grade,relapse,slide\na,50,G1,no,1\na,50.0,,no,2\nb,60,G2,yes,3\n");

        var patients = ReadAll();

        Assert.Equal(2, patients.Count);
        Assert.Equal([50, 0], patients["a"].Values);
    }

    [Fact]
    public void Rows_of_a_patient_that_disagree_are_refused_with_their_lines()
    {
        Write("patients.csv", "id,age,grade,relapse\na,50,G1,no\nb,60,G2,yes\na,51,G1,no\n");

        Assert.ThrowsCode(ErrorCodes.PatientContradicts, () => Read(), "'age'", "line 4");
    }

    [Fact]
    public void Tables_are_joined_and_filtered_and_what_is_left_out_is_counted()
    {
        Map = new SiteMap
        {
            Tables = [new TableMap("patients.csv", "id"), new TableMap("centres.csv", "patient")],
            Where = ImmutableDictionary<string, ImmutableArray<string>>.Empty.Add("centre", ["n1", "n2"]),
        };
        Write("patients.csv", "id,age,grade,relapse\na,50,G1,no\nb,60,G2,yes\nc,40,G1,no\nd,41,G1,no\n,1,G1,no\n");
        Write("centres.csv", "patient;centre\na;n1\nb;n2\nc;s\nx;n1\n");

        var cohort = Read();

        Assert.Equal(["a", "b"], cohort.Train.Concat(cohort.Test).Select(p => p.Id).Order());
        Assert.Equal(2, cohort.Notes.Count(n => n.StartsWith("1 patient ", StringComparison.Ordinal) && n.Contains("centres.csv")));
        Assert.Contains(cohort.Notes, n => n.Contains("2 of 4"));
        Assert.Contains(cohort.Notes, n => n.StartsWith("1 row of patients.csv", StringComparison.Ordinal));
    }

    [Fact]
    public void A_split_column_tells_train_from_test_and_rows_in_no_split_are_said()
    {
        Protocol = Protocol with { Split = new ColumnSplit() };
        Map = Map with { Split = new SplitColumn("fold", ["train"], ["test"]) };
        Write("patients.csv", "id,age,grade,relapse,fold\na,50,G1,no,train\nb,60,G2,yes,test\nc,40,G1,no,\nd,41,G1,yes,train\n");

        var cohort = Read();

        Assert.Equal(["a", "d"], cohort.Train.Select(p => p.Id));
        Assert.Equal(["b"], cohort.Test.Select(p => p.Id));
        Assert.Contains(cohort.Notes, n => n.Contains("'fold'") && n.Contains("'': 1"));
    }

    [Fact]
    public void A_patient_in_two_splits_is_refused()
    {
        Protocol = Protocol with { Split = new ColumnSplit() };
        Map = Map with { Split = new SplitColumn("fold", ["train"], ["test"]) };
        Write("patients.csv", "id,age,grade,relapse,fold\na,50,G1,no,train\nb,60,G2,yes,test\na,50,G1,no,test\n");

        Assert.ThrowsCode(ErrorCodes.PatientInTwoSplits, () => Read(), "1 patient ");
    }

    [Fact]
    public void A_column_split_needs_a_split_in_the_map()
    {
        Protocol = Protocol with { Split = new ColumnSplit() };
        Write("patients.csv", "id,age,grade,relapse\na,50,G1,no\n");

        Assert.ThrowsCode(ErrorCodes.MapInvalid, () => Read());
    }

    [Fact]
    public void An_empty_cohort_is_refused()
    {
        Write("patients.csv", "id,age,grade,relapse\n");
        Assert.ThrowsCode(ErrorCodes.CohortEmpty, () => Read());
    }

    [Fact]
    public void Every_patient_of_an_external_site_is_tested_on()
    {
        Write("patients.csv", "id,age,grade,relapse\na,50,G1,no\nb,60,G2,yes\n");

        var cohort = Read(site: "away");

        Assert.Empty(cohort.Train);
        Assert.Equal(2, cohort.Test.Length);
    }

    [Theory]
    [InlineData("no", "no", true)]
    [InlineData("0", "no", false)]
    [InlineData("0", "0", true)]
    public void A_map_that_takes_a_code_of_the_outcome_for_missing_is_refused(string missing, string no, bool isRefused)
    {
        Map = Map with { Missing = [missing] };
        if (no != "no")
            Map =
                Map with { Codes = Map.Codes.Add("relapse", ImmutableDictionary<string, string>.Empty.Add(no, "no")) };
        Write("patients.csv", $"id,age,grade,relapse\na,50,G1,{no}\nb,0,G1,yes\nc,50,G1,yes\n");

        Assert.Equal(isRefused ? ErrorCodes.MapInvalid : null, (Record.Exception(() => Read()) as LamellaException)?.Code);
    }

    [Fact]
    public void A_map_of_other_variables_and_codes_is_told_so()
    {
        Map = Map with
        {
            Columns = Map.Columns.Add("agee", "x"),
            Codes = Map.Codes.Add("grade", ImmutableDictionary<string, string>.Empty.Add("4", "G4")),
        };
        Write("patients.csv", "id,age,grade,relapse\na,50,G1,no\n");

        Assert.ThrowsCode(ErrorCodes.MapInvalid, () => Read(), "'agee'", "'age'", "'G4'");
    }

    [Fact]
    public void Survival_reads_event_and_time_and_refuses_what_is_neither()
    {
        Protocol = Protocol with
        {
            Dictionary = Protocol.Dictionary.Add(
                new Variable { Name = "dead", Type = VariableType.Number, KnownAt = KnownAt.Later }),
            Task = new SurvivalTask("days", "dead"),
        };
        Write("patients.csv", "id,age,grade,days,dead\na,50,G1,100.5,1.0\nb,60,G2,0,0\nc,60,G2,,0\n");
        var patients = ReadAll();
        Assert.Equal((1f, 100.5f), (patients["a"].OutcomeValue, patients["a"].OutcomeTime));
        Assert.Equal((0f, 0f), (patients["b"].OutcomeValue, patients["b"].OutcomeTime));
        Assert.False(patients.ContainsKey("c"));

        Write("patients.csv", "id,age,grade,days,dead\na,50,G1,-1,1\nb,60,G2,5,2\n");
        Assert.ThrowsCode(ErrorCodes.CodeUnknown, () => Read(), "'dead'", "'days'");
    }
}
