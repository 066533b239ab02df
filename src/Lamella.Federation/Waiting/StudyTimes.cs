namespace Lamella.Federation;

/// <summary>When a study last passed from hand to hand, in milliseconds since 1970 UTC; 0 for never.</summary>
internal sealed record StudyTimes
{
    public static StudyTimes None { get; } = new();

    /// <summary>Gets when each site last decided, or asked for a change.</summary>
    public ImmutableDictionary<SiteId, long> Decided { get; init; } = [];

    /// <summary>Gets when a run last ended.</summary>
    public long Ended { get; init; }

    public long AskedForTissue { get; init; }

    /// <summary>Gets when each site last reported its tissue review, or sent the counts.</summary>
    public ImmutableDictionary<SiteId, long> Tissue { get; init; } = [];

    /// <summary>Records the time of a valid event in its study.</summary>
    public static FederationState Record(FederationState state, LedgerEvent e, long time)
    {
        var hash = e switch
        {
            StudyApproved x => x.Study,
            StudyRefused x => x.Study,
            ApprovalRevoked x => x.Study,
            ChangeRequested x => x.Study,
            RunEnded x => x.Run.ProtocolSha256,
            TissueAsked x => x.Study,
            TissueReported x => x.Study,
            TilesReviewed x => x.Run.ProtocolSha256,
            _ => null,
        };
        if (hash is null)
            return state;

        var study = state.Studies[hash];
        return state with { Studies = state.Studies.SetItem(hash, study with { Times = study.Times.After(e, time) }) };
    }

    private StudyTimes After(LedgerEvent e, long time) => e switch
    {
        SiteStatement review and (TissueReported or TilesReviewed) => this with { Tissue = Tissue.SetItem(review.Site, time) },
        SiteStatement decision => this with { Decided = Decided.SetItem(decision.Site, time) },
        TissueAsked => this with { AskedForTissue = time },
        _ => this with { Ended = time },
    };
}
