namespace Lamella.Evidence;

/// <summary>What the sections of a report read: the findings, the single results behind them, and the names of arms and scopes.</summary>
internal sealed class ReportView(ReportModel model) : ResultIndex(model)
{
    public ReportFindings Findings { get; } = FindingsReader.Read(model);

    /// <summary>Gets the range of the primary metric.</summary>
    public (double Floor, double Ceiling) MetricRange => Metric == MetricNames.R2 ? (-1, 1) : (0, 1);

    /// <summary>Gets what the ids of a group's figures, and so the names of their files, begin with.</summary>
    public string GetIdPrefix(PatientGroup group) => group == Protocol.Plan.Groups.Main ? "" : $"{GroupWords.Of(group).Key}-";

    /// <summary>Gets the style class of an arm.</summary>
    public static string Kind(ArmId arm) => arm.Kind switch
    {
        ArmKind.Federated => "federated",
        ArmKind.Ensemble => "ensemble",
        ArmKind.Pooled => "pooled",
        _ => "local",
    };

    public string ArmName(ArmId arm) => arm.Kind switch
    {
        ArmKind.Federated => Setting.NameStrategy(Protocol, arm.Strategy),
        ArmKind.Ensemble => "Ensemble of local models",
        ArmKind.Pooled => "All data pooled",
        ArmKind.OwnModels => "Each hospital's own model",
        ArmKind.OwnModel => $"{JoinNames([arm.Site!.Value])} alone",
        _ => RowNames.Of(arm),
    };
}
