namespace Lamella.Site;

/// <summary>Contains what the viewer needs to show a study's cases, or a prediction.</summary>
/// <param name="Study">The study's hash.</param>
/// <param name="Job">The job; its output is the folder in which the viewer keeps everything of these.</param>
internal sealed record ViewerWork(string Study, ViewerJob Job, bool AllowsUnconfinedWork)
{
    /// <summary>Gets the progress of the study's tile review; null if there is none.</summary>
    public TissueTask? Tissue { get; init; }

    /// <summary>Gets the folder of the study's blinded review.</summary>
    public string Review { get; init; } = ReviewIn(Job.Output);

    /// <summary>Gets the names of the lists of patients that the folder may have.</summary>
    public static ImmutableArray<string> Lists { get; } = [SaveLists.Cases, SaveLists.Predictions, ModelJob.Predictions];

    /// <summary>Gets the folder of the blinded review in the viewer's folder of a study.</summary>
    public static string ReviewIn(string folder) => Path.Combine(folder, "review");

    /// <summary>Gets the file of a list for the current patients and models.</summary>
    public string FileOf(string list) => Path.Combine(Job.Output, list.Replace(".", $"-{Job.Edition ?? Job.Session}."));

    /// <summary>Deletes earlier lists, which may name a patient who has withdrawn consent since.</summary>
    public void DeleteOutdatedLists()
    {
        foreach (var file in Lists.SelectMany(list => Directory.GetFiles(Job.Output, list.Replace(".", "-*.")).Except([FileOf(list)])))
            File.Delete(file);
    }
}
