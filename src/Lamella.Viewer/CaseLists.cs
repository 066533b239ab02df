namespace Lamella.Viewer;

/// <summary>
/// Has all patients of a study or a prediction scored once, and keeps the lists in its folder until its patients or models change.
/// </summary>
internal sealed class CaseLists(ViewerWorkers workers)
{
    private const string Remedy = "Run the prediction again in the console.";

    private readonly Preparations<string> lists = new(maxCount: 100);

    /// <summary>Gets the work that ends in the file of the list of cases.</summary>
    public Preparation<string> Prepare(ViewerWork work) => Prepare(work, SaveLists.Cases, new ListCases());

    public async Task<PredictionList> ReadPredictionsAsync(ViewerWork work) => JsonFile.Read<PredictionList>(
        await Prepare(work, SaveLists.Predictions, new ListPredictions()).Work, LocalJson.Options, Remedy)
        ?? throw new LamellaException(ErrorCodes.FileMissing, "The results are missing.", Remedy);

    private Preparation<string> Prepare(ViewerWork work, string name, ViewerQuestion question)
    {
        var file = work.FileOf(name);
        return lists.Get(file, async progress =>
        {
            if (File.Exists(file))
                return file;
            work.DeleteOutdatedLists();
            var list = await workers.AskAsync(work, question, CancellationToken.None, progress);
            DurableFile.Replace(file, stream => JsonSerializer.Serialize(stream, list));
            return file;
        });
    }
}
