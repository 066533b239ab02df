namespace Lamella.Federation;

/// <summary>The state of a study in a federation: the proposal and its sites' answers.</summary>
/// <param name="Study">Hash of the protocol.</param>
internal sealed record StudyState(string Study, StudyProtocol Protocol, StudyProposed Proposal)
{
    /// <summary>Gets the last answer of each site.</summary>
    public ImmutableSortedDictionary<SiteId, SiteStatement> Answers { get; init; } = ImmutableSortedDictionary<SiteId, SiteStatement>.Empty;

    /// <summary>Gets the result of each site's last check on its own data.</summary>
    public ImmutableSortedDictionary<SiteId, DataChecked> Checks { get; init; } = ImmutableSortedDictionary<SiteId, DataChecked>.Empty;

    /// <summary>Gets each site's last request for a change, unless the site has answered since.</summary>
    internal ImmutableDictionary<SiteId, ChangeRequested> ChangeRequests { get; init; } = [];

    /// <summary>
    /// Gets the further hospitals that each training hospital lets test the study's models (<see cref="RecipientRules"/>).
    /// </summary>
    internal ImmutableHashSet<(SiteId Trainer, SiteId Recipient)> Recipients { get; init; } = [];

    /// <summary>Gets the error code of each site whose last work for the study failed.</summary>
    public ImmutableSortedDictionary<SiteId, string> Failures { get; init; } = ImmutableSortedDictionary<SiteId, string>.Empty;

    /// <summary>Gets what tissue each site's pathologists saw in the tiles that decide the model's results.</summary>
    public ImmutableSortedDictionary<SiteId, TilesReviewed> TileReviews { get; init; } =
        ImmutableSortedDictionary<SiteId, TilesReviewed>.Empty;

    /// <summary>Gets the question about tissue that a researcher has added to the study; null for none.</summary>
    internal TissueQuestion? AskedTissue { get; init; }

    /// <summary>Gets what each site last said about its tissue review.</summary>
    internal ImmutableDictionary<SiteId, TissueReported> TissueReports { get; init; } = [];

    internal StudyTimes Times { get; init; } = StudyTimes.None;

    /// <summary>Gets its runs, in the order of their requests.</summary>
    public ImmutableArray<RunId> Runs { get; init; } = [];

    /// <summary>
    /// Gets the runs of this federation that trained the model from which the study starts; empty if it comes from elsewhere.
    /// </summary>
    public ImmutableArray<RunId> ModelRuns { get; init; } = [];

    /// <summary>Gets the study that this one updates; null for none.</summary>
    internal UpdatedStudy? Updated { get; init; }

    public StudyCancelled? Cancellation { get; init; }

    /// <summary>Gets the current attempt; null before the first.</summary>
    public AttemptState? Attempt { get; init; }

    /// <summary>Gets what each site has done in the study.</summary>
    internal ImmutableSortedDictionary<SiteId, AttemptUse> Uses { get; init; } = ImmutableSortedDictionary<SiteId, AttemptUse>.Empty;

    /// <summary>Gets when a site last answered the study, milliseconds since 1970 UTC.</summary>
    internal long AnsweredAt { get; init; }

    /// <summary>Gets when the study was proposed, milliseconds since 1970 UTC.</summary>
    internal long ProposedAt { get; init; }

    /// <summary>Gets the last change of a key among its sites; null for none.</summary>
    internal KeyChange? KeyChange { get; init; }

    /// <summary>Gets the sites whose approval a new key has ended, and whose people have not decided again.</summary>
    internal ImmutableSortedSet<SiteId> Lapsed { get; init; } = [];

    /// <summary>Gets whether the study is only read (<see cref="RetiredStudies"/>). It then has no <see cref="Plan"/>.</summary>
    public bool IsRetired { get; } = Protocol.IsRetired;

    /// <summary>Gets the sites that train, in site-id order.</summary>
    public ImmutableArray<SiteId> TrainingSites { get; } =
        [.. Protocol.Sites.Where(s => s.Role == SiteRole.Train).Select(s => s.Id).Order()];

    /// <summary>Gets the sites that take part in rounds, in site-id order: those that train, and the testers.</summary>
    internal ImmutableArray<SiteId> SummingSites { get; } = [.. Protocol.Sites.Select(s => s.Id).Order()];

    internal TrainingPlan Plan => Protocol.Plan;

    /// <summary>Gets whether no round can open yet, because the masks need an attempt.</summary>
    internal bool AwaitsAttempt => Attempt is null;

    /// <summary>Gets whether a site takes part only in the rounds of the tally.</summary>
    internal bool IsTester(SiteId site) => SummingSites.Contains(site) && !TrainingSites.Contains(site);

    /// <summary>Gets whether a hospital's people have rejected the study, or revoked their approval.</summary>
    internal bool HasDeclined(SiteId site) =>
        Answers.GetValueOrDefault(site) is { } answer and not StudyApproved && !Reapprovals.IsAutomatic(answer);

    /// <summary>Finds who has a site's tissue review; null if the site has not said.</summary>
    internal TissueTurn? FindTissueTurn(SiteId site) => TissueReports.GetValueOrDefault(site)?.Turn;

    /// <summary>Gets the sites that a kind of round asks.</summary>
    internal ImmutableArray<SiteId> ListAsked(RoundKind kind) => kind == RoundKind.Tally ? SummingSites : TrainingSites;

    /// <summary>Gets the sites of the current attempt whose masks cancel in a kind of round.</summary>
    internal ImmutableArray<SiteId> ListMasking(RoundKind kind) => [.. ListAsked(kind).Where(Attempt!.Sites.ContainsKey)];

    /// <summary>Gets the limits of a site's updates. No approval can name 0 training patients, which is what a tester has.</summary>
    internal StudyApproved? LimitsOf(SiteId site, long time)
    {
        var approval = ApprovalOf(site, time);
        return approval is not null && IsTester(site) ? approval with { LeastSamples = 0, MostSamples = 0 } : approval;
    }

    /// <summary>Gets what a site has done in the study.</summary>
    public AttemptUse UseOf(SiteId site) => Uses.GetValueOrDefault(site, AttemptUse.None);

    /// <summary>Gets the reason why a site is excluded from rounds at a time; null if it takes part.</summary>
    internal string? GetExclusionReason(SiteState? site, long time) => GetBlockingReason(site, time)
        ?? (Attempt?.Sites.ContainsKey(site!.Site) is false ? $"is not in attempt {Attempt.Number}" : null);

    /// <summary>Explains that a site has approved, and the masked training goes on without it; null otherwise.</summary>
    internal string? DescribeLeftOut(SiteState? site, long time)
    {
        if (GetBlockingReason(site, time) is not null || !SummingSites.Contains(site!.Site))
            return null;
        if (Attempt is null || Attempt.Sites.ContainsKey(site.Site))
            return null;
        var loss = IsTester(site.Site) ? "is not in the totals" : "does not train";
        return $"has approved, but {loss}, because attempt {Attempt.Number} began without it. To include it, the researcher must "
            + "propose the study again under another name";
    }

    /// <summary>Gets a site's approval that is valid at a time; null if there is none.</summary>
    public StudyApproved? ApprovalOf(SiteId site, long time) =>
        Answers.GetValueOrDefault(site) is StudyApproved approval && (approval.Expires is null || time < approval.Expires)
            ? approval : null;

    /// <summary>
    /// Gets the reason why a site may not work for a study at a time, whether it trains or only tests a finished model; null if it may.
    /// </summary>
    /// <param name="site">Its state in the federation; null if it never joined.</param>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public string? GetBlockingReason(SiteState? site, long time) =>
        GetEndReason() ?? GetApprovalBlockingReason(site, ListNeededMetrics(site), time);

    /// <summary>
    /// Gets the reason why a site may not score models at a time; null if it may. A site that is only used for testing needs no other
    /// approval.
    /// </summary>
    /// <param name="site">Its state in the federation; null if it never joined.</param>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public string? GetScoringBlockingReason(SiteState? site, long time) =>
        GetEndReason() is { } ended ? ended
        : Proposal.Metrics.Contains(SiteMetrics.TestMetrics) ? GetApprovalBlockingReason(site, [SiteMetrics.TestMetrics], time)
        : $"is not asked: the study does not ask for {SiteMetrics.TestMetrics}";

    /// <summary>Gets the reason why a site may not send counts of tiles at a time; null if it may.</summary>
    /// <param name="site">Its state in the federation; null if it never joined.</param>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public string? GetTileReviewBlockingReason(SiteState? site, long time)
    {
        if (GetEndReason() is { } ended)
            return ended;
        if (Proposal.Metrics.Contains(SiteMetrics.TileCounts))
            return GetApprovalBlockingReason(site, [SiteMetrics.TileCounts], time);

        // An approval cannot list what is asked later. The data steward consents by signing the counts themselves.
        return AskedTissue is null ? $"is not asked: the study does not ask for {SiteMetrics.TileCounts}"
            : GetApprovalBlockingReason(site, needed: [], time);
    }

    /// <summary>Gets the reason why a site has no valid approval, whatever the study needs; null if it has one.</summary>
    public string? GetMissingApprovalReason(SiteState? site, long time) => GetApprovalBlockingReason(site, needed: [], time);

    private string? GetEndReason()
    {
        if (Cancellation is not null)
            return "is not asked any more: the study was cancelled";
        return IsRetired ? $"is not asked any more: {RetiredStudies.Refusal}" : null;
    }

    private ImmutableArray<string> ListNeededMetrics(SiteState? site) =>
        site is not null && IsTester(site.Site) ? [SiteMetrics.TestMetrics] : SiteMetrics.NeededBy(Protocol);

    private string Found(SiteId site) => Checks.GetValueOrDefault(site) switch
    {
        null => "",
        { Code: "" } passed =>
            $" (its data pass its check{(passed.TrainingPatients is > 0 and var patients ? $", {patients} training patients" : "")})",
        { Code: var code } => $" (its data do not pass its check: {code})",
    };

    private string? GetApprovalBlockingReason(SiteState? site, ImmutableArray<string> needed, long time) => site switch
    {
        null => "has not joined the federation",
        { IsRemoved: true } => "its identity was revoked",
        _ => Answers.GetValueOrDefault(site.Site) switch
        {
            null or ApprovalRevoked when Lapsed.Contains(site.Site) => $"must approve again, because {KeyChange!.Describe()}"
                + (Checks.GetValueOrDefault(site.Site) is { Code.Length: > 0 } ? Found(site.Site) : ""),
            null => "has not approved the study" + Found(site.Site),
            StudyRefused => "has refused the study",
            ApprovalRevoked => "has revoked its approval",
            StudyApproved { Expires: { } end } when time >= end => "its approval has expired",
            StudyApproved approval =>
                needed.FirstOrDefault(m => !approval.Metrics.Contains(m)) is { } missing ? $"does not allow {missing}" : null,
            _ => throw new InvalidOperationException("Not an answer."),
        },
    };
}
