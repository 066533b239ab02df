namespace Lamella.Coordinator;

/// <summary>Describes a study's question about tissue to the consortium.</summary>
/// <param name="Kinds">The kinds that are asked for; before that, those to offer.</param>
/// <param name="Classes">The classes to choose from, and then the chosen one; empty if the model has one result.</param>
/// <param name="Answered">The hospitals that have sent their counts.</param>
internal sealed record TissueView(bool IsAsked, ImmutableArray<string> Kinds, ImmutableArray<string> Classes,
    ImmutableArray<string> Answered)
{
    /// <returns>Null if the study neither has a question nor can get one.</returns>
    public static TissueView? Of(FederationState state, StudyState study)
    {
        var question = TissueQuestion.Of(study);
        var run = TissueQuestion.FindRun(state, study);
        var isAsked = question is not null && (run is null || TileReviewRules.IsAsked(state, study, run.Run));
        if (!isAsked && TileReviewRules.GetBlockingReason(state, study) is not null)
            return null;
        var classes = (study.Protocol.Task as MulticlassTask)?.Classes ?? [];
        return new TissueView(
            isAsked,
            question?.Kinds ?? TissueKinds.Offer(study.Protocol),
            question?.Class is { } chosen ? [chosen] : classes,
            [.. study.TileReviews.Keys.Select(site => site.Value)]);
    }
}

/// <summary>Asks the hospitals of a study which tissue its model relies on.</summary>
/// <param name="Kinds">The kinds of tissue; null for those of the protocol, or else the ready ones.</param>
/// <param name="Class">The class to set against all others; null unless the model predicts several.</param>
internal sealed record TissueRequest(string By = "", ImmutableArray<string>? Kinds = null, string? Class = null);
