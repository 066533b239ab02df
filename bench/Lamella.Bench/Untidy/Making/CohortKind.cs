namespace Lamella.Bench;

/// <summary>What a made-up cohort's table states as the outcome.</summary>
internal enum CohortTask
{
    Binary,

    /// <summary>A time, and a status.</summary>
    SurvivalNumbers,

    /// <summary>The dates of surgery, death and last contact, and a status.</summary>
    SurvivalDates,
}

/// <summary>What a made-up cohort is, however it is saved.</summary>
/// <param name="HasSlides">Whether its files are slides, and not features.</param>
internal sealed record CohortKind(CohortTask Task, bool HasSlides, bool HasSeveralSlides, int PatientCount)
{
    /// <summary>Gets whether it meets a finished model, in a validation and a prediction.</summary>
    public bool IsSecond { get; init; }

    /// <summary>Gets whether survival times are in days, and not in months.</summary>
    public bool HasDays { get; init; }

    /// <summary>Gets whether the sex is 0 or 1, and not a word.</summary>
    public bool HasSexCodes { get; init; }

    /// <summary>Gets the number of tiles in a file of features. With several, a pilot also trains a network.</summary>
    public int TileCount { get; init; } = 1;
}
