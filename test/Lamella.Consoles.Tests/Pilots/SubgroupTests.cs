namespace Lamella.Consoles.Tests;

/// <summary>A pilot tests its model in the subgroups that a person names.</summary>
[Trait("Tier", "long")]
public sealed class SubgroupTests : ProjectTests
{
    private static readonly List<int> All = [.. Enumerable.Range(0, 120)];

    [Fact]
    public async Task A_later_study_is_no_change_of_the_first()
    {
        WriteStudy(unknown: 0);
        WriteBags("others", All, encoder: 2);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age");
        await RunPilotAsync("others", "--predictors", "histotype");

        await RunPilotAsync("features", "--subgroup", "histotype");

        Assert.Contains("already had 2 results on this outcome. After a result had been seen, the subgroups changed.", ReadReport(Pilot));
    }

    [Fact]
    public async Task Named_subgroups_need_no_training_and_stay_until_they_are_cleared()
    {
        WriteStudy(unknown: 0);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age");

        var output = await RunPilotAsync("features", "--subgroup", "histotype", "age=50,60");
        await RunPilotAsync("features");

        Assert.Contains("nothing is trained again", output);
        Assert.Contains("After a result had been seen, the subgroups changed.", ReadReport(Pilot));
        Assert.Equal(["ductal", "lobular", "mixed", "below 50", "50 to below 60", "60 or more"], ReadLevels().Select(row => row["group"]));
        Assert.Equal<string>(["age"], Lamella.Simulation.ResultsProtocol.Read(Path.Combine(Pilot, "results")).Inputs.Clinical);

        await RunPilotAsync("features", "--subgroup", "none");
        Assert.False(File.Exists(Path.Combine(Pilot, "results", "subgroups.csv")));
    }

    [Theory]
    [InlineData("age=old", "like this: age=50,65")]
    [InlineData("histotype=1", "Write it without values")]
    [InlineData("response", "it is the outcome")]
    public async Task An_unfit_subgroup_is_refused_with_its_cause(string written, string cause)
    {
        WriteStudy(unknown: 0);

        var output = await RunAsync(typed: null, "pilot", PathOf("features"), Table, "--out", Pilot, "--outcome", "response",
            "--subgroup", written);

        Assert.Contains(cause, output);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(6)]
    public async Task A_few_unknown_values_withhold_one_level_with_its_counts(int unknown)
    {
        WriteStudy(unknown);

        await RunPilotAsync("features", "--outcome", "response", "--subgroup", "histotype");

        var withheld = Assert.Single(ReadLevels(), row => row["value"] == "");
        Assert.Equal("", withheld["events"]);
        Assert.Equal(2, ReadLevels().Count(row => row["value"] != "" && row["events"] != ""));
    }

    [Fact]
    public async Task An_unadjusted_ratio_does_not_give_away_those_who_lack_its_code()
    {
        WriteStudy(unknown: 3);

        await RunPilotAsync("features", "--outcome", "response", "--adjust-for", "histotype");

        var ratios = ReadRows(Path.Combine(Pilot, "results", "effects.csv")).FindAll(row => row.ContainsValue("histotype"));
        Assert.Equal(["", ""], ratios.Where(row => row.ContainsValue("alone")).Select(row => row["ratio"]));
        Assert.Equal(2, ratios.Count(row => row.ContainsValue("adjusted") && row["ratio"] != ""));
    }

    private void WriteStudy(int unknown)
    {
        string[] types = ["ductal", "lobular", "mixed"];
        WriteTable(Table, "patient,age,response,histotype", All, i => $"{DescribePatient(i)},{(i < unknown ? "" : types[i / 2 % 3])}");
        WriteBags("features", All);
    }

    private List<Dictionary<string, string>> ReadLevels() => ReadRows(Path.Combine(Pilot, "results", "subgroups.csv"));
}
