using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;

namespace Lamella.Cli;

/// <summary>Connects the viewer's pages with a pilot's studies. Their "study" names <see cref="ViewedPatients"/>.</summary>
internal sealed class PilotViewerSource(ServedProject served) : IViewerSource
{
    /// <summary>What has been shown, by a name that changes with the results.</summary>
    private readonly ConcurrentDictionary<string, Viewed> viewed = new();

    public string HomeName => "Pilot";

    public string AfterReview => "The pilot's first page says whether they give a result.";

    public Task<ViewerWork> FindStudyAsync(HttpContext call, string study)
    {
        var patients = ViewedPatients.Parse(study) ?? throw Problems.CreateNotFound();
        var folder = served.FindFolder(call);
        var cohort = patients.Cohort is null ? null : folder.ListCohorts().Find(known => known.Name == patients.Cohort);
        var edition = JsonSerializer.SerializeToUtf8Bytes(OutputFolder.ReadIdentity(cohort?.Results ?? folder.Results));
        var name = $"{folder.Number}-{Readable.Hash(Convert.ToHexStringLower(SHA256.HashData(edition)))}-{patients}";
        return Task.FromResult(viewed.GetOrAdd(name, _ => View(name, served.FindStudy(call), patients)).Work);
    }

    public Task<ViewerWork> FindPredictionAsync(HttpContext call, string id) =>
        Task.FromResult(new ViewerWork(id, PilotPrediction.Find(served.FindFolder(call), id).Job, served.IsUnconfined));

    public Task<TilesJob> CreateTilesJobAsync(string study)
    {
        // Nobody should spend time on a model that the next run replaces.
        var (pilot, site, _) = viewed[study];
        if (!pilot.HasItsData())
        {
            throw new LamellaException(ErrorCodes.CohortChanged, "Slides or the table were corrected after the training.",
                $"Undo that, or first train again: {pilot.Folder.Command}");
        }

        return pilot.BeginReviewAsync(site, served.Stop);
    }

    /// <summary>If the report cannot take the answers now, the first page says so, and tries again.</summary>
    public void OnReviewed(string study)
    {
        using var reservation = served.Project.TryReserve();
        if (reservation is not null)
            viewed[study].Study.UpdateReport();
    }

    public Task<MasksWork> FindMasksAsync(HttpContext call, string store)
    {
        var study = served.FindStudy(call);
        var job = new MasksJob(study.Store ?? throw Problems.CreateNotFound());
        var obstacle = FindObstacle(study.Folder) is { } fault ? LocalFault.Of(fault) : null;
        return Task.FromResult(new MasksWork(new(job, served.Project.Pages, served.IsUnconfined), obstacle, Extraction: null));
    }

    /// <summary>A correction is about a slide, so it goes into each store of the project that has that slide.</summary>
    public async Task<bool> CorrectAsync(HttpContext call, string store, SlideCorrection correction)
    {
        using var reservation = await served.ReserveAsync();
        var folder = served.FindFolder(call);
        if (FindObstacle(folder) is { } obstacle)
            throw obstacle;

        var workers = ConfinedWorker.CreateJobs(served.IsUnconfined);
        var slides = folder.Read().Slides!.Folder!;
        Task<SavedCorrection> SaveAsync(string place) =>
            workers.AskAsync(new CorrectionJob(place, correction, [slides], Without: []), CorrectionJob.Answer.Read, _ => { }, served.Stop);

        var saved = await SaveAsync(folder.Store);
        var others = served.Project.List().Select(study => study.Store).Except([folder.Store]);
        foreach (var other in others.Where(other => SlideStore.ReadRows(other).Any(row => row.Slide == correction.Slide)))
            await SaveAsync(other);
        if (saved.NeedsExtraction)
            await workers.AskAsync(await PlanExtractionAsync(folder, correction.Slide), JobAnswers.Extraction.Read, _ => { }, served.Stop);
        return false;
    }

    /// <summary>Says why a study's slides cannot be corrected; null if they can.</summary>
    private static LamellaException? FindObstacle(PilotFolder study) => study.Read().Slides switch
    {
        null => new(ErrorCodes.RequestRefused, "This pilot only reads the store that it was given.",
            "To correct masks, start a pilot from the folder of slides."),
        { Folder: null } => new(ErrorCodes.RequestRefused, "This study does not know where its slides are.", $"Run once: {study.Command}"),
        _ => null,
    };

    private async Task<SlidesJob> PlanExtractionAsync(PilotFolder study, string slide)
    {
        var entry = study.Read();
        var request = entry.Request!;
        var job = entry.Slides!.Complete(new SlidesJob
        {
            Slides = entry.Slides.Folder!,
            Store = study.Store,
            Encoders = served.Request.Slides.Encoders,
            SlideColumn = request.SlideColumn,
            Owners = request.Owners,
        });
        var workers = ConfinedWorker.CreateJobs(served.IsUnconfined);
        var linked = await new PatientSheets(request).LinkSlidesAsync(job, request.Patients[0], workers, served.Stop);
        return served.Request.AddDevice(linked.Job with { OnlySlide = slide });
    }

    private Viewed View(string name, PilotStudy study, ViewedPatients patients)
    {
        var cohort = patients.Cohort is { } own ? study.FindCohort(own.Value) ?? throw Problems.CreateNotFound() : null;
        var results = cohort?.Explained ?? study.Explained;
        if (!(cohort?.Hospitals ?? study.Hospitals).Contains(patients.Site) || patients.Class >= results.Classes.Length)
            throw Problems.CreateNotFound();

        var output = Path.Combine(served.Project.Pages, "studies", name);
        var job = results.CreateViewerJob(patients.Site, output, patients.Class is { } place ? results.Classes[place] : null);
        DurableFile.CreateFolder(job.Output);
        return new Viewed(study, patients.Site, new ViewerWork(name, job, served.IsUnconfined) { Review = study.ReviewOf(patients.Site) });
    }

    private sealed record Viewed(PilotStudy Study, SiteId Site, ViewerWork Work);
}
