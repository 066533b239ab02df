using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>
/// Runs, lists and deletes predictions. Workers write the results into the viewer's folder of the model's study, and the site learns only
/// counts. Nothing leaves the hospital.
/// </summary>
internal sealed class PredictionJobs(SiteJobs jobs, ExtractionService extractions, SiteFolder folder, SitePolicies policies,
    AdjustmentStore adjustments, ILogger<SiteAdministration> log)
{
    private readonly SavedJobs<SavedPrediction> saved = new(folder.Studies, ".prediction", log);

    /// <summary>Lists the predictions, newest first.</summary>
    public List<SiteJob> List() => [.. saved.List().Select(GetCurrent).OrderByDescending(job => job.Started)];

    /// <summary>Lists the extractions that belong to predictions.</summary>
    public IEnumerable<SavedExtraction> ListExtractions() => saved.List().Where(prediction => prediction.Extraction is not null)
        .Select(prediction => new SavedExtraction(prediction.Job, prediction.Extraction!));

    /// <inheritdoc cref="SiteJobs.Create"/>
    public SiteJob Create(string title, string account) => jobs.Create(title, account);

    /// <summary>Gets the folder with a prediction's model, features and results.</summary>
    public string PlaceOf(string study, string id) => Path.Combine(folder.ViewerOf(study), "predictions", id);

    /// <summary>Saves a prediction, and runs it unless it has ended.</summary>
    /// <exception cref="LamellaException">It is running already, or too many jobs are.</exception>
    public SiteJob Add(SavedPrediction prediction)
    {
        var name = NameOf(prediction);
        return jobs.Add(name, prediction.Job, WorkAsync, job => saved.Save(name, prediction with { Job = job }));

        async Task<(string, object?)> WorkAsync(Action<JobProgress> progress, CancellationToken stop)
        {
            var (slides, counts) = await RunAsync(prediction, progress, stop);
            var outcome = slides + counts.Describe();
            if (counts.Fit is not { } fit)
                return ($"{outcome} {prediction.Viewing.Adjustment?.Describe()}".TrimEnd(), null);

            if (fit.Accepted is { } accepted)
                adjustments.Add(prediction.Study, prediction.Viewing.Study.Model!, accepted);

            // The viewer reads a changed table again, and must not fit another adjustment to it.
            var study = prediction.Viewing.Study with { Trained = null };
            var viewing = prediction.Viewing with { Study = study, FitsAdjustment = false, Adjustment = fit.Accepted };
            prediction = prediction with { Viewing = viewing };
            return ($"{outcome} {fit.Describe()}", null);
        }
    }

    /// <summary>Lists the saved predictions as jobs, and resumes those that were interrupted.</summary>
    public void Resume() => saved.List().FindAll(p => !new PurgeRecords(folder).Contains(p.Study)).ForEach(p => Add(p));

    /// <exception cref="LamellaException">It does not exist.</exception>
    public SavedPrediction Require(string id) => id.All(char.IsAsciiHexDigitLower) && saved.List($"*.{id}") is [var found] ? found
        : throw new LamellaException(ErrorCodes.RequestRefused, $"There is no prediction '{id}'.",
            new NextStep("List the predictions", "site predictions"));

    /// <summary>Stops a prediction, and deletes its features and results.</summary>
    /// <exception cref="LamellaException">It does not exist.</exception>
    public async Task<bool> DeleteAsync(string id)
    {
        var prediction = Require(id);
        await jobs.RemoveAsync(id);
        DurableFile.Delete(PlaceOf(prediction.Study, id));
        saved.Delete(NameOf(prediction));
        return true;
    }

    /// <summary>Stops the predictions with a study's models, before a purge deletes them.</summary>
    public Task StopAsync(string study) => Task.WhenAll(saved.List($"{study}.*").Select(p => jobs.RemoveAsync(p.Job.Id)));

    /// <summary>Gets what the viewer needs to show a prediction.</summary>
    /// <exception cref="LamellaException">It does not exist, or is not done.</exception>
    public ViewerWork GetWork(string id) => Require(id) is { Job.State: SiteJobState.Done } prediction ? GetWork(prediction)
        : throw new LamellaException(ErrorCodes.RequestRefused, "This prediction has no results yet.", "Open it when its job is done.");

    private static string NameOf(SavedPrediction prediction) => $"{prediction.Study}.{prediction.Job.Id}";

    private SiteJob GetCurrent(SavedPrediction prediction) => jobs.Find<object>(NameOf(prediction))?.Job ?? prediction.Job;

    /// <summary>Leaves out all patients who have withdrawn consent. A withdrawal or a changed table outdates the stored lists.</summary>
    private ViewerWork GetWork(SavedPrediction prediction)
    {
        var excluded = new CohortStore(folder).List().SelectMany(cohort => cohort.Exclusions).Select(e => e.Patient).Distinct();
        var map = prediction.Viewing.Map with { Without = [.. excluded] };
        var changed = map.Tables.Sum(table => File.GetLastWriteTimeUtc(table.File).Ticks);
        var job = prediction.Viewing with { Map = map, Edition = $"{prediction.Job.Started.UtcTicks}-{changed}-{map.Without.Length}" };
        return new ViewerWork(prediction.Study, job, policies.AllowsUnconfinedWork());
    }

    /// <returns>What the extraction has said, and the counts of the prediction.</returns>
    private async Task<(string Slides, PredictionCounts Counts)> RunAsync(SavedPrediction prediction, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        try
        {
            var slides = "";
            if (prediction.Extraction is { } extraction)
            {
                jobs.Begin(prediction.Job.Id, "Step 1 of 2: extracting slides");
                slides = await extractions.RunAsync(extraction, progress, skipsTrial: true, cancellation) + " ";
                jobs.Begin(prediction.Job.Id, "Step 2 of 2: predictions and heatmaps");
            }

            return (slides, await PredictAsync(GetWork(prediction), progress, cancellation));
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.ColumnUnknown)
        {
            const string Advice = "Add or rename the column in the table, then run the prediction again";
            throw new LamellaException(fault.Code, fault.Fault,
                new NextStep(Advice, "site predictions", $"FOLDER --repeat {prediction.Job.Id}") { OnPage = Advice + "." });
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.SlideTableInvalid)
        {
            throw new LamellaException(fault.Code, fault.Fault, new NextStep(fault.Remedy)
            {
                OnPage = "Check that the table gives each slide one patient. Start a new prediction, and name the column with the files.",
            });
        }
    }

    private async Task<PredictionCounts> PredictAsync(ViewerWork work, Action<JobProgress> progress, CancellationToken cancellation)
    {
        // The worker writes into a folder of its own, and only plain files reach the viewer.
        var made = Path.Combine(work.Job.Output, "made");
        DurableFile.Delete(made);
        var counts = await extractions.CreateWorkers().AskAsync(work.Job with { Question = new SaveLists(made) },
            PredictionCounts.Answer.Read, progress, cancellation);
        work.DeleteOutdatedLists();
        foreach (var name in ViewerWork.Lists)
        {
            if (new FileInfo(Path.Combine(made, name)) is { Exists: true, LinkTarget: null, Length: > 0 } file)
                file.MoveTo(work.FileOf(name), overwrite: true);
        }

        DurableFile.Delete(made);
        return counts;
    }
}
