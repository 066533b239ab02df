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

    /// <summary>Gets the store of its slides; null for the features of another program, which come without pictures.</summary>
    public string? Store { get; }

    /// <summary>Gets the job that has filled its store; null if it was given features.</summary>
    public required SlidesJob? Extraction { get; init; }

    public required bool IsUnconfined { get; init; }

    public StudyProtocol Protocol => study.Protocol;

    /// <summary>Gets the protocol of the model that answers the study.</summary>
    public StudyProtocol Primary { get; }

    public bool HasHeatmaps => Store is not null && TissueQuestion.ReadsTiles(Primary);

    /// <summary>Gets whether tiles can be reviewed, which needs a model with one result.</summary>
    public bool HasReview => HasHeatmaps && Protocol.Task is not MulticlassTask;

    public string ReviewOf(SiteId site) => Hospitals.Count == 1 ? Folder.Tissue : Path.Combine(Folder.Tissue, site.Value);

    /// <summary>Creates the job that writes a page with the heatmaps of all models.</summary>
    public ExplainJob CreateHeatmapsJob(SiteId site)
    {
        var arms = StudyExplainer.CreateJob(study, Folder.Results, site, seed: null, Folder.Heatmaps);
        var choices = new PageChoices { Class = (Protocol.Task as MulticlassTask)?.Classes[^1] };
        var job = ExplainJobBuilder.From(arms).WithPage(PageArguments.UsualCases, regions: null, choices).Build();
        return job with { Siblings = ListSiblings(arms) };
    }

    /// <summary>Creates the job that serves the same.</summary>
    public ViewerJob CreateViewerJob(SiteId site)
    {
        var arms = StudyExplainer.CreateJob(study, Folder.Results, site, seed: null, Path.Combine(Folder.Pages, "studies", site.Value));
        return new ViewerJob
        {
            Study = arms.Study,
            Map = arms.Map,
            MapFile = arms.MapFile,
            Slides = SlideFolders.Find(arms),
            Output = arms.Output,
            Seed = arms.Seed,
            Model = arms.Models[0].File,
            Totals = FindScaling(Folder.Results),
            Results = arms.Results,
            Siblings = ListSiblings(arms),
        };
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

    private static string? FindScaling(string results)
    {
        var file = ResultsModels.ScalingOf(results);
        return File.Exists(file) ? file : null;
    }

    private List<SiblingModel> ListSiblings(ArmsJob main)
    {
        var siblings = new List<SiblingModel>();
        foreach (var name in (Protocol.Models ?? []).Select(model => model.Name))
        {
            var results = Path.Combine(Folder.Results, StudyFiles.ByModelName, name);
            if (name != main.Study.Model && TissueQuestion.ReadsTiles(Protocol.ForModel(name)))
                siblings.Add(new(name, ResultsModels.FileOf(results, ArmNames.Federated, name, main.Seed), FindScaling(results)));
        }

        return siblings;
    }
}
