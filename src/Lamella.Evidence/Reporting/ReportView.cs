namespace Lamella.Evidence;

/// <summary>The report's data with the lookups that several sections share.</summary>
internal sealed class ReportView
{
    private readonly Dictionary<string, string> siteNames;

    public ReportView(ReportModel model)
    {
        (Model, Basis) = (model, ReportBasis.Of(model));
        siteNames = model.Protocol.Sites.ToDictionary(s => s.Id.Value, s => s.Name.Length > 0 ? s.Name : s.Id.Value);
        Arms = [.. model.Comparisons.Summaries
            .Where(s => s.Scope == MainScope)
            .OrderBy(s => ArmNames.OrderOf(s.Arm))];
        var ran = Arms.Where(a => a.Arm == ArmNames.Federated).Select(a => a.Strategy).ToHashSet();
        Main = model.Protocol.Strategies.Select(s => s.Name).FirstOrDefault(ran.Contains);
    }

    public ReportModel Model { get; }

    public ReportBasis Basis { get; }

    /// <summary>Gets the scope on which arms are compared: the mean over hospitals, unless only one trains.</summary>
    public string MainScope => Basis.GetMainScope(Protocol);

    public StudyProtocol Protocol => Model.Protocol;

    /// <summary>Gets each arm on the main scope, federated first.</summary>
    public IReadOnlyList<ArmSummary> Arms { get; }

    /// <summary>
    /// Gets the strategy that the summary describes: the first in the protocol, or null if none ran. Choosing the best one after seeing the
    /// results would overstate its performance.
    /// </summary>
    public string? Main { get; }

    /// <summary>Gets whether all seeds gave the same federated model, because neither split nor fit has chance in it.</summary>
    public bool IsOneModel => Protocol.Split is not CrossValidation && Model.Results.Runs
        .Where(r => r.Arm == ArmNames.Federated && r.Strategy == Main)
        .Select(r => r.ModelSha256).ToList() is [{ } first, _, ..] models && models.TrueForAll(m => m == first);

    /// <summary>Gets whether the main strategy's model may tell the outcomes apart no better than chance.</summary>
    public bool IsAtChance => Main is not null && Basis.IsAtChance(this);

    /// <summary>Gets the result over all test patients; null if there is none.</summary>
    public OverallResult? Overall => OverallResult.Of(Protocol, Model.Comparisons);

    /// <summary>Gets the key of the primary metric.</summary>
    public string Metric => Model.Comparisons.Metric;

    /// <summary>Gets the name of the primary metric.</summary>
    public string MetricName => ReportFormat.Metric(Metric);

    /// <summary>Gets the range of the primary metric.</summary>
    public (double Floor, double Ceiling) MetricRange => Metric == MetricNames.R2 ? (-1, 1) : (0, 1);

    public ArmSummary? Summary(string arm, string? strategy, string scope) =>
        Model.Comparisons.Summaries.FirstOrDefault(s => s.Arm == arm && s.Strategy == strategy && s.Scope == scope);

    public ArmComparison? Comparison(string against, string? strategy = null) =>
        Model.Comparisons.Comparisons.FirstOrDefault(c => c.Against == against && c.Strategy == (strategy ?? Main));

    /// <summary>Gets the main strategy minus the hospitals' own models: their mean, then each hospital.</summary>
    public IReadOnlyList<ArmComparison> OwnModels =>
        [.. Model.Comparisons.Comparisons.Where(c => c.Against == StudyComparisons.OwnModel && c.Strategy == Main)];

    /// <summary>Gets the main strategy's first metric on a scope, and its variance over patients; null without an interval.</summary>
    /// <param name="arm">The federated models, or those without the hospital.</param>
    public (double Value, double Variance)? FederatedAt(string scope, string arm)
    {
        var seeds = Model.Results.Runs.Where(r => r.Arm == arm && r.Strategy == Main)
            .Select(r => r.Metrics.FirstOrDefault(m => m.Scope == scope && m.Name == Metric)).ToList();
        return seeds.Count == 0 || seeds.Exists(m => m is not { Value: not null, Low: not null, High: not null }) ? null
            : (seeds.Average(m => m!.Value!.Value), seeds.Average(m => Math.Pow((m!.High!.Value - m.Low!.Value) / (2 * Interval.Z95), 2)));
    }

    /// <summary>
    /// Gets the calibration at each hospital: of the plotted predictions, or as hospitals signed it for the main strategy.
    /// </summary>
    public IReadOnlyList<(string Name, SiteCalibration Calibration)> Calibrations =>
    [
        .. from site in Protocol.Sites.OrderBy(s => s.Id)
           let calibration = Basis.GetCalibration(this, site.Id)
           where calibration is not null
           select (ScopeName(site), calibration),
    ];

    /// <summary>Gets the arms that plots show together: main strategy, ensemble, pooled, own models, if they ran.</summary>
    public IEnumerable<(string Arm, string? Strategy)> MainArms()
    {
        (string Arm, string? Strategy)?[] wanted = [
            Main is null ? null : (ArmNames.Federated, Main), (ArmNames.Ensemble, null),
            (ArmNames.Pooled, null), (ArmNames.OwnModels, null)];
        return wanted.OfType<(string Arm, string? Strategy)>().Where(w => Arms.Any(a => a.Arm == w.Arm && a.Strategy == w.Strategy));
    }

    /// <summary>Gets the predictions that plots of single patients use: those of the first main arm under its first seed.</summary>
    public PredictionTable? MainPredictions() => Tables(MainArms().FirstOrDefault()).FirstOrDefault();

    public IEnumerable<PredictionTable> Tables((string Arm, string? Strategy) arm) =>
        Model.Predictions.Where(p => p.Arm == arm.Arm && p.Strategy == arm.Strategy).OrderBy(p => p.Seed);

    /// <summary>Gets whether any round counted an update of a hospital; before the first round, whether it is to train.</summary>
    public bool HasTrained(SiteSpec site) => Model.Participation.Any(p => p.Contributed > 0)
        ? Model.Participation.Any(p => p.Site == site.Id && p.Contributed + p.Late > 0) : site.Role == SiteRole.Train;

    public string SiteName(string site) => siteNames.GetValueOrDefault(site, site);

    public string ArmName(string arm, string? strategy) => arm switch
    {
        ArmNames.Federated when Protocol.IsEvaluation => "Finished model",
        ArmNames.Federated => Model.Protocol.Strategies.Length > 1 ? $"Federated ({strategy})" : "Federated",
        ArmNames.Ensemble => "Ensemble of local models",
        ArmNames.Pooled => "All data pooled",
        ArmNames.LeftOut => "Federated, tested at a hospital that was left out",
        ArmNames.FineTuned => $"{ArmName(ArmNames.Federated, strategy)}, adapted at each hospital",
        ArmNames.OwnModels => "Each hospital's own model",
        _ => ArmNames.SiteOf(arm) is { } site ? $"{SiteName(site)} alone" : arm,
    };

    /// <summary>Gets the style class of an arm.</summary>
    public static string Kind(string arm) => arm switch
    {
        ArmNames.Federated or ArmNames.Ensemble or ArmNames.Pooled => arm,
        ArmNames.LeftOut or ArmNames.FineTuned => ArmNames.Federated,
        _ => "local",
    };

    /// <summary>Gets the report's scopes with their names: the main scope, then the sites.</summary>
    public IEnumerable<(string Scope, string Name)> Scopes() =>
        [(MainScope, MainScope == ScopeNames.Pooled ? "All test patients" : "Mean of the hospitals"),
            .. Protocol.Sites.OrderBy(s => s.Id).Select(s => (ScopeNames.Site(s.Id), ScopeName(s)))];

    private string ScopeName(SiteSpec site) => SiteName(site.Id.Value)
        + (site.Role == SiteRole.External && !Protocol.IsEvaluation ? " (external)" : "");
}
