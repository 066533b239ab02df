namespace Lamella.Cli;

/// <summary>Compares the request from which a study's files come with that of the present run.</summary>
internal sealed record RequestChange(StudyDraftRequest Before, StudyDraftRequest Now)
{
    /// <summary>Gets the earlier choices on the present files.</summary>
    public StudyDraftRequest Earlier => Before with { Tables = Now.Tables, Bags = Now.Bags, Planned = Now.Planned, IsPilot = true };

    public bool IsNone => JsonSerializer.Serialize(Earlier) == JsonSerializer.Serialize(Now);

    /// <summary>Lists the places in protocol and maps about which the request says something new, so that no edit counts there.</summary>
    /// <param name="hasResults">Whether the study has had results. Otherwise its edits may be those of a study on other features.</param>
    public List<string> ListReplaced(bool hasResults)
    {
        var replaced = new List<string>();
        var isSameOutcome = Before.Outcome == Now.Outcome && Before.Time == Now.Time;
        if (!isSameOutcome)
            replaced.AddRange("title", "question");
        if (!isSameOutcome || !Before.Positive.SequenceEqual(Now.Positive) || Before.IsOutcomeNumber != Now.IsOutcomeNumber)
            replaced.Add("task");
        if (isSameOutcome && Now.Predictors is { } named && !named.SequenceEqual(Before.Predictors ?? []))
            replaced.Add("inputs.clinical");
        if (Now.AdjustFor is { } confounders && !confounders.SequenceEqual(Before.AdjustFor ?? []))
            replaced.Add("analyses.adjustFor");
        if (Now.Subgroups is { } subgroups && (Before.Subgroups is null || !subgroups.SequenceEqual(Before.Subgroups)))
            replaced.Add("analyses.subgroups");
        if (Before.Encoder != Now.Encoder || (!hasResults && !Before.Bags.SequenceEqual(Now.Bags)))
            replaced.Add("declaredContract");

        var criteria = Now.Include.Except(Before.Include).Select(criterion => criterion[..Math.Max(0, criterion.LastIndexOf('='))]);
        replaced.AddRange(criteria.Select(column => $"include.{column}"));
        return replaced;
    }
}
