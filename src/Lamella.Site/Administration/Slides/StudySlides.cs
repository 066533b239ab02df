namespace Lamella.Site;

/// <summary>Describes how far a hospital has come with the extraction that a question or study sets.</summary>
/// <param name="Extraction">Null if it sets none, or an invalid one.</param>
/// <param name="Bags">The <see cref="DataChoices.Bags"/> that may fit it.</param>
internal sealed record StudySlides(StudyExtraction? Extraction, IReadOnlyList<string> Bags)
{
    /// <summary>Gets a finished store with the contract; null for none.</summary>
    public string? Store { get; init; }

    /// <summary>Gets whether the console can correct that store. It only reads one from elsewhere, such as a pilot's.</summary>
    internal bool CanCorrect => Store is not null && DataFolder.IsExtracted(Store);

    /// <summary>Gets what has arrived since that store was extracted, in an update; otherwise null.</summary>
    public string? Late { get; init; }

    /// <summary>Gets whether slides wait for their extraction, or are being extracted.</summary>
    internal bool IsPending => Late is not null || Job?.State == SiteJobState.Running;

    /// <summary>Gets why each of the hospital's other stores does not fit.</summary>
    public IReadOnlyList<string> Misfits { get; init; } = [];

    /// <summary>Gets whether the hospital lacks the encoder.</summary>
    public bool LacksEncoder { get; init; }

    /// <summary>Gets the files that a data steward has yet to download from the publisher.</summary>
    public IReadOnlyList<WeightsFile> Wanted { get; init; } = [];

    /// <summary>Gets the last estimate or extraction; null for none.</summary>
    public SiteJob? Job { get; init; }

    /// <summary>Gets what that job has found, if it is a finished estimate; otherwise null.</summary>
    public ExtractionTrial? Estimate { get; init; }

    /// <summary>Gets the bags to preselect; null if a person must choose.</summary>
    internal string? Suggested => Extraction is null && Bags is [var only] ? only : Store;
}

/// <summary>Names a question or a study as their routes do.</summary>
/// <param name="Kind"><see cref="Questions"/> or <see cref="Studies"/>.</param>
/// <param name="Name">Its short name, or the first digits of its hash.</param>
internal sealed record SlidesSubject(string Kind, string Name)
{
    public const string Questions = "questions", Studies = "studies";
}

/// <summary>Requests the time of a study's extraction.</summary>
/// <param name="Source">The slides and their table. The study sets store and contract.</param>
/// <param name="AcceptedEncoder">The hash of the encoder whose weights and licence the person accepts; null for none.</param>
internal sealed record EstimateRequest(ExtractionRequest Source, string? AcceptedEncoder);
