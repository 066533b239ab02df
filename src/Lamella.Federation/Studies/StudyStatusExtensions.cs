namespace Lamella.Federation;

internal static class StudyStatusExtensions
{
    /// <summary>Gets whether a study may still train.</summary>
    public static bool IsOpen(this StudyStatus status) => status is StudyStatus.Proposed or StudyStatus.Approved or StudyStatus.Running;
}
