using Lamella.Simulation;

namespace Lamella.Consoles.Tests;

/// <summary>A pilot uses the columns that a person has chosen, and the patients of each hospital.</summary>
[Trait("Tier", "long")]
public sealed class ChosenPredictorTests : ProjectTests
{
    private static readonly List<int> All = [.. Enumerable.Range(0, 60)];

    [Fact]
    public async Task A_script_reads_only_the_slides_until_it_pastes_a_candidate()
    {
        WriteStudy();

        var unchosen = await RunPilotAsync("features", "--outcome", "response");
        var report = ReadReport(Pilot);
        var chosen = await RunPilotAsync("features", PastedDraft.ReadOption(unchosen));

        Assert.Contains("\n  --predictors age 'N\u00e4he Rand'\n", unchosen);
        Assert.All([unchosen, report], text => Assert.Matches(@"gain\s+is\s+not\s+tested", text));
        Assert.Equal<string>(["age", "N\u00e4he Rand"], ReadPredictors());
        Assert.Matches(@"beyond\s+the\s+clinical\s+data\s+\(age\s+and\s+N", chosen);
        Assert.DoesNotContain("--predictors", chosen);
    }

    [Fact]
    public async Task A_terminal_asks_and_a_column_that_gives_the_outcome_away_needs_a_yes()
    {
        WriteStudy();

        var output = await RunAsync("7\nresidual\n\n2 age\n", "pilot", PathOf("features"), Table, "--out", Pilot, "--outcome", "response");

        Assert.Matches(@"1  \[ \] age +number +0 % missing +\d\d, .*\n +2  \[ \] N.he Rand +code +10 % missing", output);
        Assert.Matches("(?s)'7' is not in the list.*Was 'residual' known before the outcome.*For new patients", output);
        Assert.Equal<string>(["age", "N\u00e4he Rand"], ReadPredictors());
    }

    [Fact]
    public async Task A_script_stops_for_such_a_column_and_both_of_its_answers_work()
    {
        WriteStudy();
        string[] options = ["--outcome", "response", "--predictors", "age", "residual"];

        var refusal = await RunAsync(typed: null, ["pilot", PathOf("features"), Table, "--out", Pilot, .. options]);

        Assert.Matches("(?s)LML2008 The predictor 'residual'.*by: --predictors age\n.*add: --confirm residual", refusal);
        Assert.Contains("may be far too good", await RunPilotAsync("features", [.. options, "--confirm", "residual"]));
        Assert.DoesNotContain("may be far too good", await RunPilotAsync("features", "--predictors", "age"));
    }

    [Fact]
    public async Task A_confounder_is_named_in_the_answer_and_predicts_nothing()
    {
        WriteStudy();

        var output = await RunPilotAsync("features", "--outcome", "response", "--predictors", "none", "--adjust-for", "age");

        Assert.Empty(ReadPredictors());
        Assert.Matches(@"outcome\s+beyond\s+age\.", output);
        Assert.Contains("a gain in prediction is not tested", ReadReport(Pilot));
    }

    private ImmutableArray<string> ReadPredictors() => ResultsProtocol.Read(Path.Combine(Pilot, "results")).Inputs.Clinical;

    private void WriteStudy()
    {
        static string Margin(int i) => i % 10 == 3 ? "" : Answer(i % 7 < 3);
        WriteTable(Table, "patient,age,response,N\u00e4he Rand,residual", All,
            i => $"{DescribePatient(i)},{Margin(i)},{Answer(i % 2 == 1)}");
        WriteBags("features", All);
    }
}
