namespace Lamella.Site;

/// <summary>Contains all that resumes a prediction, and shows its results. It has no patient's id.</summary>
/// <param name="Study">The study's hash.</param>
/// <param name="Extraction">The job that extracts its slides; null if there is nothing to extract.</param>
/// <param name="Viewing">The job that answers questions; its output is the folder with everything of the prediction.</param>
internal sealed record SavedPrediction(SiteJob Job, string Study, SlidesJob? Extraction, ViewerJob Viewing);
