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
        Main = Figures.Model ?? Protocol.Strategies[0].Name;
    }

    public ReportModel Model { get; }

    public StudySetting Setting => Model.Setting;

    public ReportBasis Basis { get; }

    public StudyProtocol Protocol => Model.Protocol;

    public ModelFigures Figures => Model.Figures;

    /// <summary>
    /// Gets the strategy that the totals and the answers are about: the first in the protocol. Choosing the best one after seeing the
    /// results would overstate its performance.
    /// </summary>
    public string Main { get; }

    /// <summary>Gets the federated model of that strategy.</summary>
    public ArmId MainArm => ArmId.Federated(Main);

    /// <summary>Gets the key of the primary metric.</summary>
    public string Metric => Figures.Metric;

    /// <summary>Gets the name of the primary metric.</summary>
    public string MetricName => ReportFormat.Metric(Metric);

    /// <summary>Finds a figure of the main strategy's model.</summary>
    public ArmFigure? FindMain(PatientScope scope) => Figures.Find(MainArm, scope);

    /// <summary>Finds the main strategy minus a rival.</summary>
    public ArmDifference? FindDifference(ArmKind rival) =>
        Figures.Differences.FirstOrDefault(difference => difference.Rival.Kind == rival && difference.Strategy == Main);

    /// <summary>Lists the runs of an arm, one for each seed.</summary>
    public IEnumerable<RunResult> ListRuns(ArmId arm) => Model.Results.Runs.Where(run => run.ArmId == arm);

    /// <summary>Lists the federated runs of all strategies.</summary>
    public IEnumerable<RunResult> ListFederatedRuns() => Model.Results.Runs.Where(run => run.ArmId.Kind == ArmKind.Federated);

    /// <summary>Gets whether any round counted an update of a hospital; before the first round, whether it is to train.</summary>
    public bool HasTrained(SiteSpec site)
    {
        if (Model.Participation.All(part => part.Contributed == 0))
            return site.Role == SiteRole.Train;
        return Model.Participation.Any(part => part.Site == site.Id && part.Contributed + part.Late > 0);
    }

    public string SiteName(string site) => siteNames.GetValueOrDefault(site, site);

    public string JoinNames(IEnumerable<SiteId> sites) => string.Join(", ", sites.Select(site => SiteName(site.Value)));

    public string NameWithRole(SiteSpec site)
    {
        var name = SiteName(site.Id.Value);
        return site.Role == SiteRole.External ? name + Setting.ExternalMark : name;
    }
}
