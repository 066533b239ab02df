namespace Lamella.Federation;

/// <summary>Checks whether enough sites take part in an attempt, and whether all of them contribute to a round.</summary>
internal static class Quorum
{
    /// <summary>Gets the minimum number of contributing sites of a study.</summary>
    public static int GetRequiredSites(StudyProtocol protocol)
    {
        var all = protocol.MainSites.Length;
        return protocol.Quorum.Sites == 0 ? all : Math.Min(protocol.Quorum.Sites, all);
    }

    /// <summary>Gets which patients or required sites an attempt with these training sites lacks; null if none.</summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static string? GetShortfall(StudyState study, ImmutableArray<SiteId> sites, long time)
    {
        var protocol = study.Protocol;
        var present = sites.Sum(CountApproved);
        var all = protocol.MainSites.Sum(CountApproved);
        if (protocol.Quorum.SampleShare is { } share && present < share * all)
            return $"{present} of {all} training patients, at least {share:P0}";
        var absent = (protocol.Quorum.Required ?? []).Where(s => protocol.MainSites.Contains(s) && !sites.Contains(s)).ToList();
        return absent.Count > 0 ? $"without {string.Join(", ", absent)}, which must take part" : null;

        long CountApproved(SiteId site) => study.ApprovalOf(site, time)?.MostSamples ?? 0;
    }

    /// <summary>Gets what is missing to close a round; null if nothing is.</summary>
    public static string? GetShortfall(StudyState study, RoundState round)
    {
        var masked = round.Accepted.Count();
        var needed = study.ListMasking(round.Kind).Length;
        return masked < needed ? $"{masked} of the {needed} sites whose masks must cancel" : null;
    }

    /// <summary>Gets which approvals are missing to start a run; null if none is.</summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static string? GetApprovalShortfall(FederationState state, StudyState study, long time) =>
        AttemptRules.GetShortfall(study, AttemptRules.GetAbleSites(state, study, time), time);
}
