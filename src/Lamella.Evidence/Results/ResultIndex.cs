namespace Lamella.Evidence;

/// <summary>Looks up a model's results by arm, strategy and scope.</summary>
internal class ResultIndex
{
    private readonly Dictionary<string, string> siteNames;

    public ResultIndex(ReportModel model)
    {
        Model = model;
        Basis = model.Basis;
        siteNames = Protocol.Sites.ToDictionary(site => site.Id.Value, site => site.Name.Length > 0 ? site.Name : site.Id.Value);
        MainScope = model.Source switch
        {
            FigureSource.Totals => PatientScope.Overall,
            FigureSource.SignedScores => PatientScope.MeanOfHospitals,
            FigureSource.Predictions => RunScorer.MainScope(Protocol),
            _ => throw new ArgumentOutOfRangeException(nameof(model)),
        };
        Arms = [.. Figures.Arms.Where(figure => figure.Scope == MainScope).OrderBy(figure => figure.Arm.Order)];
        Main = Figures.FindMainStrategy(Protocol, model.Source);
    }

    public ReportModel Model { get; }

    public StudySetting Setting => Model.Setting;

    public ReportBasis Basis { get; }

    public StudyProtocol Protocol => Model.Protocol;

    public ModelFigures Figures => Model.Figures;

    /// <summary>Gets the scope on which arms are compared.</summary>
    public PatientScope MainScope { get; }

    /// <summary>Gets each arm on the main scope, federated first.</summary>
    public IReadOnlyList<ArmFigure> Arms { get; }

    /// <inheritdoc cref="ModelFigures.FindMainStrategy"/>
    public string? Main { get; }

    /// <summary>Gets the federated model of that strategy.</summary>
    public ArmId MainArm => ArmId.Federated(Main);

    /// <summary>Gets the key of the primary metric.</summary>
    public string Metric => Figures.Metric;

    /// <summary>Gets the name of the primary metric.</summary>
    public string MetricName => ReportFormat.Metric(Metric);

    /// <summary>Gets whether all seeds gave the same federated model, because neither split nor fit has chance in it.</summary>
    public bool IsOneModel
    {
        get
        {
            var hashes = ListRuns(MainArm).Select(run => run.ModelSha256).ToList();
            if (Protocol.Split is CrossValidation || hashes.Count < 2)
                return false;
            return hashes.TrueForAll(hash => hash is not null && hash == hashes[0]);
        }
    }

    /// <summary>Gets the main strategy minus the hospitals' own models: their mean, then each hospital.</summary>
    public IReadOnlyList<ArmDifference> OwnModels => [.. Figures.Differences.Where(one => one.IsFromOwnModel && one.Strategy == Main)];

    /// <summary>Gets the calibration at each hospital: of the plotted predictions, or as the hospital signed it.</summary>
    public IReadOnlyList<(string Name, SiteCalibration Calibration)> Calibrations =>
    [
        .. from site in Protocol.Sites.OrderBy(s => s.Id)
           let calibration = Basis.GetCalibration(this, site.Id)
           where calibration is not null
           select (NameWithRole(site), calibration),
    ];

    /// <summary>Finds a figure of the main strategy's model, or of one that derives from it.</summary>
    public ArmFigure? FindMain(PatientScope scope, ArmKind kind = ArmKind.Federated) => Figures.Find(MainArm with { Kind = kind }, scope);

    public ArmDifference? FindDifference(ArmKind rival, string? strategy) =>
        Figures.Differences.FirstOrDefault(difference => difference.Rival.Kind == rival && difference.Strategy == strategy);

    /// <summary>Lists the runs of an arm, one for each seed.</summary>
    public IEnumerable<RunResult> ListRuns(ArmId arm) => Model.Results.Runs.Where(run => run.ArmId == arm);

    /// <summary>Lists the federated runs of all strategies.</summary>
    public IEnumerable<RunResult> ListFederatedRuns() => Model.Results.Runs.Where(run => run.ArmId.Kind == ArmKind.Federated);

    /// <summary>Gets the arms that plots show together: main strategy, ensemble, pooled, own models, if they ran.</summary>
    public IEnumerable<ArmId> MainArms()
    {
        ArmId[] wanted = [MainArm, new(ArmKind.Ensemble), new(ArmKind.Pooled), new(ArmKind.OwnModels)];
        return wanted.Where(arm => Figures.Find(arm, MainScope) is not null);
    }

    /// <summary>Gets the predictions that plots of single patients use: those of the first main arm under its first seed.</summary>
    public PredictionTable? MainPredictions() => MainArms().Take(1).SelectMany(Tables).FirstOrDefault();

    public IEnumerable<PredictionTable> Tables(ArmId arm) =>
        Model.Predictions.Where(table => table.ArmId == arm).OrderBy(table => table.Seed);

    /// <summary>Gets whether any round counted an update of a hospital; before the first round, whether it is to train.</summary>
    public bool HasTrained(SiteSpec site)
    {
        if (Model.Participation.All(part => part.Contributed == 0))
            return site.Role == SiteRole.Train;
        return Model.Participation.Any(part => part.Site == site.Id && part.Contributed + part.Late > 0);
    }

    public string SiteName(string site) => siteNames.GetValueOrDefault(site, site);

    public string JoinNames(IEnumerable<SiteId> sites) => string.Join(", ", sites.Select(site => SiteName(site.Value)));

    protected string NameWithRole(SiteSpec site)
    {
        var name = SiteName(site.Id.Value);
        return site.Role == SiteRole.External ? name + Setting.ExternalMark : name;
    }
}
