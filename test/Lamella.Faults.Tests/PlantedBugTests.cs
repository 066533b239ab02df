namespace Lamella.Faults.Tests;

/// <summary>A simulator that finds nothing proves nothing: each of these wrong parts must be found.</summary>
public class PlantedBugTests
{
    private const int Seeds = 400;

    /// <summary>Each bug, with a seed that finds it.</summary>
    private static readonly Dictionary<string, (int Seed, PlantedBug Bug)> Bugs = new()
    {
        ["an append returns before it is durable"] = (2, new() { ForgetsLastAppend = true }),
        ["an update is counted twice after a restart"] = (1, new()
        {
            Do = (jobs, job, plan, run, restarted) =>
                jobs.Execute(job, plan, restarted && job is AggregateRound ? Counting(run, c => c.Add(c[0])) : run)
        }),
        ["every update is found valid"] =
            (34, new() { Do = (jobs, job, plan, run, _) => job is JudgeUpdate ? new UpdateValid() : jobs.Execute(job, plan, run) }),
        ["quorum is read before updates are judged"] = (1, new() { Rules = new WrongRules { ClosesOnSubmitted = true } }),
        ["a short run is called complete"] = (3, new() { Rules = new WrongRules { CallsAllComplete = true } }),
        ["a site that revoked is invited"] = (3, new() { Rules = new WrongRules { InvitesAll = true } }),
        ["a run that waits cannot go on"] = (21, new() { Machine = Without(RunPhase.Waiting, RunStep.Continue) }),
        ["late words are no longer heard"] = (77, new() { Machine = Without(RunPhase.Ended, RunStep.SubmitLate) }),
    };

    public static TheoryData<string> Names => [.. Bugs.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Tier", "long")]
    public void A_planted_bug_is_found(string name)
    {
        var (pinned, bug) = Bugs[name];
        var seed = Enumerable.Range(1, Seeds).Prepend(pinned)
            .FirstOrDefault(seed => FaultRuns.Run(DrawnScenarios.Draw((ulong)seed), bug).Violations.Count > 0);
        Assert.True(seed > 0, $"{Seeds} seeds do not find that {name}.");
        if (seed != pinned)
            TestContext.Current.AddWarning($"Seed {pinned} no longer finds that {name}. Pin seed {seed}, which saves the search.");
    }

    private static RunState Counting(RunState run, Func<ImmutableArray<CountedUpdate>, ImmutableArray<CountedUpdate>> change) =>
        run.CurrentRound!.Contributions.IsEmpty ? run
            : run with { CurrentRound = run.CurrentRound with { Contributions = change(run.CurrentRound.Contributions) } };

    private static RoundStateMachine Without(RunPhase phase, RunStep step) =>
        new(RoundStateMachine.Default.Transitions.RemoveAll(r => r.From == phase && r.Step == step));

    private sealed class WrongRules : IRoundRules
    {
        private readonly RoundRules right = new();

        public bool ClosesOnSubmitted { get; init; }

        public bool CallsAllComplete { get; init; }

        public bool InvitesAll { get; init; }

        public bool CanOpen(FederationState state, RunState run, long time) => right.CanOpen(state, run, time);

        public SitesSelected SelectSites(FederationState state, RunState run, long time)
        {
            var selected = right.SelectSites(state, run, time);
            return InvitesAll ? selected
                with
            { Invited = [.. selected.Invited.Concat(selected.Excluded.Select(x => x.Site)).Order()], Excluded = [] } : selected;
        }

        public string? FaultOf(StudyState study, RoundState round, UpdateSubmitted update, long time) =>
            right.FaultOf(study, round, update, time);

        public RoundDecision DecideRound(FederationState state, RunState run) =>
            ClosesOnSubmitted && run.CurrentRound!.Sites.Values.All(s => s.Stage is SiteStage.Submitted or SiteStage.Accepted
                or SiteStage.Excluded) && run.CurrentRound.Sites.Values.Any(s => s.Stage == SiteStage.Submitted)
                ? new CloseRound(RoundResult.Degraded)
                : right.DecideRound(state, run);

        public ImmutableArray<CountedUpdate> SelectContributions(RunState run) => right.SelectContributions(run);

        public RunEnded? DecideRunEnd(StudyState study, RunState run, int totalRounds) =>
            right.DecideRunEnd(study, run, totalRounds) is { } end && CallsAllComplete && end.Status == RunStatus.CompletedDegraded
                ? end with { Status = RunStatus.Completed } : right.DecideRunEnd(study, run, totalRounds);
    }
}
