namespace Lamella.Bench;

/// <summary>A report's answer to whether the slides add to the clinical data.</summary>
internal sealed record SlideClaim(StudyShape Shape, bool IsYes)
{
    /// <returns>Null if the study has no such answer.</returns>
    public static SlideClaim? Read(StudyTrail trail)
    {
        if (trail.ReadResults()?.Report.FindAnswer("slides add") is not { } answer)
            return null;
        return new SlideClaim(trail.Shape, answer.StartsWith("Yes", StringComparison.Ordinal));
    }
}
