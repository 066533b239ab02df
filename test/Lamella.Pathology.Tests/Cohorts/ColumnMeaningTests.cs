namespace Lamella.Pathology.Tests;

/// <summary>What the reader doubts in tables with a map that was written by hand. Of 60 patients, every third has died.</summary>
public sealed class ColumnMeaningTests : CohortTests
{
    [Theory]
    [InlineData("date of death", "2019-04-01", "")]
    [InlineData("days_to_death", "310", "0")]
    [InlineData("Todesursache", "Tumor", "lebt")]
    [InlineData("at last visit", "Dead", "Alive")]
    [InlineData("site of relapse", "liver", "none")]
    [InlineData("last contact", "NA", "2020-01-05")]
    public void A_column_that_shows_the_dead_contradicts_a_reversed_event_only(string column, string ofDead, string ofLiving)
    {
        WriteSurvival(column, i => $"{1 - Dead(i)},{(Dead(i) == 1 ? ofDead : ofLiving)}");
        Assert.Equal("status=0", Assert.Single(Read().Doubts).Event);

        Map = Map with { Codes = Map.Codes.Add("died", ImmutableDictionary<string, string>.Empty.Add("0", "1").Add("1", "0")) };
        Assert.Empty(Read().Doubts);

        // A map that translates the codes is tested too.
        WriteSurvival(column, i => $"{Dead(i)},{(Dead(i) == 1 ? ofDead : ofLiving)}");
        Assert.Equal("status=1", Assert.Single(Read().Doubts).Event);
    }

    [Fact]
    public void Deaths_without_a_relapse_contradict_no_study_of_relapses()
    {
        WriteSurvival("date of death", i => $"{Dead(i)},{(i % 6 < 2 ? "2019-04-01" : "")}");
        Assert.Empty(Read().Doubts);
    }

    [Fact]
    public void Censored_patients_with_a_date_of_death_contradict_overall_survival()
    {
        WriteSurvival("date of death", i => $"{(i < 30 ? Dead(i) : 0)},{(Dead(i) == 1 ? "2019-04-01" : "")}", events: "vital_status");
        Assert.Contains("censored for 10 patients who have died", Assert.Single(Read().Doubts).Words);
    }

    [Fact]
    public void A_death_does_not_get_the_time_of_an_earlier_visit()
    {
        WriteSurvival("days_to_death", i => $"{Dead(i)},{(Dead(i) == 1 ? $"{900 + i}" : "")}", events: "dead");
        Assert.Equal(["days_to_death", "days"], Assert.Single(Read().Doubts).Times);
    }

    [Fact]
    public void A_class_that_the_dates_of_relapse_contradict_is_doubted()
    {
        WriteRows("patients.csv", "age,grade,relapse,relapse date", i => $"{40 + i},G1,{(Dead(i) == 1 ? "no,2019-04-01" : "yes,")}");
        Assert.Equal(["relapse:yes=no", "relapse:no=yes"], Assert.Single(Read().Doubts).Matches);
    }

    [Theory]
    [InlineData("yes", "no", 4)]
    [InlineData("1", "0", 4)]
    [InlineData("1", "0", 0)]
    public void Joined_tables_must_agree_in_any_spelling_but_may_round(string yes, string no, int differing)
    {
        Map = Map with { Tables = Map.Tables.Add(new TableMap("more.csv", "id")) };
        WriteRows("patients.csv", "age,grade,relapse", i => $"{40 + i},G1,{(i % 2 == 0 ? "yes" : "no")}");
        WriteRows("more.csv", "age,relapse", i => $"{40 + i}.7,{(i % 2 == 0 && i >= 2 * differing ? yes : no)}");

        var doubts = Read().Doubts;

        Assert.Equal(Math.Sign(differing), doubts.Length);
        Assert.All(doubts, doubt => Assert.Contains("disagree on 'relapse' for 4 patients", doubt.Words));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(999)]
    public void A_number_that_stands_for_an_unknown_age_is_doubted_until_the_map_lists_it(int mark)
    {
        WriteRows("patients.csv", "age,grade,relapse", i => $"{(i % 20 == 0 ? mark : 40 + (i % 41))},G1,{(i % 2 == 0 ? "yes" : "no")}");
        Assert.Equal($"missingIn: {{age: [{mark}]}}", DataDoubt.ListChanges(Read().Doubts).Single());

        Map = Map with { MissingIn = Map.MissingIn.Add("age", [$"{mark}"]) };
        Assert.Empty(Read().Doubts);
    }

    [Fact]
    public void A_code_that_most_patients_lack_is_doubted_unless_the_dictionary_has_a_level_for_that()
    {
        WriteRows("patients.csv", "age,grade,relapse", i => $"{40 + i},{(Dead(i) == 1 ? "G1" : "")},{(i % 2 == 0 ? "yes" : "no")}");
        Assert.Equal("absent: [grade]", DataDoubt.ListChanges(Read().Doubts).Single());

        var grade = Protocol.Dictionary[1];
        var withLevel = grade with { Codes = grade.Codes.Add(Variable.NotKnown) };
        Protocol = Protocol with { Dictionary = Protocol.Dictionary.SetItem(1, withLevel) };
        Assert.Empty(Read().Doubts);
        Assert.Equal(40, ReadAll().Values.Count(patient => patient.Values[1] == 3));
    }

    private static int Dead(int patient) => patient % 3 == 0 ? 1 : 0;

    private void WriteRows(string file, string header, Func<int, string> row) =>
        Write(file, $"id,{header}\n{string.Concat(Enumerable.Range(0, 60).Select(i => $"p{i},{row(i)}\n"))}");

    private void WriteSurvival(string column, Func<int, string> cells, string events = "status")
    {
        var died = new Variable { Name = "died", Type = VariableType.Number, KnownAt = KnownAt.Later };
        Protocol = Protocol with
        {
            Dictionary = [.. Protocol.Dictionary.Take(4), died],
            Task = new SurvivalTask("days", "died"),
            Inputs = new InputSpec(),
        };
        Map = Map with { Columns = Map.Columns.SetItem("died", events) };
        WriteRows("patients.csv", $"days,{events},{column}", i => $"{400 + (7 * i)},{cells(i)}");
    }
}
