namespace Lamella.Federation.Tests;

/// <summary>A study that only tests the model that its protocol names.</summary>
public sealed class EvaluationTests
{
    private static readonly SiteId A = new("a"), B = new("b");

    private static readonly string Given = new('1', 64), Another = new('2', 64), Scaling = new('3', 64);

    [Fact]
    public void It_starts_with_all_approvals_and_the_named_model_and_has_no_training_rounds()
    {
        var ledger = new LedgerBuilder("test", A, B);
        var study = ledger.Propose(Evaluation, A);
        var run = new RunId(study, "fedavg", 1);
        ledger.Append(new RunQueued(run, "Dr Study"));
        Refused(ledger, new RunOpened(run, Given, []));
        ledger.AppendStatement(B, (number, seen) => new StudyApproved(B, number, seen, study, "research", [SiteMetrics.TestMetrics],
            "Dr B", "data steward", null, 1, 1));
        ledger.BeginAttempt(study);
        Refused(ledger, new RunOpened(run, Another, []));
        ledger.Append(new RunOpened(run, Given, []));
        Refused(ledger, new RoundOpened(run, 1, RoundKind.Training, Given, [], []));
        ledger.CompleteRest(run);
        Refused(ledger, new RunEnded(run, RunStatus.Completed, Another, ""));
        ledger.Append(new RunEnded(run, RunStatus.Completed, Given, ""));

        var order = Assert.Single(SiteRules.GetScoreOrders(ledger.State, B, ledger.Time));
        Assert.Equal((Given, Scaling), (order.ModelSha256, order.AggregatesSha256));
        Assert.Equal([ArmNames.Federated], order.Arms);
    }

    /// <summary>Otherwise hospitals would read that nothing is trained, and be asked to train.</summary>
    [Fact]
    public void A_protocol_without_rounds_that_could_still_train_is_refused()
    {
        foreach (var wrong in new[]
                 {
                     Evaluation with { Start = null }, Evaluation with { Start = new StartSpec("model.safetensors") },
                     Evaluation with { Sites = [new SiteSpec(A, SiteRole.External), new SiteSpec(B, SiteRole.Train)] },
                     Evaluation with { Strategies = [new FedAvgSpec { Name = "fedavg", Rounds = 5 }] },
                     Evaluation with { Start = new StartSpec(Given), Inputs = new InputSpec { Standardise = Standardisation.Federated } },
                 })
        {
            Assert.ThrowsCode(ErrorCodes.LedgerBroken, () => new LedgerBuilder("test", A, B).Propose(wrong));
        }
    }

    [Fact]
    public void The_runs_that_trained_the_model_are_known_through_all_studies_that_start_from_it()
    {
        var ledger = new LedgerBuilder("test", A, B);
        var trained = new RunId(ledger.Propose(SampleStudy.Of("first", [A, B]), A, B), "fedavg", 1);
        var model = ledger.CompleteRun(trained);
        var again = ledger.Propose(Evaluation with { Start = new StartSpec(model) });
        Assert.Equal([trained], ledger.State.Studies[again].ModelRuns);
        var elsewhere = ledger.Propose(Evaluation);
        Assert.Empty(ledger.State.Studies[elsewhere].ModelRuns);
    }

    private static StudyProtocol Evaluation { get; } = SampleStudy.Of("again", [], rounds: 0) with
    {
        Sites = [new SiteSpec(A, SiteRole.External), new SiteSpec(B, SiteRole.External)],
        Start = new StartSpec(Given, Scaling),
    };

    private static void Refused(LedgerBuilder ledger, LedgerEvent e) =>
        Assert.ThrowsCode(ErrorCodes.LedgerBroken, () => ledger.State.Apply(e, ledger.Time, ledger.State.Head));
}
