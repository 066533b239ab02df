namespace Lamella.Evidence;

/// <summary>Looks up a model's results by arm, strategy and scope.</summary>
internal class ResultIndex
{
    private readonly Dictionary<string, string> siteNames;

    public ResultIndex(ReportModel model)
    {
        Model = model;
        Basis = ReportBasis.Of(model);
        siteNames = Protocol.Sites.ToDictionary(site => site.Id.Value, site => site.Name.Length > 0 ? site.Name : site.Id.Value);
        MainScope = model.Source switch
        {
            FigureSource.Totals => ScopeNames.Pooled,
            FigureSource.SignedScores => ScopeNames.MeanOfSites,
            FigureSource.Predictions => RunScorer.MainScope(Protocol),
            _ => throw new ArgumentOutOfRangeException(nameof(model)),
        };
        Arms = [.. model.Comparisons.Summaries.Where(s => s.Scope == MainScope).OrderBy(s => ArmNames.OrderOf(s.Arm))];
        Main = model.Comparisons.FindMainStrategy(Protocol, model.Source);
    }

    public ReportModel Model { get; }

    public ReportBasis Basis { get; }

    public StudyProtocol Protocol => Model.Protocol;

    /// <summary>Gets the scope on which arms are compared.</summary>
    public string MainScope { get; }

    /// <summary>Gets each arm on the main scope, federated first.</summary>
    public IReadOnlyList<ArmSummary> Arms { get; }

    /// <inheritdoc cref="StudyComparisons.FindMainStrategy"/>
    public string? Main { get; }

    /// <summary>Gets the key of the primary metric.</summary>
    public string Metric => Model.Comparisons.Metric;

    /// <summary>Gets the name of the primary metric.</summary>
    public string MetricName => ReportFormat.Metric(Metric);

    /// <summary>Gets whether all seeds gave the same federated model, because neither split nor fit has chance in it.</summary>
    public bool IsOneModel
    {
        get
        {
            var hashes = ListRuns(ArmNames.Federated, Main).Select(run => run.ModelSha256).ToList();
            if (Protocol.Split is CrossValidation || hashes.Count < 2)
                return false;
            return hashes.TrueForAll(hash => hash is not null && hash == hashes[0]);
        }
    }

    /// <summary>Gets the main strategy minus the hospitals' own models: their mean, then each hospital.</summary>
    public IReadOnlyList<ArmComparison> OwnModels =>
        [.. Model.Comparisons.Comparisons.Where(c => c.Against == StudyComparisons.OwnModel && c.Strategy == Main)];

    /// <summary>Gets the calibration at each hospital: of the plotted predictions, or as the hospital signed it.</summary>
    public IReadOnlyList<(string Name, SiteCalibration Calibration)> Calibrations =>
    [
        .. from site in Protocol.Sites.OrderBy(s => s.Id)
           let calibration = Basis.GetCalibration(this, site.Id)
           where calibration is not null
           select (NameWithRole(site), calibration),
    ];

    public ArmSummary? Summary(string arm, string? strategy, string scope) => Model.Comparisons.FindSummary(arm, strategy, scope);

    public ArmComparison? Comparison(string against, string? strategy = null) =>
        Model.Comparisons.Comparisons.FirstOrDefault(c => c.Against == against && c.Strategy == (strategy ?? Main));

    /// <summary>Lists the runs of an arm, one for each seed.</summary>
    public IEnumerable<RunResult> ListRuns(string arm, string? strategy) =>
        Model.Results.Runs.Where(run => run.Arm == arm && run.Strategy == strategy);

    /// <summary>Gets the arms that plots show together: main strategy, ensemble, pooled, own models, if they ran.</summary>
    public IEnumerable<(string Arm, string? Strategy)> MainArms()
    {
        (string Arm, string? Strategy)[] wanted =
            [(ArmNames.Federated, Main), (ArmNames.Ensemble, null), (ArmNames.Pooled, null), (ArmNames.OwnModels, null)];
        return wanted.Where(arm => Summary(arm.Arm, arm.Strategy, MainScope) is not null);
    }

    /// <summary>Gets the predictions that plots of single patients use: those of the first main arm under its first seed.</summary>
    public PredictionTable? MainPredictions() => Tables(MainArms().FirstOrDefault()).FirstOrDefault();

    public IEnumerable<PredictionTable> Tables((string Arm, string? Strategy) arm) =>
        Model.Predictions.Where(table => table.Arm == arm.Arm && table.Strategy == arm.Strategy).OrderBy(table => table.Seed);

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
        return site.Role == SiteRole.External && !Protocol.IsEvaluation ? $"{name} (external)" : name;
    }
}
