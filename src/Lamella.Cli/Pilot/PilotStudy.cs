namespace Lamella.Cli;

/// <summary>A pilot whose models are trained. It creates the jobs that explain them.</summary>
internal sealed class PilotStudy
{
    private readonly string data;
    private readonly Study study;

    /// <param name="data">The folder at which the paths of its maps start.</param>
    public PilotStudy(PilotFolder folder, string data, IReadOnlyList<SiteId> hospitals)
    {
        this.data = data;
        Folder = folder;
        Hospitals = hospitals;
        study = Study.LoadResults(folder.Results, data);
        Store = SlideStoreFolder.FindStoreOf(Path.GetFullPath(study.Sites[hospitals[0]].Map.Bags, data));
        Primary = StudyFiles.ModelOf(folder.Results, Protocol) is { } name ? Protocol.ForModel(name) : Protocol;
    }

    public PilotFolder Folder { get; }

    /// <inheritdoc cref="PilotPatients.Hospitals"/>
    public IReadOnlyList<SiteId> Hospitals { get; }

    /// <summary>Gets the store of its slides; null for the features of another program.</summary>
    public string? Store { get; }

    /// <summary>Gets the job that has filled its store; null if it was given features.</summary>
    public required SlidesJob? Extraction { get; init; }

    public required bool IsUnconfined { get; init; }

    public StudyProtocol Protocol => study.Protocol;

    /// <summary>Gets the protocol of the model that answers the study.</summary>
    public StudyProtocol Primary { get; }

    public ExplainedResults Explained => new(study, Folder.Results);

    public bool HasHeatmaps => (Store is not null || Placement.Read(Folder.FullName) is not null) && TissueQuestion.ReadsTiles(Primary);

    /// <summary>Gets whether tiles can be reviewed, which needs a model with one result.</summary>
    public bool HasReview => HasHeatmaps && Protocol.Task is not MulticlassTask;

    public string ReviewOf(SiteId site) => Hospitals.Count == 1 ? Folder.Tissue : Path.Combine(Folder.Tissue, site.Value);

    public ReportFindings ReadFindings() => ReportFindings.Read(Folder.Results, Protocol);

    /// <summary>Lists the validations of this model on external cohorts.</summary>
    public List<ValidationFolder> ListCohorts()
    {
        var names = CohortPredictions.List(Folder.Results).Select(name => Path.Combine(Folder.Cohorts, name.Value));
        return [.. names.Select(ValidationFolder.Find).OfType<ValidationFolder>()];
    }

    /// <summary>Lists the validations with a table of their own that the report lacks, such as those of a replaced model.</summary>
    public List<ValidationFolder> ListMissingCohorts()
    {
        var folders = Directory.Exists(Folder.Cohorts) ? Directory.GetDirectories(Folder.Cohorts) : [];
        var all = folders.Order(StringComparer.Ordinal).Select(ValidationFolder.Find).OfType<ValidationFolder>();
        var reported = CohortPredictions.List(Folder.Results);
        return [.. all.Where(cohort => cohort.Request.Rows is null && !reported.Contains(cohort.Name))];
    }

    /// <summary>Begins a hospital's tissue review, and creates the job that draws its tiles.</summary>
    public async Task<TilesJob> BeginReviewAsync(SiteId site, CancellationToken cancellation)
    {
        var source = new StudyTiles(Folder.Results, data, site.Value, SiteFolder: null);
        var job = await source.CreateJobAsync(ReviewOf(site), cancellation);
        source.Save(job.Output);
        return job with { Slides = SlideFolders.Find(job), Patients = TilesJob.DefaultPatients, TilesPerPatient = TilesJob.DefaultTiles };
    }

    /// <summary>Counts the tiles of a hospital's review that its furthest reader has yet to name; null before any answer.</summary>
    public int? CountUnnamed(SiteId site) =>
        new TileReviewFolder(ReviewOf(site)).ReadAnswers().Min(own => (int?)(own.Answers.Length - own.Named));

    /// <summary>Puts the answers of the finished reviews into the report.</summary>
    /// <exception cref="LamellaException">The data have changed since the training.</exception>
    public void ReportTissue()
    {
        foreach (var site in Hospitals.Where(site => CountUnnamed(site) == 0))
            SimulatedTissue.AddToReport(ReviewOf(site));
    }
}
