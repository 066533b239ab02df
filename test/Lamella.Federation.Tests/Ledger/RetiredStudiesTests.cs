namespace Lamella.Federation.Tests;

/// <summary>Nobody checks the rules of a retired study, so a dishonest coordinator must gain nothing by its entries.</summary>
public sealed class RetiredStudiesTests
{
    private static readonly SiteId[] Sites = [new("alder"), new("birch"), new("cedar")];
    private static readonly SiteId Alder = Sites[0];
    private static readonly string Model = LedgerBuilder.CreateBlobName("model");

    private readonly StudyProtocol current = SampleStudy.Of("study", Sites);
    private readonly LedgerBuilder ledger = new("test", Sites);
    private readonly RunId run;

    /// <summary>Proposes a study without masks, which all sites approve.</summary>
    public RetiredStudiesTests()
    {
        var protocol = current with { SecureAggregation = null };
        var (study, metrics) = (ProtocolEncoding.Hash(protocol), SiteMetrics.AskedBy(current));
        ledger.Append(new StudyProposed(study, ProtocolEncoding.EncodeText(protocol), "research", metrics, "Dr Study"));
        foreach (var site in Sites)
            ledger.AppendStatement(site, (n, seen) => new StudyApproved(site, n, seen, study, "research", metrics, "a", "b", null, 1, 99));
        run = new RunId(study, "fedavg", 1);
        ledger.Append(new RunQueued(run, "Dr Study"));
    }

    [Fact]
    public void No_entry_makes_a_site_work_for_it()
    {
        LedgerEvent[] entries =
        [
            new AttemptOpened(run.ProtocolSha256, 1, [.. Sites], ""), new RunOpened(run, Model, []),
            new RoundOpened(run, 1, RoundKind.Training, Model, [], []), new SitesSelected(run, 1, [.. Sites], []),
            new ModelPublished(run, 1, 100), new RunContinued(run), new RunEnded(run, RunStatus.Completed, Model, ""),
        ];

        foreach (var e in entries)
        {
            ledger.Append(e);

            Assert.Empty(ledger.State.OpenRuns);
            Assert.Empty(SiteRules.GetRoundOrders(ledger.State, Alder, ledger.Time));
            Assert.Empty(SiteRules.GetAttempts(ledger.State, Alder, ledger.Time));
            Assert.Empty(SiteRules.GetScoreOrders(ledger.State, Alder, ledger.Time));
        }

        Assert.Null(LedgerAudit.Run(ledger.Entries).Flaw);
    }

    [Fact]
    public void An_unfinished_run_has_failed_and_says_what_to_do()
    {
        Assert.Equal(StudyStatus.Failed, ledger.State.StatusOf(ledger.State.StudyOf(run)));
        Assert.Contains("Draft the study again", ledger.State.RunOf(run).Reason);
        Assert.Empty(new StudyWaits(ledger.State, ledger.Time).ListAll());
    }

    [Fact]
    public void A_finished_model_cannot_be_exchanged()
    {
        var other = LedgerBuilder.CreateBlobName("other");
        ledger.Append(new RunEnded(run, RunStatus.Completed, Model, ""));

        Assert.ThrowsCode(ErrorCodes.LedgerBroken, () => Apply(new RunEnded(run, RunStatus.Completed, other, "")));
        Assert.ThrowsCode(ErrorCodes.LedgerBroken, () => Apply(new RoundAggregated(run, 1, other, [], null)));
    }

    [Fact]
    public void Its_statements_keep_their_numbers_and_only_a_revocation_is_accepted()
    {
        var head = ledger.State.Head;
        var update = new UpdateSubmitted(Alder, 2, head, run, 1, Model, Model, 100, 10, 0, 1, null, null, 0, 0);
        var revocation = new ApprovalRevoked(Alder, 2, head, run.ProtocolSha256, "a", "enough");

        Assert.ThrowsCode(ErrorCodes.StatementInvalid, () => Apply(update with { Number = 3 }));
        Assert.Equal(RetiredStudies.Refusal, StatementRules.GetRejectionReason(ledger.State, update));
        Assert.Null(StatementRules.GetRejectionReason(ledger.State, revocation));
    }

    [Fact]
    public void A_current_study_beside_it_keeps_its_rules()
    {
        var other = new RunId(ledger.Propose(current, Sites), "fedavg", 1);
        ledger.OpenRun(other);

        Assert.ThrowsCode(ErrorCodes.LedgerBroken, () => Apply(new RunEnded(other, RunStatus.Completed, Model, "")));
    }

    private FederationState Apply(LedgerEvent e) => ledger.State.Apply(e, ledger.Time, ledger.State.Head);
}
