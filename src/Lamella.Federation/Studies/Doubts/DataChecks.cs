namespace Lamella.Federation;

/// <summary>Names the checks of a new study's data, as a map's <c>confirmed</c> and the option <c>--confirm</c> spell them.</summary>
internal static class DataChecks
{
    /// <summary>Is each patient one person?</summary>
    public const string PatientIds = "patient-ids";

    /// <summary>Does leaving out depend on the outcome?</summary>
    public const string Exclusions = "exclusions";

    /// <summary>Are the bags alike?</summary>
    public const string Bags = "bags";

    /// <summary>Are the slides of one specimen, time and stain?</summary>
    public const string SlideKinds = "slide-kinds";

    /// <summary>Are new slides like those of a model's study? Only a prediction asks this, so it is not among the others.</summary>
    public const string UnlikeSlides = "unlike-slides";

    public static ImmutableArray<string> All { get; } = [PatientIds, Exclusions, Bags, SlideKinds];
}
