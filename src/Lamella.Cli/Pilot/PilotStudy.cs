namespace Lamella.Cli;

/// <summary>A study whose models are trained, as its folder has it now. It creates the jobs that explain them.</summary>
internal sealed class PilotStudy
{
    /// <exception cref="LamellaException">Its results are missing or damaged.</exception>
    public PilotStudy(PilotFolder folder)
    {
        Folder = folder;
        Protocol = ResultsProtocol.Read(folder.Results);
        Primary = StudyFiles.ModelOf(folder.Results, Protocol) is { } name ? Protocol.ForModel(name) : Protocol;

        var entry = folder.Read();
        var source = entry.Slides is null ? entry.Features : folder.Store;
        Store = source is not null && SlideStoreFolder.IsStore(source) ? source : null;
    }

    public PilotFolder Folder { get; }

    /// <summary>Gets the hospitals that have patients, the largest first.</summary>
    public IReadOnlyList<SiteId> Hospitals => field ??= ListHospitals();

    /// <summary>Gets the store of its slides; null for the features of another program.</summary>
    public string? Store { get; }

    public StudyProtocol Protocol { get; }

    /// <summary>Gets the protocol of the model that answers the study.</summary>
    public StudyProtocol Primary { get; }

    public ExplainedResults Explained => new(Protocol, Folder.Results, Folder.FindData);

    public bool HasHeatmaps => (Store is not null || Placement.Read(Folder.FullName) is not null) && TissueQuestion.ReadsTiles(Primary);

    /// <summary>Gets whether tiles can be reviewed, which needs a model with one result.</summary>
    public bool HasReview => HasHeatmaps && Protocol.Task is not MulticlassTask;

    /// <summary>Gets the name of the report that has all its figures.</summary>
    public string ReportName => FileAudiences.NameOwnReport(Folder.Results, Protocol);

    public string ReviewOf(SiteId site) => Hospitals.Count == 1 ? Folder.Tissue : Path.Combine(Folder.Tissue, site.Value);

    public ReportFindings ReadFindings() => ReportFindings.ReadOwn(Folder.Results, Protocol);

    /// <summary>Lists the validations that its report has.</summary>
    public List<ValidationFolder> ListCohorts()
    {
        var reported = CohortPredictions.List(Folder.Results);
        return Folder.ListCohorts().FindAll(cohort => reported.Contains(cohort.Name) && cohort.IsFinished);
    }

    /// <returns>Null if its report has no such cohort.</returns>
    public ValidationFolder? FindCohort(string? name) => ListCohorts().Find(cohort => cohort.Name.Value == name);

    /// <summary>Gets whether its table and slides still have what the models were trained on.</summary>
    /// <exception cref="LamellaException">They are missing or invalid.</exception>
    public bool HasItsData() => StudyContent.IsIn(Folder.Results, Study.LoadResults(Folder.Results, Folder.FindData()));

    /// <summary>Begins a hospital's tissue review, and creates the job that draws its tiles.</summary>
    public async Task<TilesJob> BeginReviewAsync(SiteId site, CancellationToken cancellation)
    {
        var source = new StudyTiles(Folder.Results, Folder.FindData(), site.Value, SiteFolder: null);
        var job = await source.CreateJobAsync(ReviewOf(site), cancellation);
        source.Save(job.Output);
        return job with { Slides = SlideFolders.Find(job), Patients = TilesJob.DefaultPatients, TilesPerPatient = TilesJob.DefaultTiles };
    }

    /// <summary>Counts the tiles of a hospital's review that its furthest reader has yet to name; null before any answer.</summary>
    public int? CountUnnamed(SiteId site) =>
        new TileReviewFolder(ReviewOf(site)).ReadAnswers().Min(own => (int?)(own.Answers.Length - own.Named));

    /// <summary>Puts the finished reviews and the tested cohorts into the report. The caller has reserved the project.</summary>
    /// <returns>What the report still lacks, and why; null if nothing.</returns>
    public string? UpdateReport()
    {
        try
        {
            foreach (var site in Hospitals.Where(site => CountUnnamed(site) == 0))
            {
                Folder.FindData();
                SimulatedTissue.AddToReport(ReviewOf(site));
            }

            FinishedSimulation.ReportAdditions(Folder.Results, Folder.FindData);
            return null;
        }
        catch (LamellaException fault)
        {
            var cause = fault.Code == ErrorCodes.OutputNotEmpty ? "Its table or slides are not as they were in its training." : fault.Fault;
            return $"The study's report lacks the newest cohort, rival or tissue review, which is saved. {cause}";
        }
    }

    private List<SiteId> ListHospitals()
    {
        var sizes = SimulatedRosters.ListPatients(Folder.Results).CountBy(patient => patient.Site);
        return [.. sizes.OrderByDescending(size => size.Value).ThenBy(size => size.Key).Select(size => size.Key)];
    }
}
