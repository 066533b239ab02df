namespace Lamella.Viewer;

/// <summary>
/// Has all patients of a study scored once, and keeps the list in the study's folder until its patients or models change.
/// </summary>
internal sealed class CaseLists(ViewerWorkers workers)
{
    private readonly Preparations<string> lists = new(maxCount: 100);

    /// <summary>Gets the work that ends in the list's file.</summary>
    public Preparation<string> Prepare(ViewerWork work) => lists.Get(work.Job.Session, async progress =>
    {
        var file = Path.Combine(work.Job.Output, $"cases-{work.Job.Session}.json");
        if (File.Exists(file))
            return file;

        // An earlier list names a patient who has withdrawn consent since.
        Array.ForEach(Directory.GetFiles(work.Job.Output, "cases-*.json"), File.Delete);
        var list = await workers.AskAsync(work, new ListCases(), CancellationToken.None, progress);
        DurableFile.ReplacePrivate(file, stream => JsonSerializer.Serialize(stream, list));
        return file;
    });
}
