namespace Lamella.Faults.Tests;

/// <summary>
/// A named scenario: four sites in virtual time, and what the test lets happen to them. The oracle of the seeded runs looks at each.
/// </summary>
internal sealed class Played
{
    private readonly Lazy<SimulatedFederation> undisturbed;

    /// <summary>Plays a scenario to its end.</summary>
    /// <param name="scenario">The federation and what is planned.</param>
    /// <param name="script">What else happens, told of every new entry.</param>
    public Played(FaultScenario scenario, Func<SimulatedFederation, Action<LedgerEvent>>? script = null)
    {
        undisturbed = new Lazy<SimulatedFederation>(() => FaultRuns.Undisturbed(scenario));
        Federation = new SimulatedFederation(scenario);
        Federation.Happened = script?.Invoke(Federation);
        Federation.Run();
        Assert.Empty(new FaultOracle(Federation, undisturbed).Check());
    }

    public SimulatedFederation Federation { get; }

    public RunState Run => RunOf(Federation);

    /// <summary>The ledger, oldest first.</summary>
    public IReadOnlyList<LedgerEvent> Events => [.. Federation.Coordinator.Disk.Entries.Select(e => EventEncoding.Decode(e.Body.AsSpan()))];

    /// <summary>The model of the same federation to which nothing happens.</summary>
    public string UndisturbedModel => RunOf(undisturbed.Value).Model;

    /// <summary>Rounds before the tally in which a site's update counts.</summary>
    public IReadOnlyList<int> RoundsOf(SiteId site) =>
        [.. Events.OfType<RoundClosed>().SelectMany(c => c.Contributions)
            .Where(c => c.Site == site && c.Round <= Federation.PlanOf(Run.Run).TotalRounds).Select(c => c.Round)];

    public static SiteId Site(char letter) => new($"site-{letter}");

    public static FaultScenario Of(int rounds, int quorum, params PlannedFault[] faults) => Of([Study("study", rounds, quorum)], faults);

    public static FaultScenario Of(ImmutableArray<StudyProtocol> studies, params PlannedFault[] faults) => new()
    {
        Seed = 7,
        Studies = studies,
        Sites = "abcd".ToImmutableSortedDictionary(Site, letter => 20L + letter),
        Faults = [.. faults],
    };

    public static StudyProtocol Study(string name, int rounds, int quorum) => SampleStudy.Of(name, "abcd".Select(Site), rounds) with
    {
        Seeds = [7],
        Strategies = [new FedAvgSpec { Name = "fed" }],
        Quorum = new QuorumSpec { Sites = quorum },
        SecureAggregation = new SecureAggregationSpec { DeadlineHours = DrawnScenarios.Deadline.TotalHours, Attempts = 1 },
    };

    private static RunState RunOf(SimulatedFederation federation) => federation.Coordinator.State!.RunOf(federation.Runs.Single());
}
