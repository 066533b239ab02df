namespace Lamella.Pathology.Tests;

/// <summary>Tables with a map that was written by hand, and so says nothing of their spellings.</summary>
public sealed class SavedCellTests : CohortTests
{
    [Fact]
    public void Usual_spellings_are_read_and_what_was_decided_is_noted()
    {
        Write("patients.csv", "id;age;grade;relapse\na;<18;g1;No\nb;#N/A; G2 ;YES\nc;1.040;[Not Available];no\nd;7,5 %;gx;no\n");

        Assert.Equal([18, 0, double.NaN, 1, 1040, double.NaN, 7.5, double.NaN], ReadAll().Values.SelectMany(p => p.Values));
        Assert.All(["'#N/A'", "'[Not Available]'", "thousands", "limit"], word => Assert.Contains(Read().Notes, n => n.Contains(word)));
    }

    [Fact]
    public void The_remedies_for_an_odd_cell_work()
    {
        Write("patients.csv", "id,age,grade,relapse\na,about 60,G1,no\nb,50,G2,yes\n");
        Assert.Contains("missingIn: {\"age\": [\"about 60\"]}", Assert.ThrowsCode(ErrorCodes.CodeUnknown, () => Read(), "line 2").Remedy);

        Map = Map with { Codes = Map.Codes.Add("age", ImmutableDictionary<string, string>.Empty.Add("about 60", "60")) };
        Assert.Equal(60, ReadAll()["a"].Values[0]);
        Map = Map with { MissingIn = Map.MissingIn.Add("age", ["about 60"]) };
        Assert.Equal(double.NaN, ReadAll()["a"].Values[0]);
    }

    [Fact]
    public void Filters_ids_and_numbers_are_read_as_a_spreadsheet_spells_them()
    {
        Map = new SiteMap
        {
            Tables = [new("patients.csv", "id"), new("ages.csv", "id")],
            Where = Map.Where.Add("centre", ["North"]),
        };
        Write("patients.csv", "id,centre,grade,relapse\n007,north,G1,no\n008,North,G1,\n008,,,yes\n009,North,G2,no\n010,South,G1,no\n");
        Write("ages.csv", "id;age\n7;340\n8;560\n009;1.040\n");

        Assert.Equal(["007", "008", "009"], ReadAll().Keys);
        Assert.Equal(1040, ReadAll()["009"].Values[0]);
        Assert.Empty(Read().Gaps);
    }

    [Fact]
    public void Ids_that_two_patients_could_have_are_not_matched()
    {
        Map = Map with { Tables = [.. Map.Tables, new TableMap("ages.csv", "id")] };
        Write("patients.csv", "id,grade,relapse\n007,G1,no\n07,G1,yes\n");
        Write("ages.csv", "id,age\n7,50\n");

        Assert.All(ReadAll().Values, p => Assert.Equal(double.NaN, p.Values[0]));
    }

    [Fact]
    public void Survival_is_the_days_to_the_first_known_date_and_an_unclear_order_is_refused()
    {
        Protocol = Protocol with
        {
            Dictionary = Protocol.Dictionary.Add(new Variable { Name = "dead", Type = VariableType.Number, KnownAt = KnownAt.Later }),
            Task = new SurvivalTask("days", "dead"),
        };
        Map = Map with { Times = Map.Times.Add("days", new TimeColumns(["died", "seen"], "start")) };
        Write("patients.csv",
            "id,age,grade,dead,start,died,seen\na,50,G1,1,01/02/2020,01/03/2020,01/02/2020\nb,50,G1,0,01/02/2020,,11/02/2020\n");
        Assert.Contains("dates: dmy", Assert.ThrowsCode(ErrorCodes.CodeUnknown, () => Read(), "line 2").Remedy);

        Map = Map with { Tables = [Map.Tables[0] with { Dates = DateCell.DayFirst }] };
        Assert.Equal([29f, 10f], ReadAll().Values.Select(p => p.OutcomeTime));
    }

    [Fact]
    public void Criteria_exclude_in_their_order_and_an_unknown_value_meets_none()
    {
        Protocol = Protocol with { Include = [new Criterion("grade") { Codes = ["G2", "G3"] }, new Criterion("age") { Min = 18 }] };
        Write("patients.csv", "id,age,grade,relapse\na,18,G2,no\nb,17,G3,yes\nc,10,G1,no\nd,50,,no\ne,80,G3,yes\nf,40,G3,\n");

        Assert.Equal(["a", "e"], ReadAll().Keys);
        Assert.Equal([("grade not G2 or G3", 2), ("age not 18 or more", 1), ("no outcome", 1)], Read().Excluded);
    }
}
