namespace Lamella.Evidence.Tests;

public class ChanceCheckTests
{
    /// <summary>Three hospitals with AUC .54 and .10 less at the lower end: worked by hand.</summary>
    public static TheoryData<SplitSpec, bool> Splits() => new()
    {
        // The same patients under each seed: .54 - .10 / sqrt(3) = .48.
        { new ColumnSplit(), true },

        // Two of 100 patients at a time, under five seeds: .54 - .10 * sqrt((.02 + .98 / 5) / 3) = .51.
        { new SeededSplit(0.02), false },
        { new SeededSplit(0.02, Seed: 1), true },

        // One complete cross-validation: .54 - .10 * sqrt(1 / 5 / 3) = .51.
        { new FoldSplit(5), false },
    };

    [Theory]
    [MemberData(nameof(Splits))]
    public void The_interval_of_the_mean_follows_from_those_that_hospitals_sign(SplitSpec split, bool isAtChance)
    {
        var example = ExampleStudies.Protocol(new BinaryTask("y", "yes"));
        var protocol = example with { Split = split, Seeds = [0, 1, 2, 3, 4] };
        var results = new StudyResults("", "", [.. protocol.Seeds.Select(seed => new RunResult
        {
            Arm = ArmNames.Federated,
            Strategy = "fedavg",
            Seed = seed,
            Rounds = 1,
            Seconds = 1,
            Metrics = [.. protocol.MainSites.Select(s => new MetricResult(ScopeNames.Site(s), MetricNames.Auc, 0.54, 0.44, 0.64, 50))],
        })]);
        Assert.Equal(isAtChance,
            ChanceCheck.IsAtChance(protocol, results, new ModelFigures("", "", MetricNames.Auc), "fedavg"));
    }
}
