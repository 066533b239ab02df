namespace Lamella.Cli;

/// <summary>What a pilot remembers, so that the same command asks nothing twice.</summary>
internal sealed record PilotRecord
{
    /// <summary>Gets the options and answers of the last confirmed study; null before the first.</summary>
    public StudyDraftRequest? Answers { get; init; }

    /// <summary>Gets the hash of the event's cells, which these answers were about; null if they name no event.</summary>
    public string? EventsSha256 { get; init; }

    /// <summary>Gets the predictors that were confirmed with them.</summary>
    public ImmutableArray<string> Predictors { get; init; } = [];

    /// <summary>Gets whether a person has named those, where otherwise the draft has guessed them.</summary>
    public bool ArePredictorsChosen { get; init; }

    /// <summary>Gets the patients whom a person has given to files with these answers; null for none.</summary>
    public ImmutableSortedDictionary<string, string>? Owners { get; init; }

    /// <summary>Gets the checks of the data that a person has settled with these answers.</summary>
    public ImmutableArray<string> Confirmed { get; init; } = [];

    /// <summary>Gets the hash of protocol and maps as they were drafted, by which an edit is noticed; null before a draft.</summary>
    public string? DraftSha256 { get; init; }

    /// <summary>Gets the hash of the options with which they were drafted.</summary>
    public string? OptionsSha256 { get; init; }

    /// <summary>Gets whether its drafts have only the used columns and the included patients' codes; false in a pilot of 0.5.0.</summary>
    public bool OmitsUnused { get; init; }

    /// <summary>Gets whether its drafts merge rare codes, and read zeros and gaps with care; false in a pilot of 0.6.0.</summary>
    public bool CleansValues { get; init; }

    /// <summary>Gets how many studies its project had when it was begun.</summary>
    public int Number { get; init; }

    /// <summary>Gets the path from this folder to the store of another study, which it shares; null if it has its own, or none.</summary>
    public string? Store { get; init; }

    /// <summary>Gets whether its study reads only the tiles of a first look.</summary>
    public bool IsFirstLook { get; init; }

    /// <summary>Gets the patients of the table who only test; null for none.</summary>
    public HeldOutRows? HeldOut { get; init; }

    /// <summary>Gets whether a person has pooled the hospitals of the table.</summary>
    public bool IsPooled { get; init; }

    /// <summary>Gets the folder of the slides from which another program has made the features; null if it is unknown.</summary>
    public string? SlidesOfFeatures { get; init; }
}
