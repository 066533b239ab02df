namespace Lamella.Storage;

/// <summary>How far the slides of a cohort that has tested a model were from those of its study. New ones may be as far.</summary>
/// <param name="Model">What identifies the model's weights.</param>
/// <param name="Typical">The median of the patients' distances.</param>
/// <param name="Largest">The largest of them.</param>
internal sealed record TestedSlides(string Model, double Typical, double Largest)
{
    public const string FileName = "tested-slides.json";
}
