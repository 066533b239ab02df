namespace Lamella.Evidence;

/// <summary>Describes the status of studies and runs.</summary>
internal static class StatusText
{
    private const string Degraded = "completed-degraded";

    /// <summary>Gets a study's status as text for people.</summary>
    public static string Of(StudyStatus status) =>
        status == StudyStatus.CompletedDegraded ? "completed without some sites" : status.ToString().ToLowerInvariant();

    /// <summary>Gets a run's status as text for people.</summary>
    public static string Of(RunStatus status) =>
        status == RunStatus.CompletedDegraded ? "completed without some sites" : status.ToString().ToLowerInvariant();

    /// <summary>Gets a run's status as written in files.</summary>
    public static string ToCode(RunStatus status) =>
        status == RunStatus.CompletedDegraded ? Degraded : status.ToString().ToLowerInvariant();
}
