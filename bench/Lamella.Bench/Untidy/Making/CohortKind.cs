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
internal sealed record CohortKind(CohortTask Task, bool HasSlides, bool HasSeveralSlides, int PatientCount);
