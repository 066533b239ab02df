using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>A report's answer to whether the slides add to the clinical data.</summary>
/// <param name="IsYes">Whether it says so of the study.</param>
internal sealed record SlideClaim(StudyShape Shape, bool IsYes)
{
    /// <summary>Each way to say that the slides add: for the study, or only for some of its patients.</summary>
    public const string Pattern = "^(Yes: the slide|Among the training patients the slide|The slide score is associated "
        + "|Not confirmed |The slides improve )|there, the slides add|the slides tell more than";

    /// <summary>Gets whether it says so of any patients.</summary>
    public bool IsYesSomewhere { get; init; } = IsYes;

    /// <returns>Null if the study has no such answer.</returns>
    public static SlideClaim? Read(StudyTrail trail)
    {
        if (trail.Shape.Has(Trait.SlidesOnly) || trail.ReadResults()?.Report.FindAnswer("slides add") is not { } answer)
            return null;

        var isYes = answer.StartsWith("Yes", StringComparison.Ordinal);
        return new SlideClaim(trail.Shape, isYes) { IsYesSomewhere = Regex.IsMatch(answer, Pattern) };
    }
}
