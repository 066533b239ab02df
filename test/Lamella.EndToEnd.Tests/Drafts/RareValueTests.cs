namespace Lamella.EndToEnd.Tests;

/// <summary>Drafts in which a code, a class or censoring is rare.</summary>
public sealed class RareValueTests : TableDraftTests
{
    [Fact]
    public async Task Rare_stages_at_both_ends_get_the_risks_of_their_neighbours()
    {
        DraftStages();

        var outcome = await SimulateAsync(Drafted);

        var file = Directory.GetFiles(Path.Combine(outcome.Folder, "predictions"), "federated*").Single();
        var lines = File.ReadLines(file).Select(line => line.Split(',').ToList()).ToList();
        var id = lines[0].IndexOf("id");
        var score = lines[0].IndexOf("score");
        var risks = lines.Skip(1).GroupBy(cells => StageOf(int.Parse(cells[id][1..])), cells => double.Parse(cells[score]))
            .ToDictionary(stage => stage.Key, stage => stage.Average());
        Assert.True(risks["T3"] - risks["T1"] > 0.4);
        Assert.Equal(risks["T1"], risks["Tis"], 0.05);
        Assert.Equal(risks["T3"], risks["T4"], 0.05);
        Assert.Contains("extent=Tis was merged with extent=T1", File.ReadAllText(outcome.ReportFile));
        Assert.Contains("extent=Tis was merged", File.ReadAllText(Path.Combine(outcome.Folder, "passport", "card.html")));
    }

    [Fact]
    public async Task The_table_of_ratios_keeps_a_stage_whose_rare_codes_join_their_neighbours()
    {
        var chances = Draw(chance => chance);
        DraftFrom(Write(("stage", StageOf), ("outcome", i => chances[i] < 0.2 + (0.6 * i / Rows) ? "yes" : "no")));

        var outcome = await SimulateAsync(Drafted);

        var ratios = File.ReadAllText(Path.Combine(outcome.Folder, "effects.csv"));
        Assert.Equal([2, 2], Protocol.Analyses!.MergeCodes!.Value.Select(merger => merger.Codes.Length));
        Assert.Matches("adjusted,stage,T3/T4 against (Tis/T1|T1/Tis),240,", ratios);
        Assert.Contains("stage,T3/T4,80,", File.ReadAllText(Path.Combine(outcome.Folder, "subgroups.csv")));
    }

    [Fact]
    public void A_protocol_that_does_not_merge_gets_a_warning()
    {
        DraftStages();

        Assert.Contains("scores a rare code of extent like", Drafted.Check("--set", "secureAggregation.mergeRareCodes=false").Output);
    }

    [Theory]
    [InlineData(236, "age side")]
    [InlineData(8, "")]
    public void A_survival_study_is_adjusted_as_far_as_its_deaths_allow(int deaths, string terms)
    {
        var months = Draw(chance => Math.Round(1 + (50 * chance), 1));
        var table = Write(("side", i => i % 2 == 0 ? "left" : "right"), ("months", i => months[i]), ("death", i => i < deaths ? 1 : 0));

        DraftFrom(table, "--time months --event death");

        Assert.Equal(terms, string.Join(' ', Protocol.Analyses!.AdjustFor ?? []));
    }

    [Fact]
    public void Several_negative_codes_are_no_events()
    {
        string[] negatives = ["stable", "progressive"];
        DraftFrom(Write(("response", i => i < 8 ? "complete" : negatives[i % 2])), "--outcome response --positive complete");
        Assert.Null(Protocol.Analyses!.AdjustFor);
    }

    private static string StageOf(int row) => row switch { < 6 => "Tis", < 80 => "T1", < 160 => "T2", < 234 => "T3", _ => "T4" };

    private void DraftStages()
    {
        var chances = Draw(chance => chance);
        DraftFrom(Write(("extent", StageOf), ("outcome", i => chances[i] < (double)i / Rows ? "yes" : "no")));
    }
}
