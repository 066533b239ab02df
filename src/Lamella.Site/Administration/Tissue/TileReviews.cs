namespace Lamella.Site;

/// <summary>Creates the jobs of a hospital's blinded tile reviews, from the site's own records of a study.</summary>
internal sealed class TileReviews(SiteFolder folder, SiteId site, CohortService cohorts)
{
    private readonly ReleaseRegister releases = new(folder);
    private readonly PageRecords pages = new(folder);

    /// <summary>Creates the job on the study's test patients, without those excluded since, and records its folder for the purge.</summary>
    /// <exception cref="LamellaException">The site has no data of the study, or would refuse to send the review's counts.</exception>
    public TilesJob CreateJob(SiteAgent agent, TileReviewRequest request)
    {
        // A site that has not worked for the study has no secret, and a new one would draw other test patients.
        var study = agent.View.Studies.GetValueOrDefault(request.Study);
        if (study is null || !Directory.Exists(folder.JobsOf(study.Study)) || new PurgeRecords(folder).Contains(study.Study)
            || new StudyCohorts(folder).Find(study.Study) is not { } binding)
        {
            throw new LamellaException(ErrorCodes.FileMissing,
                $"The site in '{folder.FullName}' has no data of study {study?.Protocol.Study ?? Readable.Hash(request.Study)}.",
                "Choose the site's folder with --site-folder. After the study's data were deleted there, no tiles can be drawn.");
        }

        var store = new CohortStore(folder);
        var cohort = store.Require(binding.Cohort);
        var job = new TilesJob
        {
            Study = cohorts.RecordedUseOf(study, site) with { Model = request.Model },
            Map = cohort.ToMap() with { Without = [.. store.ListExcluded()] },
            MapFile = cohort.MapFile,
            Model = request.ModelFile,
            Seed = study.Protocol.Seeds[0],
            Totals = request.Totals,
            NameKey = releases.NameKey,
            Output = request.Output,
            Question = TissueQuestion.Of(study),
        };
        if (!request.IsDrawn && releases.TilesOf(study.Study) is null && !StaysHere(agent, study, request))
        {
            RequireAskedModel(new TileReleases(folder, site).RequireSendable(agent, study), request);
            job = job with { Counted = new ReviewPatients(folder, site).ListCounted(agent.View, study) };
        }

        job.RequireReviewable();
        pages.Add(study.Study, new TissuePage(request.Output, TissuePageKind.TileReview));
        return job;
    }

    /// <summary>Under differential privacy, the counts usually cannot leave. The hospital may still learn which tissue matters.</summary>
    private bool StaysHere(SiteAgent agent, StudyState study, TileReviewRequest request)
    {
        if (!request.MayStay)
            return false;

        try
        {
            new TileReleases(folder, site).RequireSendable(agent, study);
            return false;
        }
        catch (LamellaException)
        {
            return true;
        }
    }

    private static void RequireAskedModel(RunState run, TileReviewRequest request)
    {
        var asked = run.Run.Strategy;
        if (request.Model is not null && request.Model != asked)
            throw new LamellaException(ErrorCodes.RequestRefused, $"The study asks for the tiles of its model '{asked}'.",
                $"Name the folder {StudyFiles.ByModelName}/{asked} inside the results.");
    }
}
