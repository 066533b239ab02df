namespace Lamella.Pathology.Tests;

public sealed class RosterTests : SlideCohortTests
{
    private readonly List<string> rows = [];
    private readonly Cohort original;
    private Roster roster;

    public RosterTests()
    {
        for (var i = 10; i < 22; i++)
            Add($"case{i}", $"glass{i}", i % 2 == 0 ? "yes" : "no");
        Save();
        original = Read();
        RosterWriter.Create([1], [(1, original)]).Write(PathOf("roster"));
        roster = Roster.Read(PathOf("roster"))!;
    }

    [Fact]
    public void Further_patients_and_slides_change_nothing_even_with_invalid_cells()
    {
        Add("case01", "glass01", "yes");
        Add("case02", "glass02", "perhaps");
        Add("case10", "later", "yes");

        Assert.Equal(RosterRows.List(original, 1), RosterRows.List(Open().Read(1, Site), 1));
        Assert.Empty(Open().DescribeChanges());
        Assert.DoesNotMatch("case|glass", File.ReadAllText(PathOf("roster")));
    }

    [Fact]
    public void Changes_to_the_studys_own_rows_and_bags_are_named_and_move_nobody()
    {
        rows[0] = "case10,glass10,no";
        rows[1] = "case11,,no";
        rows.RemoveAt(2);
        File.Delete(PathOf("store", "bags", "glass13.h5"));
        WriteBag("glass14", TilesOf("another"));

        var expected = RosterRows.List(original, 1).Where(row => row.Patient is not ("case12" or "case13"));
        Assert.Equal(expected, RosterRows.List(Open().Read(1, Site), 1));
        Assert.Matches("case10.*differ.*case13.*missing.*case11.*another patient.*case14.*replaced", string.Concat(Open().ListChanges()));
        Assert.Contains(Open().DescribeChanges(), line => line.Contains("2 patients") && line.Contains("missing"));
    }

    [Fact]
    public void A_withdrawal_leaves_only_a_place_in_the_folds()
    {
        roster = roster.Without("case10");
        Map = Map with { Without = ["case10"] };
        var drawn = Read();

        var recorded = Open().Read(1, Site);

        Assert.Equal(RosterRows.List(original, 1).Skip(1), RosterRows.List(recorded, 1));
        Assert.Equal(drawn.Summed.Select(patient => patient.Id), recorded.Summed.Select(patient => patient.Id));
        Assert.Equal(11, roster.Slides.Length);
        Assert.Empty(Open().DescribeChanges());
    }

    [Fact]
    public void A_new_approval_of_a_larger_table_keeps_everybodys_fold()
    {
        Add("case01", "glass01", "no");
        Save();
        Assert.NotEqual(RosterRows.List(original, 1), RosterRows.List(Read(), 1).Skip(1));

        roster = RosterWriter.Create([1], [(1, Read())]).WithFoldsOf(roster);

        Assert.Equal(RosterRows.List(original, 1), RosterRows.List(Open().Read(1, Site), 1).Skip(1));
    }

    private void Add(string patient, string slide, string outcome)
    {
        rows.Add($"{patient},{slide},{outcome}");
        WriteBag(slide, TilesOf(slide));
    }

    private void Save() => Write("patients.csv", string.Join('\n', rows.Prepend("id,slide,relapse")));

    private RosterReader Open()
    {
        Save();
        return new RosterReader(roster, Protocol, Site, Map, Folder);
    }
}
