namespace Lamella.Federation.Tests;

/// <summary>One event of each name, with every field set.</summary>
internal static class SampleEvents
{
    public static readonly SiteId North = new("north");
    public static readonly string Blob = new('a', 64);
    public static readonly RunId Run = new(new string('b', 64), "FedAvg", 7);
    private static readonly Head Seen = new(3, new string('c', 64));

    public static IReadOnlyList<LedgerEvent> All { get; } =
    [
        new LedgerOpened("Federation", "ecdsa-p256", "key"),
        new SiteEnrolled(North, "key"),
        new SiteRemoved(North, "left"),
        new StatementRefused(North, "LML8005", "why"),
        new StorageRecovered("LML9001", 1_790_000_000_000),
        new StudyProposed(Blob, "{}", "purpose", ["training-loss"], "Dr A"),
        new StudyCancelled(Blob, "Dr A", "why"),
        new StudyApproved(North, 1, Seen, Blob, "purpose", ["training-loss"], "Dr B", "data steward", 1_790_000_000_000, 5, 10, Blob),
        new DataChecked(North, 1, Seen, Blob, "LML2001", 12),
        new StudyRefused(North, 1, Seen, Blob, "Dr B", "why"),
        new TissueReported(North, 1, Seen, Blob, TissueTurn.Signing),
        new RecipientApproved(North, 1, Seen, Blob, new SiteId("lake"), "Dr B"),
        new ChangeRequested(North, 1, Seen, Blob, "Dr B", "why"),
        new ApprovalRevoked(North, 1, Seen, Blob, "Dr B", "why"),
        new HeadSeen(North, 1, Seen),
        new RunQueued(Run, "Dr A"),
        new RunOpened(Run, Blob, [Blob, Blob]),
        new RunWaiting(Run, "why"),
        new RunContinued(Run),
        new RunEnded(Run, RunStatus.CompletedDegraded, Blob, "why"),
        new RoundOpened(Run, 1, RoundKind.Training, Blob, [Blob], [new SiteHead(North, Seen)]),
        new SitesSelected(Run, 1, [North], [new ExcludedSite(new SiteId("south"), "why")]),
        new ModelPublished(Run, 1, 100),
        new SiteStarted(Run, 1, North),
        new SiteSuspected(North, "why"),
        new SiteReturned(North),
        new UpdateSubmitted(North, 1, Seen, Run, 1, Blob, Blob, 100, 10, 0, 5, 0.25, 0.5, 3, 100),
        new WorkFailed(North, 1, Seen, Run, 1, "LML5001", true),
        new ModelScored(North, 1, Seen, Run, "federated", Blob, 40, "few", [new ScoredMetric("auc", 0.75, 0.5, 0.875)]),
        new TilesReviewed(North, 1, Seen, Run,
            new TileCounts(9, 2, 0.75, [new TileCategory("stroma", 9, 7, 8, 1.5), new TileCategory("other", 5, 0, 6)])
            {
                Needs = [new TissueNeed("stroma", true, 6, 0.9, 0.1, [new(0.1, 0.2), new(0.25, 0.2), new(-0.5, 0)])],
            }),
        new TissueAsked(Run.ProtocolSha256, ["tumour", "stroma"], "a researcher") { Class = "lobular" },
        new UpdateAccepted(Run, 1, North, Blob, 1.5),
        new UpdateRejected(Run, 1, North, Blob, "LML8006", "why"),
        new UpdateLate(Run, 1, North, Blob, LateUse.NextRound, 1.5, "why"),
        new SiteExcluded(Run, 1, North, "why"),
        new RoundClosed(Run, 1, RoundResult.Degraded, [new CountedUpdate(North, 1, Blob, 10, 0.5)]),
        new RoundAggregated(Run, 1, Blob, [Blob], Blob)
        {
            Totals = new MaskedTotals { Loss = 0.5, Dropped = ["grade=4"], IsConverged = true },
        },
        new RoundRecorded(Run, 1),
        new AttemptOpened(Blob, 2, [North], "why"),
        new OwnModelSent(North, 1, Seen, Run, Blob, 200, [new ModelRecipient(North, MaskedFiles.PublicKeyOf(North))]),
        new OwnModelsTested(North, 1, Seen, Run,
            [new RivalFigure("ensemble", new ScoredMetric("auc", 0.75, 0.5, 0.875), new PairedGain(-0.125, 0.25))]),
        new MaskKeyOffered(North, 1, Seen, Blob, 2, MaskedFiles.PublicKeyOf(North)),
        new RunRestarted(Run, 2),
        new QuestionAsked(Blob, "{}", "purpose", "Dr A"),
        new QuestionAnswered(North, 1, Seen, Blob, "Dr B", "why", new QuestionCounts([-2], [30, 12], [[1, 40, 3]], new(Blob, 64, true))),
    ];
}
