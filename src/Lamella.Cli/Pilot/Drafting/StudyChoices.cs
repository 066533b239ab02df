namespace Lamella.Cli;

/// <summary>The complete request of one run: what the study has stored, with the parts that options and answers have replaced.</summary>
internal sealed record StudyChoices(StudyDraftRequest Request)
{
    /// <summary>Gets the columns among which predictors are guessed; null for all, or if the request names them.</summary>
    public IReadOnlyList<string>? Candidates { get; init; }

    /// <summary>Gets the column that the model is compared with. A first guess of the predictors leaves it out.</summary>
    public string? Rival { get; init; }

    /// <summary>Gets the predictors of their draft; empty before it.</summary>
    public ImmutableArray<string> DraftedPredictors { get; init; } = [];

    /// <summary>Gets the predictors that the study stores.</summary>
    public IReadOnlyList<string> Predictors => Request.Predictors ?? Candidates ?? DraftedPredictors;

    /// <returns>Null if the study has stored none.</returns>
    public static StudyChoices? Of(StudyEntry entry)
    {
        if (entry.Request is not { } stored)
            return null;
        return entry.ArePredictorsGuessed ? new(stored with { Predictors = null }) { Candidates = stored.Predictors } : new(stored);
    }

    public StudyChoices WithFilesOf(StudyDraftRequest other) =>
        this with { Request = Request with { Tables = other.Tables, Bags = other.Bags, Planned = other.Planned, IsPilot = true } };

    public bool IsSameAs(StudyChoices other) =>
        JsonSerializer.Serialize(new { Request, Candidates }) == JsonSerializer.Serialize(new { other.Request, other.Candidates });

    /// <summary>Lists the places in protocol and maps about which these choices say something new, so that no edit counts there.</summary>
    /// <param name="hasResults">Whether the study has had results. Otherwise its edits may be those of a study on other features.</param>
    public List<string> ListReplaced(StudyChoices earlier, bool hasResults)
    {
        var before = earlier.Request;
        var replaced = new List<string>();
        var isSameOutcome = before.Outcome == Request.Outcome && before.Time == Request.Time;
        if (!isSameOutcome)
            replaced.AddRange("title", "question");
        if (!isSameOutcome || !before.Positive.SequenceEqual(Request.Positive) || before.IsOutcomeNumber != Request.IsOutcomeNumber)
            replaced.Add("task");
        if (isSameOutcome && Request.Predictors is { } named && !named.SequenceEqual(earlier.Predictors))
            replaced.Add("inputs.clinical");
        if (before.Encoder != Request.Encoder || (!hasResults && !before.Bags.SequenceEqual(Request.Bags)))
            replaced.Add("declaredContract");

        var criteria = Request.Include.Except(before.Include).Select(criterion => criterion[..Math.Max(0, criterion.LastIndexOf('='))]);
        replaced.AddRange(criteria.Select(column => $"include.{column}"));
        return replaced;
    }
}
