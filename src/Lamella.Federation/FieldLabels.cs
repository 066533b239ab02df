namespace Lamella.Federation;

/// <summary>The labels of the consoles' fields that a <see cref="NextStep.OnPage"/> names in place of an option.</summary>
internal static class FieldLabels
{
    public const string PatientColumn = "Column with the patient's id";
    public const string SlideColumn = "Column with the slide's file";
    public const string Resolution = "Micrometres per pixel";
    public const string StoreName = "Name of the result";
    public const string Network = "Network on the slides";
    public const string Masks = "Check the slides";
    public const string UnlikeSlides = "Also predict from slides that are unlike the study's";
    public const string UnlikeSlidesHint = "Only if you know that they are of the study's tissue and stain.";
}
