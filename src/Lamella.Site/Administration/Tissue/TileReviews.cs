namespace Lamella.Site;

/// <summary>Creates the jobs of a hospital's blinded tile reviews, from the site's own records of a study.</summary>
internal sealed class TileReviews(SiteFolder folder, SiteId site, CohortService cohorts)
{
    /// <summary>Creates the job on the study's test patients, without those excluded since, and records its folder for the purge.</summary>
    /// <param name="study">The study; null if the site does not know it.</param>
    /// <exception cref="LamellaException">The site has no data of the study, or its tiles cannot be reviewed.</exception>
    public TilesJob CreateJob(StudyState? study, TileReviewRequest request)
    {
        // A site that has not worked for the study has no secret, and a new one would draw other test patients.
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
            NameKey = new ReleaseRegister(folder).NameKey,
            Output = request.Output,
        }.RequireReviewable();
        new PageRecords(folder).Add(study.Study, new TissuePage(request.Output, TissuePageKind.TileReview));
        return job;
    }
}
