namespace Lamella.Site;

/// <summary>Lets a data steward read a study's roster. Its rows go from a worker to a file or to the viewer, never to the site.</summary>
internal sealed class RosterService(SiteHost host, SiteIdentity identity, SiteFolder folder, CohortService cohorts, SitePolicies policies,
    IExecutor executor)
{
    /// <summary>Creates the job that lists a roster.</summary>
    /// <exception cref="LamellaException">The study or its cohort does not exist, or its data were deleted.</exception>
    public async Task<ViewerErrand<RosterJob>> CreateAsync(RosterRequest request)
    {
        var study = await host.RunAsync(agent => SiteStudy.Find(agent.View, identity.Site, request.Study));
        var name = study.Protocol.Study;
        RetiredStudies.Refuse(study.Protocol);
        if (new PurgeRecords(folder).Contains(study.Study))
            throw new LamellaException(ErrorCodes.RequestRefused, $"The data of study {name} were deleted here.", "Choose another study.");
        var store = new CohortStore(folder);
        var cohort = request.Cohort ?? new StudyCohorts(folder).Find(study.Study)?.Cohort ?? throw new LamellaException(
            ErrorCodes.UsageWrong, $"Study {name} is not approved here, so it has no cohort yet.",
            $"Choose one with --cohort: {string.Join(", ", store.List().Select(known => known.Name))}");
        var map = store.Require(cohort).ToMap() with { Without = [.. store.ListExcluded()] };
        var use = request.Cohort is null ? cohorts.RecordedUseOf(study, identity.Site) : cohorts.UseOf(study, identity.Site);
        var place = new StudyRosters(folder).ListFolderOf(study.Study);
        DurableFile.CreateFolder(folder.ViewerOf(study.Study));
        DurableFile.CreateFolder(place);
        return new ViewerErrand<RosterJob>(new RosterJob(use, map), place, policies.AllowsUnconfinedWork());
    }

    /// <summary>Has a roster written as a table.</summary>
    /// <exception cref="LamellaException">As for <see cref="CreateAsync"/>, or the data do not fit the study.</exception>
    public async Task<WrittenRoster> WriteAsync(RosterRequest request, CancellationToken cancellation)
    {
        var work = await CreateAsync(request);
        var output = Path.GetFullPath(work.Folder);
        var list = await new WorkerQuestions(executor, folder.RequirePrivateJobs())
            .AskAsync(work.Job with { Output = output }, RosterJob.Answer.Read, progress: null, cancellation);
        return new WrittenRoster(Path.Combine(output, RosterJob.FileName), list.Summary);
    }
}

/// <param name="Study">The study's hash, or its first digits.</param>
/// <param name="Cohort">The cohort with which the study would be approved now; null for the roster that the study has.</param>
internal sealed record RosterRequest(string Study, string? Cohort);

internal sealed record WrittenRoster(string File, ImmutableArray<string> Summary);
