namespace Lamella.Site;

/// <summary>Decides whether the hospital's policy allows approved work.</summary>
internal interface IWorkPolicy
{
    /// <summary>Gets whether the hospital has purged a study, so that no new work for it may start.</summary>
    bool HasEnded(StudyState study);

    /// <summary>Gets whether training for a run may start now.</summary>
    bool CanTrain(StudyState study, RunId run);

    /// <summary>Gets whether scoring of a run's model may start now.</summary>
    bool CanScore(StudyState study, RunId run);

    /// <summary>Gets a number that changes with each change of the policy.</summary>
    int Version { get; }

    /// <summary>Gets the reason why the policy does not allow a statement to leave; null when it does.</summary>
    string? GetBlockingReason(StudyState study, SiteStatement statement);
}
