namespace Lamella.Bench;

/// <summary>What an untidy way does to a cohort.</summary>
internal enum WayEffect
{
    /// <summary>It is unambiguous, and loses nothing.</summary>
    Harmless,

    /// <summary>It costs some rows or files.</summary>
    Loss,

    /// <summary>It can be read in two ways, so the command may stop.</summary>
    Ambiguity,

    /// <summary>It would falsify the study, so the command must stop.</summary>
    Danger,

    /// <summary>It changes the meaning, but the data do not show that. Its cohorts are counted apart.</summary>
    Traceless,
}

/// <summary>What the generator and the judge know of an untidy way.</summary>
internal sealed record WayRule(WayEffect Effect = WayEffect.Harmless)
{
    /// <summary>Gets a pattern that a stop matches if it names this way as its cause; null if no stop is expected.</summary>
    public string? Cause { get; init; }

    /// <summary>Gets whether it touches only the outcome, which a prediction does not read.</summary>
    public bool IsAboutOutcome { get; init; }

    /// <summary>Gets whether a cohort can be saved in this way.</summary>
    public Func<CohortKind, bool> Fits { get; init; } = _ => true;
}
