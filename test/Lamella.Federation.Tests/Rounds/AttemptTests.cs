namespace Lamella.Federation.Tests;

public sealed class AttemptTests
{
    private const long Deadline = 72 * 3600_000L;

    private static readonly SiteId[] Sites = MaskedFiles.Sites(5);

    private readonly LedgerBuilder ledger = new("test", Sites);
    private readonly RunId run;

    public AttemptTests()
    {
        var protocol = SampleStudy.Of("masked", Sites) with { SecureAggregation = new(), Quorum = new QuorumSpec { Sites = 2 } };
        run = new RunId(ledger.Propose(protocol, Sites[..2]), "fedavg", 1);
        ledger.Append(new RunQueued(run, "Dr Study"));
    }

    private StudyState Study => ledger.State.StudyOf(run);

    [Fact]
    public void The_first_attempt_needs_three_hospitals_and_waits_for_every_answer_until_the_deadline()
    {
        Assert.Null(Next(after: 2 * Deadline));
        Approve(Sites[2..4]);

        Assert.Null(Next());
        Assert.StartsWith("waits for the answer of site-04; starts without it on ", Wait());
        Assert.Equal(Sites[..4], Next(after: Deadline)!.Sites);
        Approve(Sites[4..]);
        Assert.Equal(Sites, Next()!.Sites);
    }

    [Fact]
    public void An_absent_hospital_is_named_with_the_deadline_and_then_left_out()
    {
        Approve(Sites[2..]);
        Begin(Next()!, Sites);
        ledger.Append(new RunOpened(run, MaskedFiles.Context, []));
        OpenRound();
        foreach (var site in Sites[1..])
            Submit(site);
        ledger.Append(new RunWaiting(run, "for a site"));

        Assert.Matches("^attempt 1 waits for site-00; on .* UTC a new attempt begins without site-00$", Wait());
        Assert.Null(Next(after: Deadline / 2));
        Assert.ThrowsCode(ErrorCodes.LedgerBroken, () => ledger.Append(
            new RoundClosed(run, 1, RoundResult.Degraded, new RoundRules().SelectContributions(ledger.State.RunOf(run)))));
        Assert.Equal(Sites[1..], Next(after: Deadline)!.Sites);
    }

    [Theory]
    [InlineData(ErrorCodes.TrainingDiverged, ErrorCodes.TrainingDiverged)]
    [InlineData(ErrorCodes.AttemptEnded, null)]
    public void A_hospital_that_failed_keeps_its_cause_in_the_next_attempt(string code, string? kept)
    {
        Approve(Sites[2..]);
        Begin(Next()!, Sites);
        ledger.Append(new RunOpened(run, MaskedFiles.Context, []));
        OpenRound();
        ledger.AppendStatement(Sites[1], (n, seen) => new WorkFailed(Sites[1], n, seen, run, 1, code, true));

        ledger.Append(Next()!);

        Assert.Equal(kept, Study.Failures.GetValueOrDefault(Sites[1]));
    }

    [Fact]
    public void A_hospital_that_cannot_continue_begins_an_attempt_with_the_same_list_and_new_keys()
    {
        Approve(Sites[2..]);
        Begin(Next()!, Sites);
        ledger.Append(new RunOpened(run, MaskedFiles.Context, []));
        OpenRound();
        var context = ledger.State.RunOf(run).CurrentRound!.Context;
        ledger.AppendStatement(Sites[1], (n, seen) => new WorkFailed(Sites[1], n, seen, run, 1, ErrorCodes.AttemptEnded, true));

        Begin(Next()!, Sites[1..]);
        Assert.Empty(SiteRules.GetRoundOrders(ledger.State, Sites[2], ledger.Time));
        ledger.Append(new RunRestarted(run, 2));
        Assert.ThrowsCode(ErrorCodes.LedgerBroken, OpenRound);
        Offer(Sites[0]);
        OpenRound();

        var order = Assert.Single(SiteRules.GetRoundOrders(ledger.State, Sites[1], ledger.Time));
        Assert.Equal((1, 2, 5), (order.Round, order.Attempt.Number, order.Attempt.Sites));
        Assert.NotEqual(context, order.Attempt.Context);
    }

    [Fact]
    public void One_approval_covers_three_attempts_and_says_so_beforehand()
    {
        Approve(Sites[2..]);
        for (var attempt = 1; attempt <= 3; attempt++)
        {
            Begin(new AttemptOpened(Study.Study, attempt, [.. Sites], ""), Sites);
            Assert.EndsWith(attempt == 3 ? "which needs a new approval"
                : $"covers {3 - attempt} more", AttemptRules.Describe(Study, Sites));
        }

        ledger.Append(new AttemptOpened(Study.Study, 4, [.. Sites], ""));
        Assert.Contains("site-00 (must approve again: its approval covers 3 attempts)", Wait());
        Approve(Sites[..1]);
        Assert.Null(AttemptRules.GetUncoveredReason(Study, Sites[0]));
    }

    [Fact]
    public void One_approval_covers_one_shorter_list_and_no_list_has_fewer_than_three()
    {
        Approve(Sites[2..]);
        Begin(Next()!, Sites);
        Begin(new AttemptOpened(Study.Study, 2, [.. Sites[..4]], ""), Sites[..4]);

        Assert.ThrowsCode(ErrorCodes.LedgerBroken, () => ledger.Append(new AttemptOpened(Study.Study, 3, [.. Sites[..2]], "")));

        // An exchange of hospitals reveals as much as a shorter list.
        ledger.Append(new AttemptOpened(Study.Study, 3, [.. Sites[1..]], ""));
        Assert.Contains("fewer hospitals", AttemptRules.GetUncoveredReason(Study, Sites[1]));
    }

    [Fact]
    public void Hospitals_that_only_test_are_in_the_attempt_but_hide_no_update()
    {
        var protocol = Study.Protocol with
        {
            Study = "external",
            Sites = [.. Sites.Select((site, i) => new SiteSpec(site, i < 3 ? SiteRole.Train : SiteRole.External))],
        };
        var hash = ledger.Propose(protocol, Sites);

        Assert.ThrowsCode(ErrorCodes.LedgerBroken, () => ledger.Append(new AttemptOpened(hash, 1, [.. Sites[1..]], "")));
        ledger.Append(AttemptRules.DecideNext(ledger.State, ledger.State.Studies[hash], ledger.Time)!);

        Assert.Equal(Sites[..3], ledger.State.Studies[hash].ListMasking(RoundKind.Training));
        Assert.Equal(Sites, ledger.State.Studies[hash].ListMasking(RoundKind.Tally));
    }

    [Fact]
    public void A_proposal_that_masks_cannot_carry_is_no_valid_entry() => Assert.ThrowsCode(ErrorCodes.LedgerBroken,
        () => ledger.Propose(Study.Protocol with { Study = "endless", SecureAggregation = new() { Attempts = 0 } }));

    private AttemptOpened? Next(long after = 0) => AttemptRules.DecideNext(ledger.State, Study, ledger.Time + after);

    private string? Wait() => AttemptRules.DescribeWait(ledger.State, ledger.State.RunOf(run), ledger.Time);

    private void Approve(SiteId[] sites) => Array.ForEach(sites, site => ledger.AppendStatement(site, (number, seen) =>
        new StudyApproved(site, number, seen, Study.Study, "research", Study.Proposal.Metrics, "Dr A", "data steward", null, 1, 1000)));

    private void Begin(AttemptOpened attempt, SiteId[] offering)
    {
        ledger.Append(attempt);
        Array.ForEach(offering, Offer);
    }

    private void Offer(SiteId site) => ledger.AppendStatement(site,
        (number, seen) => new MaskKeyOffered(site, number, seen, Study.Study, Study.Attempt!.Number, MaskedFiles.PublicKeyOf(site)));

    private void OpenRound()
    {
        ledger.Append(new RoundOpened(run, 1, RoundKind.Training, MaskedFiles.Context, [], []));
        ledger.Append(new SitesSelected(run, 1, [.. Sites], []));
        ledger.Append(new ModelPublished(run, 1, 100));
    }

    private void Submit(SiteId site)
    {
        var file = LedgerBuilder.CreateBlobName(site.Value);
        ledger.AppendStatement(site,
            (number, seen) => new UpdateSubmitted(site, number, seen, run, 1, MaskedFiles.Context, file, 72, 50, 0, 10, null, null, 0,
                100));
        ledger.Append(new UpdateAccepted(run, 1, site, file, 0));
    }
}
