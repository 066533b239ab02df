namespace Lamella.Evidence;

/// <summary>What the sections of a report read: the findings, the single results behind them, and the names of arms and scopes.</summary>
internal sealed class ReportView(ReportModel model) : ResultIndex(model)
{
    public ReportFindings Findings { get; } = FindingsReader.Read(model);

    public ReportLayout Layout => ReportLayout.Of(Findings.Source);

    /// <summary>Gets the range of the primary metric.</summary>
    public (double Floor, double Ceiling) MetricRange => Metric == MetricNames.R2 ? (-1, 1) : (0, 1);

    /// <summary>Gets what the ids of a group's figures, and so the names of their files, begin with.</summary>
    public string GetIdPrefix(PatientGroup group) => group == Protocol.Plan.Groups.Main ? "" : $"{GroupWords.Of(group).Key}-";

    /// <summary>Gets the style class of an arm.</summary>
    public static string Kind(ArmId arm) => arm.Kind switch
    {
        ArmKind.Federated or ArmKind.LeftOut or ArmKind.FineTuned => "federated",
        ArmKind.Ensemble => "ensemble",
        ArmKind.Pooled => "pooled",
        _ => "local",
    };

    public string ArmName(ArmId arm) => arm.Kind switch
    {
        ArmKind.Federated => Setting.NameStrategy(Protocol, arm.Strategy),
        ArmKind.Ensemble => "Ensemble of local models",
        ArmKind.Pooled => "All data pooled",
        ArmKind.LeftOut => "Federated, tested at a hospital that was left out",
        ArmKind.FineTuned => $"{ArmName(ArmId.Federated(arm.Strategy))}, adapted at each hospital",
        ArmKind.OwnModels => "Each hospital's own model",
        ArmKind.OwnModel => $"{JoinNames([arm.Site!.Value])} alone",
        _ => RowNames.Of(arm),
    };

    /// <summary>Gets the report's scopes with their names: the main scope, then the sites.</summary>
    public IEnumerable<(PatientScope Scope, string Name)> Scopes()
    {
        // The figure from the totals can have another level than those of the hospitals, and is on the first page.
        if (Findings.Source != FigureSource.Totals)
            yield return (MainScope, MainScope == PatientScope.Overall ? "All test patients" : "Mean of the hospitals");
        foreach (var site in Protocol.Sites.OrderBy(site => site.Id))
            yield return (PatientScope.At(site.Id), NameWithRole(site));
    }
}
