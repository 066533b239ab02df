namespace Lamella.Bench;

internal enum HistoryOutcome
{
    Response,
    Relapse,
    Survival,
}

/// <summary>Who takes part in a study.</summary>
/// <param name="Ages">A range as in <c>--include</c>; null for all ages.</param>
internal readonly record struct HistoryCriteria(bool NeedsConsent, string? Ages)
{
    public const string Consent = "consent=yes";

    public IEnumerable<string> ListOptions()
    {
        if (NeedsConsent)
            yield return Consent;
        if (Ages is not null)
            yield return $"age={Ages}";
    }
}

/// <summary>All that a user has chosen for a study, by options and by edits.</summary>
internal sealed record HistoryChoices(HistoryOutcome Outcome, TreePart Features)
{
    /// <summary>The predictors that a first pilot names, unless it draws others.</summary>
    public const string UsualPredictors = "age size";

    public HistoryCriteria Criteria { get; init; }

    /// <summary>Gets the predictors, with a space between them.</summary>
    public string Predictors { get; init; } = UsualPredictors;

    /// <summary>Gets the positive code of an outcome with two classes.</summary>
    public string Positive { get; init; } = "yes";

    public HistoryEdits Edits { get; init; }

    public bool HasClasses => Outcome != HistoryOutcome.Survival;

    /// <summary>Gets the changes of the table that concern this study. All others are harmless to it.</summary>
    public TableChanges Concerns
    {
        get
        {
            var ofOutcome = Outcome switch
            {
                HistoryOutcome.Response => TableChanges.Response,
                HistoryOutcome.Relapse => TableChanges.Relapse,
                _ => TableChanges.Months,
            };
            var ofPredictors = Predictors.Contains("size") ? TableChanges.Size : TableChanges.None;
            return ofOutcome | ofPredictors | TableChanges.RemovedPatient | TableChanges.AddedPatient;
        }
    }

    public string[] NameOutcome() => Outcome switch
    {
        HistoryOutcome.Response => ["--outcome", "response"],
        HistoryOutcome.Relapse => ["--outcome", "relapse"],
        _ => ["--time", "survival_months", "--event", HistoryPatient.EventColumn],
    };

    /// <summary>Lists the options that state every choice but the edits.</summary>
    public List<string> ListOptions()
    {
        List<string> options = [.. NameOutcome(), "--predictors", .. Predictors.Split(' ')];
        if (HasClasses)
            options.AddRange("--positive", Positive);
        foreach (var criterion in Criteria.ListOptions())
            options.AddRange("--include", criterion);
        return options;
    }
}

/// <summary>All that a study's results may depend on.</summary>
internal sealed record HistoryVersion(HistoryChoices Choices, TableChanges Changes);
