namespace Lamella.Protocols;

/// <summary>What the author says; what is left out is guessed and marked for checking.</summary>
internal sealed record DraftOptions
{
    /// <summary>Short name of the study.</summary>
    public string Study { get; init; } = "my-study";

    /// <summary>
    /// Columns with the patient's id: one for all tables, or one for each in their order; empty: the one that is named like an id.
    /// </summary>
    public IReadOnlyList<string> Patients { get; init; } = [];

    /// <summary>Outcome column; empty: guessed.</summary>
    public string Outcome { get; init; } = "";

    /// <summary>Time column of a survival study; empty: guessed, or none.</summary>
    public string Time { get; init; } = "";

    /// <summary>Gets the columns that give the time where <see cref="Time"/> is missing, such as the last contact.</summary>
    public IReadOnlyList<string> FurtherTimes { get; init; } = [];

    /// <summary>Gets the column with the date from which a time that is a date counts; empty: guessed.</summary>
    public string Start { get; init; } = "";

    /// <summary>Event column of a survival study; empty: guessed, or none.</summary>
    public string Event { get; init; } = "";

    /// <summary>Gets the values of <see cref="Event"/> that mean an event; empty: guessed.</summary>
    public IReadOnlyList<string> EventValues { get; init; } = [];

    /// <summary>Gets whether <see cref="Event"/> has 1 for a censored patient, and 0 for an event.</summary>
    public bool IsEventCensoring { get; init; }

    /// <summary>Gets the codes of the outcome that are the positive class; empty: guessed.</summary>
    public IReadOnlyList<string> Positive { get; init; } = [];

    /// <summary>Gets whether the ordered codes of <see cref="Outcome"/> are predicted as a number.</summary>
    public bool IsOutcomeNumber { get; init; }

    /// <summary>Column that names the hospital, for a table of several; empty: one site.</summary>
    public string Site { get; init; } = "";

    /// <summary>Gets the hospitals that are held out for external validation, by name or id.</summary>
    public IReadOnlyList<string> External { get; init; } = [];

    /// <summary>Gets the inclusion criteria: <c>grade=2,3</c>, <c>age=18..</c> or <c>age=18..65</c>.</summary>
    public IReadOnlyList<string> Include { get; init; } = [];

    /// <summary>Features per tile of the bags; 0: a study without slides.</summary>
    public int BagDimension { get; init; }

    /// <summary>Gets whether bags have several tiles; one embedding a slide leaves a network nothing to weigh.</summary>
    public bool HasTiles { get; init; } = true;

    /// <summary>Gets the head of the network, or a linear one for the regression alone; empty: an attention network.</summary>
    public string Head { get; init; } = "";

    /// <summary>Gets the hash of the bags' feature contract; null if they do not state one.</summary>
    public string? BagContract { get; init; }

    /// <summary>Gets the epsilon of a guarantee, which allows one model only; null for masked sums with all models.</summary>
    internal double? Epsilon { get; init; }

    /// <summary>
    /// Gets the epsilon of the hospitals that only test, in a study without <see cref="Epsilon"/>; null for exact totals.
    /// </summary>
    internal double? ExternalEpsilon { get; init; }

    /// <summary>Gets how bags with that contract are extracted; null if it is unknown.</summary>
    internal StudyExtraction? Extraction { get; init; }

    /// <summary>Gets how another program makes bags with that contract; null if it is unknown.</summary>
    internal DeclaredFeatures? DeclaredContract { get; init; }

    /// <summary>Gets the columns that predict. Null while nobody has chosen: none does then, and the draft lists the candidates.</summary>
    internal IReadOnlyList<string>? Predictors { get; init; }

    /// <summary>Gets the columns for which the ratio of the slides is adjusted, whether or not they predict.</summary>
    internal IReadOnlyList<string> AdjustFor { get; init; } = [];

    /// <summary>Gets the columns that divide the patients into subgroups; null: the draft takes some that it adjusts for.</summary>
    internal IReadOnlyList<string>? Subgroups { get; init; }

    /// <summary>Gets the <see cref="DataChecks"/> and the columns that a person has found right, although they are doubted.</summary>
    internal IReadOnlyList<string> Confirmed { get; init; } = [];

    /// <summary>Gets whether the draft must run unedited. It then has a title, and excludes the patients without a slide.</summary>
    internal bool IsPilot { get; init; }
}
