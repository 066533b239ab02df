namespace Lamella.Federation;

/// <summary>Validates a study's question about tissue, and the one answer of each site.</summary>
internal static class TileReviewRules
{
    /// <summary>Gets the reason why a study cannot get a question; null if it can.</summary>
    public static string? GetBlockingReason(FederationState state, StudyState study)
    {
        if (!TissueQuestion.ReadsTiles(study.Protocol))
            return "No model of the study reads tiles.";
        if (study.IsRetired)
            return RetiredStudies.Describe(study.Protocol);
        if (study.Cancellation is not null)
            return "The study was cancelled.";
        if (study.AskedTissue is not null || !study.TileReviews.IsEmpty)
            return "The study has already asked which tissue matters, and its kinds of tissue cannot change.";
        var hasNoModel = state.StatusOf(study) == StudyStatus.Failed && TissueQuestion.FindRun(state, study) is null;
        return hasNoModel ? "The study has ended without a model." : null;
    }

    /// <summary>Validates a question: returns the reason to reject it, or null.</summary>
    public static string? GetRejectionReason(FederationState state, StudyState study, TissueAsked e)
    {
        if ((GetBlockingReason(state, study) ?? TissueKinds.FindFault(e.Kinds)) is { } reason)
            return reason;
        if (study.Protocol.Reporting.TileCategories is { } listed && !listed.SequenceEqual(e.Kinds))
            return $"The study's protocol has fixed the kinds of tissue: {string.Join(", ", listed)}.";
        if (study.Protocol.Task is not MulticlassTask task)
            return e.Class is null ? null : "The model has one result, so there is no class to choose.";
        return task.Classes.Contains(e.Class!) ? null : $"The review needs one of the model's classes: {string.Join(", ", task.Classes)}.";
    }

    /// <summary>Adds a valid question to its study.</summary>
    public static StudyState Ask(FederationState state, StudyState study, TissueAsked e)
    {
        var hasResults = study.Runs.Any(run => state.RunOf(run).IsScorable);
        var isPrespecified = study.Protocol.Reporting.TileCategories is not null || !hasResults;
        return study with { AskedTissue = new TissueQuestion(e.Kinds, isPrespecified, e.Class) };
    }

    /// <summary>Validates a site's counts: returns the reason to reject them, or null.</summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static string? GetRejectionReason(FederationState state, SiteState site, TilesReviewed e, long time)
    {
        var study = state.StudyOf(e.Run);
        if (study.GetTileReviewBlockingReason(site, time) is { } reason)
            return reason;
        if (!state.RunOf(e.Run).IsScorable)
            return "the run has not finished";
        if (!IsAsked(state, study, e.Run))
            return "the study asks for the tiles of another run";
        if (study.TileReviews.ContainsKey(e.Site))
            return "the site has already sent them";
        var question = study.AskedTissue ?? TissueQuestion.Of(study.Protocol)!;
        return e.Counts.Fits(question.Kinds, study.Protocol.Reporting.MinimumCell) ? null : "they do not fit the study";
    }

    /// <summary>Gets whether the ledger accepts counts about a run.</summary>
    public static bool IsAsked(FederationState state, StudyState study, RunId run) =>
        study.AskedTissue is null ? TileCounts.IsAsked(study.Protocol, run) : TissueQuestion.FindRun(state, study)?.Run == run;

    /// <summary>Gets whether the ledger would accept a site's counts now.</summary>
    /// <param name="time">Milliseconds since 1970 UTC.</param>
    public static bool IsDue(FederationState state, StudyState study, SiteId site, long time)
    {
        if (TissueQuestion.Of(study) is null || study.TileReviews.ContainsKey(site))
            return false;
        if (study.GetTileReviewBlockingReason(state.Sites.GetValueOrDefault(site), time) is not null)
            return false;
        return TissueQuestion.FindRun(state, study) is { } run && IsAsked(state, study, run.Run);
    }
}
