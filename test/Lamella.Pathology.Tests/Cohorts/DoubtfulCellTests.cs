namespace Lamella.Pathology.Tests;

/// <summary>Cells that could be misread, in tables with a map that was written by hand.</summary>
public sealed class DoubtfulCellTests : CohortTests
{
    [Theory]
    [InlineData(';', 1000.0, 1276, "between thousands")]
    [InlineData(';', 1.0, 1.276, null)]
    [InlineData(';', null, 1.276, "read as decimal")]
    [InlineData(',', 1000.0, 1.276, null)]
    public void The_typical_value_tells_the_decimal_mark_where_no_cell_does(char separator, double? typical, double value, string? note)
    {
        Protocol = Protocol with { Dictionary = Protocol.Dictionary.SetItem(0, Protocol.Dictionary[0] with { Typical = typical }) };
        Write("patients.csv", "id;age;grade;relapse\na;1.276;G1;no\nb;1.500;G2;yes\n".Replace(';', separator));

        var cohort = NewCohortReader.Read(Protocol, site: default, MapReader.WithFullPaths(Map, Folder));

        Assert.Equal(value, cohort.Test[0].Values[0]);
        Assert.Equal(note is null ? 0 : 1, cohort.Notes.Length);
        Assert.All(cohort.Notes, n => Assert.Contains(note!, n));
    }

    [Fact]
    public void A_fraction_beside_percentages_is_doubted()
    {
        Write("patients.csv", "id,age,grade,relapse\na,45%,G1,no\nb,0.45,G2,yes\n");
        Assert.Equal(["age:0.45=45"], Assert.Single(Read().Doubts).Matches);
    }

    [Fact]
    public void Placeholder_dates_are_missing_and_events_without_a_date_are_counted()
    {
        WriteSurvival("a;01.01.2020;31.12.9999;11.01.2020;0\nb;01.01.2020;01.01.1900;21.01.2020;1\n"
            + "c;2020\u5e741\u67081\u65e5;31.01.2020;;1\n");

        Assert.Equal([10, 20, 30], ReadAll().Values.Select(p => p.OutcomeTime));
        Assert.Contains(Read().Notes, note => note.Contains("missing: '01.01.1900', '31.12.9999'"));
        var reader = new OutcomeReader(Protocol, Map, Read().Tables!);
        reader.Read("b");
        Assert.Contains("event for 1 patient,", Assert.Single(reader.ListWarnings()).Words);
    }

    [Fact]
    public void A_negative_time_is_refused_with_its_line()
    {
        WriteSurvival("a;01.01.2020;;11.01.2020;0\nb;01.01.2020;01.01.2010;;1\n");
        Assert.ThrowsCode(ErrorCodes.CodeUnknown, () => Read(), "'death' of patients.csv", "1 patient; first in line 3");
    }

    [Fact]
    public void The_remedy_for_unknown_events_translates_them_all_and_declares_none_missing()
    {
        WriteSurvival("a;01.01.2020;;11.01.2020;well\nb;01.01.2020;02.01.2020;;gone\n");

        var remedy = Assert.ThrowsCode(ErrorCodes.CodeUnknown, () => Read(), "line 2").Remedy;

        Assert.Contains("{\"gone\": 1_OR_0, \"well\": 1_OR_0}", remedy);
        Assert.Contains("[VALUE]", remedy);
    }

    [Fact]
    public void Text_in_another_script_is_blamed_on_its_encoding_which_the_map_can_name()
    {
        const string Grade = "\u6d78\u6f64\u6027\u4e73\u7ba1\u764c";
        Map = Map with { Codes = Map.Codes.Add("grade", ImmutableDictionary<string, string>.Empty.Add(Grade, "G3")) };
        Write("patients.csv", $"id,age,grade,relapse\na,50,{Grade},no\nb,60,G1,yes\n",
            CodePagesEncodingProvider.Instance.GetEncoding("shift_jis"));
        Assert.Contains("encoding: shift_jis", Assert.ThrowsCode(ErrorCodes.CodeUnknown, () => Read(), "line 2").Remedy);

        Map = Map with { Tables = [Map.Tables[0] with { Encoding = "shift_jis" }] };
        Assert.Equal(2, ReadAll()["a"].Values[1]);
    }

    [Fact]
    public void Names_ignore_letter_case_but_the_exact_one_goes_first()
    {
        Map = Map with { Tables = [new TableMap("patients.csv", "ID"), new TableMap("more.csv", "id")] };
        Write("patients.csv", "id,Age,Grade,relapse\na,1,G2,no\nb,2,G1,yes\n");
        Write("more.csv", "id,age\na,50\nb,60\n");

        Assert.Equal([50, 1], ReadAll()["a"].Values);
    }

    private void WriteSurvival(string rows)
    {
        Protocol = Protocol with { Task = new SurvivalTask("days", "age"), Inputs = new InputSpec() };
        Map = Map with { Times = Map.Times.Add("days", new(["death", "seen"], "surgery")), Columns = Map.Columns.Add("age", "status") };
        Write("patients.csv", "id;surgery;death;seen;status\n" + rows);
    }
}
