namespace Lamella.Storage;

/// <summary>Where the slides of a cohort that has tested a model lie among all features. New ones may lie there too.</summary>
/// <param name="Model">What identifies the model's weights.</param>
/// <param name="Centre">The mean of the patients' features, as z-scores of the model's study.</param>
/// <param name="Typical">The median of the patients' distances from that centre.</param>
/// <param name="Largest">The largest of them.</param>
internal sealed record TestedSlides(string Model, ImmutableArray<double> Centre, double Typical, double Largest)
{
    public const string FileName = "tested-slides.json";
}
