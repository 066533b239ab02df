namespace Lamella.Evidence.Tests;

/// <summary>
/// A deployed study's ledger: three hospitals train, one tests, two strategies under two seeds. The federated model gains .1, .05
/// and -.02 in AUC, and .01 more under the second seed. The totals come from made-up predictions.
/// </summary>
internal sealed class DeployedExample
{
    public static readonly SiteId North = new("north"), Port = new("port"), River = new("river"), Valley = new("valley");

    private static readonly Dictionary<SiteId, (double Own, double Gain, int Patients)> Hospitals = new()
    {
        [North] = (0.70, 0.10, 40),
        [Port] = (0.80, 0.05, 60),
        [River] = (0.86, -0.02, 120),
        [Valley] = (0.77, 0, 50),
    };

    /// <param name="finishes">Whether the runs are completed; otherwise the study is only approved.</param>
    public DeployedExample(int seeds = 2, VerdictSpec? verdict = null, ImmutableArray<string>? tileCategories = null,
        BaselineSpec? baselines = null, bool finishes = true)
    {
        var example = ExampleStudies.Protocol(new BinaryTask("y", "yes"), sites: 4, minimumCell: 5, seeds: seeds);
        Protocol = example with
        {
            Training = example.Training with { Rounds = 6 },
            Caution = "",
            Baselines = baselines ?? example.Baselines,
            Reporting = example.Reporting with { Verdict = verdict, TileCategories = tileCategories },
        };
        Ledger = new LedgerBuilder("Four rivers", Hospitals.Keys.Order());
        Study = Ledger.Propose(Protocol, Hospitals.Keys.Order());
        if (!finishes)
            return;

        var totals = ExampleTallies.Take(Protocol, ExampleStudies.Predictions(Protocol, federatedGain: 1.2)).Totals;
        Ledger.GetCells = (_, tally) => [.. totals.Single(total => total.Name == tally.Name).Cells];
        foreach (var run in Runs)
            Ledger.CompleteRun(run);
    }

    public StudyProtocol Protocol { get; }

    public LedgerBuilder Ledger { get; }

    public string Study { get; }

    public IEnumerable<RunId> Runs => from strategy in Protocol.Strategies
                                      from seed in Protocol.Seeds
                                      select new RunId(Study, strategy.Name, seed);

    /// <summary>What the ledger's sites are asked for by now, answered.</summary>
    /// <param name="sites">Who answers.</param>
    /// <param name="withheld">Who withholds.</param>
    public DeployedExample Score(IEnumerable<SiteId> sites, SiteId? withheld = null)
    {
        foreach (var site in sites)
        {
            while (SiteRules.GetScoreOrders(Ledger.State, site, Ledger.Time) is { IsEmpty: false } orders)
            {
                foreach (var arm in orders[0].Arms)
                    Say(site, orders[0], arm, site == withheld);
            }
        }

        return this;
    }

    private void Say(SiteId site, ScoreOrder order, string arm, bool withheld)
    {
        var (own, gain, patients) = Hospitals[site];
        var bySeed = 0.01 * (order.Run.Seed - Protocol.Seeds[0]);
        var auc = arm == ArmNames.OwnModels ? own : own + gain + bySeed;
        var model = arm == ArmNames.Federated ? order.ModelSha256 : LedgerBuilder.CreateBlobName($"{site} {order.Run.Seed}");
        ImmutableArray<ScoredMetric> metrics = withheld ? [] : [.. MetricSet.For(Protocol.Task).Metrics.Select((m, i) => i == 0
            ? new ScoredMetric(m.Name, auc, auc - 0.07, auc + 0.06)
            : new ScoredMetric(m.Name, 0.5 + (0.02 * i), 0.4, 0.7))];
        Ledger.AppendStatement(site, (number, seen) => new ModelScored(site, number, seen, order.Run, arm, model, withheld ? 0 : patients,
            withheld ? "fewer than 5 patients of a class" : "", metrics));
    }
}
