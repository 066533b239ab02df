namespace Lamella.Evidence;

/// <summary>What the sections of a report read: the findings, the single results behind them, and the names of arms and scopes.</summary>
internal sealed class ReportView(ReportModel model) : ResultIndex(model)
{
    public ReportFindings Findings { get; } = FindingsReader.Read(model);

    public ReportLayout Layout => ReportLayout.Of(Findings.Source);

    /// <summary>Gets what stands in place of a ratio that the report does not have.</summary>
    public string NoFigure => Model.IsLocal ? "not estimable" : "withheld";

    /// <summary>Gets the range of the primary metric.</summary>
    public (double Floor, double Ceiling) MetricRange => Metric == MetricNames.R2 ? (-1, 1) : (0, 1);

    /// <summary>Gets what the ids of a group's figures, and so the names of their files, begin with.</summary>
    public string GetIdPrefix(PatientGroup group) => group == Protocol.Plan.Groups.Main ? "" : $"{GroupWords.Of(group).Key}-";

    /// <summary>Gets the style class of an arm.</summary>
    public static string Kind(string arm) => arm switch
    {
        ArmNames.Federated or ArmNames.Ensemble or ArmNames.Pooled => arm,
        ArmNames.LeftOut or ArmNames.FineTuned => ArmNames.Federated,
        _ => "local",
    };

    public string ArmName(string arm, string? strategy) => arm switch
    {
        ArmNames.Federated when Protocol.IsEvaluation => "Finished model",
        ArmNames.Federated => Protocol.Strategies.Length > 1 ? $"{Protocol.Setting.Label} ({strategy})" : Protocol.Setting.Label,
        ArmNames.Ensemble => "Ensemble of local models",
        ArmNames.Pooled => "All data pooled",
        ArmNames.LeftOut => "Federated, tested at a hospital that was left out",
        ArmNames.FineTuned => $"{ArmName(ArmNames.Federated, strategy)}, adapted at each hospital",
        ArmNames.OwnModels => "Each hospital's own model",
        _ => ArmNames.SiteOf(arm) is { } site ? $"{SiteName(site)} alone" : arm,
    };

    /// <summary>Gets the report's scopes with their names: the main scope, then the sites.</summary>
    public IEnumerable<(string Scope, string Name)> Scopes()
    {
        // The figure from the totals can have another level than those of the hospitals, and is on the first page.
        if (Findings.Source != FigureSource.Totals)
            yield return (MainScope, MainScope == ScopeNames.Pooled ? "All test patients" : "Mean of the hospitals");
        foreach (var site in Protocol.Sites.OrderBy(site => site.Id))
            yield return (ScopeNames.Site(site.Id), NameWithRole(site));
    }
}
