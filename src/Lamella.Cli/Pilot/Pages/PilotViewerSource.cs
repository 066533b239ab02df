using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;

namespace Lamella.Cli;

/// <summary>Connects the viewer's pages with a pilot. Their "study" names <see cref="ViewedPatients"/>.</summary>
internal sealed class PilotViewerSource(PilotStudy pilot, PilotPredictions predictions, CancellationToken stop) : IViewerSource
{
    private const string TrainAgain = "To train again, stop the pilot with Ctrl-C, and repeat its command.";

    private readonly ConcurrentDictionary<ViewedPatients, ViewerWork> viewed = new();
    private readonly Lock reporting = new();

    public string HomeName => "Pilot";

    public string AfterReview => "The answer is on the pilot's first page, and in its report.";

    /// <summary>Gets why the report is not up to date; null if it is.</summary>
    public string? Notice { get; private set; }

    public Task<ViewerWork> FindStudyAsync(HttpContext call, string study) =>
        Task.FromResult(viewed.GetOrAdd(ViewedPatients.Parse(study) ?? throw Problems.CreateNotFound(), CreateWork));

    public Task<ViewerWork> FindPredictionAsync(HttpContext call, string id) => Task.FromResult(predictions.Find(id));

    public Task<TilesJob> CreateTilesJobAsync(string study)
    {
        // Training again sets a review aside, so nobody should spend time on one now.
        if (Notice is not null)
            throw new LamellaException(ErrorCodes.CohortChanged, "Slides were corrected after the training.", TrainAgain);
        return pilot.BeginReviewAsync(Find(study), stop);
    }

    public void OnReviewed(string study)
    {
        try
        {
            lock (reporting)
                pilot.ReportTissue();
        }
        catch (LamellaException fault)
        {
            Notice = $"Your tissue review is saved, but it is not in the report. {fault.Fault} {fault.Remedy}";
        }
    }

    public Task<MasksWork> FindMasksAsync(HttpContext call, string store)
    {
        var job = new MasksJob(pilot.Store ?? throw Problems.CreateNotFound());
        var obstacle = pilot.Extraction is null ? LocalFault.Of(CreateReadOnly()) : null;
        return Task.FromResult(new MasksWork(new(job, pilot.Folder.Pages, pilot.IsUnconfined), obstacle, Extraction: null));
    }

    public async Task<bool> CorrectAsync(HttpContext call, string store, SlideCorrection correction)
    {
        var extraction = pilot.Extraction ?? throw CreateReadOnly();
        var workers = ConfinedWorker.CreateJobs(pilot.IsUnconfined);
        var job = new CorrectionJob(pilot.Folder.Store, correction, [extraction.Slides], Without: []);
        var saved = await workers.AskAsync(job, CorrectionJob.Answer.Read, _ => { }, stop);
        Notice = $"These results are from before your corrections of slides. {TrainAgain}";
        if (saved.NeedsExtraction)
            await workers.AskAsync(extraction with { OnlySlide = correction.Slide }, JobAnswers.Extraction.Read, _ => { }, stop);
        return false;
    }

    private static LamellaException CreateReadOnly() => new(ErrorCodes.RequestRefused,
        "This pilot only reads the store that it was given.", "To correct masks, start a pilot from the folder of slides.");

    private SiteId Find(string name) =>
        pilot.Hospitals.Any(site => site.Value == name) ? new SiteId(name) : throw Problems.CreateNotFound();

    private ViewerWork CreateWork(ViewedPatients patients)
    {
        var cohort = patients.IsCohort ? pilot.ListCohorts().Find(known => known.Hospitals.Contains(patients.Site)) : null;
        if (patients.IsCohort && cohort is null)
            throw Problems.CreateNotFound();

        var site = cohort is null ? Find(patients.Site.Value) : patients.Site;
        var results = cohort?.Explained ?? pilot.Explained;
        if (patients.Class >= results.Classes.Length)
            throw Problems.CreateNotFound();

        var output = Path.Combine(pilot.Folder.Pages, "studies", $"{patients}");
        var job = results.CreateViewerJob(site, output, patients.Class is { } place ? results.Classes[place] : null);
        DurableFile.CreateFolder(job.Output);
        return new ViewerWork($"{patients}", job, pilot.IsUnconfined) { Review = pilot.ReviewOf(site) };
    }
}
