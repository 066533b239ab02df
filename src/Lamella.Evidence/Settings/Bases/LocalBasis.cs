namespace Lamella.Evidence;

/// <summary>The basis of a local study's report. Nothing in it is simulated, since it has no rounds between hospitals.</summary>
internal sealed class LocalBasis(ReportModel report) : SimulatedBasis
{
    public override BasisWords Words => base.Words with { Kicker = "Study report", TrainingLoss = "It is that of the first fold." };

    public override string DescribeFixing() => "The protocol names these analyses. Nothing shows that it was written before the results.";

    /// <summary>All arms and scopes of a local study are one model on the same patients, so the files give them one interval.</summary>
    public override ReportModel AddOverall(ReportModel model, ArmFigure overall)
    {
        var usual = model.ReadTotals()!.Overall!.GetMetricInterval();
        return model with
        {
            Figures = model.Figures with { OfEveryArm = overall },
            Results = model.Results.RepeatInterval(model.Protocol.Seeds.Min(), model.Figures.Metric, usual),
        };
    }

    public override ModelPassport AddOrigin(ModelPassport passport) => passport with
    {
        IsSimulated = true,
        Hospitals = [passport.Hospitals[0] with { Role = "trained and tested" }],
        Results = passport.Results.RemoveAll(RepeatsMainResult),
        Privacy = [.. report.Texts.ListPassportTerms(report)],
        Limits = [report.Protocol.Setting.Unsigned, .. passport.Limits],
    };

    private bool RepeatsMainResult(MetricResult result) =>
        result.Value is not null && result.Name == report.Figures.Metric && result.IsOfHospital;
}
