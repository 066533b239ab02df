namespace Lamella.Federation;

/// <summary>Checks whether enough sites contribute to a round.</summary>
internal static class Quorum
{
    /// <summary>Gets the minimum number of contributing sites of a study.</summary>
    public static int GetRequiredSites(StudyProtocol protocol)
    {
        var all = protocol.MainSites.Length;
        return protocol.Quorum.Sites == 0 ? all : Math.Min(protocol.Quorum.Sites, all);
    }

    /// <summary>
    /// Gets what is missing to close a round with these sites; null if nothing is. If a round selects only some sites, as many may be
    /// absent as from the whole study. Krum needs 2 f + 3 updates whatever the quorum.
    /// </summary>
    /// <param name="invited">The sites that the strategy selects in this round.</param>
    /// <param name="contributing">Contributing sites and their training patients.</param>
    /// <param name="populationSamples">Training patients at all approved sites that the strategy selects.</param>
    public static string? GetShortfall(StudyProtocol protocol, IReadOnlyCollection<SiteId> invited,
        IReadOnlyDictionary<SiteId, long> contributing, long populationSamples) =>
        GetShortfall(protocol, invited, new RoundTotals([.. contributing.Keys], contributing.Values.Sum()), populationSamples);

    /// <summary>Gets what is missing to close a run's round; null if nothing is.</summary>
    internal static string? GetShortfall(StudyState study, RunState run, RoundState round)
    {
        if (study.Attempt is null)
            return GetShortfall(study.Protocol, [.. round.Sites.Keys], round.GetTotals(), CountInvitedSamples(study, run, round));
        var masked = round.Accepted.Count();
        var needed = study.ListMasking(round.Kind).Length;
        return masked < needed ? $"{masked} of the {needed} sites whose masks must cancel" : null;
    }

    private static string? GetShortfall(StudyProtocol protocol, IReadOnlyCollection<SiteId> invited, RoundTotals totals,
        long populationSamples)
    {
        var needed = Math.Max(0, invited.Count - (protocol.MainSites.Length - GetRequiredSites(protocol)));
        if (protocol.Aggregation is KrumSpec krum)
            needed = Math.Max(needed, (2 * krum.Hostile) + 3);
        if (totals.Sites.Count < needed)
            return $"{totals.Sites.Count} of at least {needed} sites";
        if (protocol.Quorum.SampleShare is { } share && totals.Samples < share * populationSamples)
            return $"{totals.Samples} of {populationSamples} training patients, at least {share:P0}";
        var absent = (protocol.Quorum.Required ?? []).Where(s => invited.Contains(s) && !totals.Sites.Contains(s)).ToList();
        return absent.Count > 0 ? $"without {string.Join(", ", absent)}, which must take part" : null;
    }

    /// <summary>Gets which approvals are missing to start a run; null if none is.</summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static string? GetApprovalShortfall(FederationState state, StudyState study, long time)
    {
        var sites = study.Protocol.MainSites;
        var allowed = sites.Where(s => study.GetBlockingReason(state.Sites.GetValueOrDefault(s), time) is null)
            .ToDictionary(s => s, s => study.ApprovalOf(s, time)!.MostSamples);
        return study.Plan.Sum.IsMasked ? AttemptRules.GetShortfall(study, [.. allowed.Keys], time)
            : GetShortfall(study.Protocol, sites, allowed, allowed.Values.Sum());
    }

    /// <summary>
    /// Gets the training patients of all sites in a round: those of its update, else of its last aggregated one, else the maximum of its
    /// approval.
    /// </summary>
    public static long CountInvitedSamples(StudyState study, RunState run, RoundState round) => round.Sites.Values.Sum(s =>
        s.Stage == SiteStage.Accepted ? s.Update!.Samples
        : run.Samples.TryGetValue(s.Site, out var known) ? known
        : study.Answers.GetValueOrDefault(s.Site) is StudyApproved approval ? approval.MostSamples : 0);
}
