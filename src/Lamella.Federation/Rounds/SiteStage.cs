namespace Lamella.Federation;

/// <summary>The stage of a site in a round.</summary>
internal enum SiteStage
{
    /// <summary>Invited, and not heard from.</summary>
    Invited,

    /// <summary>Training.</summary>
    Started,

    /// <summary>Its work failed; it may retry.</summary>
    Failed,

    /// <summary>Its update has arrived and is being checked.</summary>
    Submitted,

    /// <summary>Its update will be aggregated when the round closes.</summary>
    Accepted,

    /// <summary>Excluded from the round; see the reason.</summary>
    Excluded,
}

/// <param name="Reason">The reason if it failed or is excluded.</param>
/// <param name="Update">Its update, if it has arrived.</param>
internal sealed record SiteInRound(SiteId Site, SiteStage Stage, string Reason = "", UpdateSubmitted? Update = null)
{
    /// <summary>Gets the result if the round closed now.</summary>
    public Participation ToParticipation() => new(
        Site,
        Stage switch
        {
            SiteStage.Invited => ParticipationKind.Invited,
            SiteStage.Started or SiteStage.Submitted => ParticipationKind.Late,
            SiteStage.Accepted => ParticipationKind.Contributed,
            _ => ParticipationKind.Excluded,
        },
        Stage == SiteStage.Accepted ? Update!.Samples : 0,
        Reason,
        Update?.BytesReceived ?? 0,
        Update?.Bytes ?? 0);
}

/// <summary>The transition table of a site in a round.</summary>
internal static class SiteStages
{
    public static ImmutableArray<(SiteStage From, RunStep Step, SiteStage To)> Rows { get; } =
    [
        (SiteStage.Invited, RunStep.StartSite, SiteStage.Started),
        (SiteStage.Invited, RunStep.SubmitUpdate, SiteStage.Submitted),
        (SiteStage.Invited, RunStep.FailSite, SiteStage.Failed),
        (SiteStage.Invited, RunStep.ExcludeSite, SiteStage.Excluded),
        (SiteStage.Started, RunStep.SubmitUpdate, SiteStage.Submitted),
        (SiteStage.Started, RunStep.FailSite, SiteStage.Failed),
        (SiteStage.Started, RunStep.ExcludeSite, SiteStage.Excluded),
        (SiteStage.Failed, RunStep.StartSite, SiteStage.Started),
        (SiteStage.Failed, RunStep.SubmitUpdate, SiteStage.Submitted),
        (SiteStage.Failed, RunStep.FailSite, SiteStage.Failed),
        (SiteStage.Failed, RunStep.ExcludeSite, SiteStage.Excluded),
        (SiteStage.Submitted, RunStep.AcceptUpdate, SiteStage.Accepted),
        (SiteStage.Submitted, RunStep.RejectUpdate, SiteStage.Excluded),
        (SiteStage.Submitted, RunStep.ExcludeSite, SiteStage.Excluded),
        (SiteStage.Accepted, RunStep.RejectUpdate, SiteStage.Excluded),
        (SiteStage.Accepted, RunStep.ExcludeSite, SiteStage.Excluded),
    ];

    public static bool Allows(SiteStage stage, RunStep step) => Rows.Any(r => r.From == stage && r.Step == step);

    public static SiteStage Next(SiteStage stage, RunStep step)
    {
        foreach (var row in Rows)
        {
            if (row.From == stage && row.Step == step)
                return row.To;
        }

        throw new LamellaException(ErrorCodes.LedgerBroken, $"A site that is {stage} cannot {step}.",
            "Do not use this copy of the ledger. Compare it with another site's: ./lamella ledger verify FILE --against OTHER");
    }
}
