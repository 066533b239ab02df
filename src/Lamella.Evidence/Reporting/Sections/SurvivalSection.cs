namespace Lamella.Evidence;

/// <summary>Shows the survival of groups by predicted risk, and compares them.</summary>
internal sealed class SurvivalSection(ReportView view, EffectFindings effects)
{
    public IEnumerable<XElement> Build()
    {
        if (effects.Curves.Any(curve => curve.Points.Count > 1))
            return [DrawCurves(), BuildTable()];

        var reason = $"There are no survival curves: each risk group has fewer than {Tally.MinGroup} patients at risk.";
        return [El("p", Class("withheld"), reason)];
    }

    private XElement DrawCurves()
    {
        var id = $"{view.GetIdPrefix(effects.Group)}survival";
        var test = effects.LogRank is null ? "" : $"Log-rank {ReportFormat.P(effects.LogRank.P)}, stratified by hospital";
        var legend = " Kaplan-Meier curves by the actuarial method, with 95 % intervals. They are estimated at the marks, and end when "
            + $"fewer than {Tally.MinGroup} patients are at risk. Counts are approximate.";
        if (effects.LogRank is not null && effects.Hospitals > 1)
        {
            legend += " The curves pool the hospitals, but the test compares only patients of the same hospital. If curves lie apart "
                + "and the p value is high, differences between hospitals may be the cause.";
        }

        if (effects.LogRank is not null && effects.VarianceFactor > 1)
            legend += " The test\u2019s variance is doubled for the cross-validation.";

        if (new StudyWords(view.Protocol).CompetingEvents is { } competing)
            legend += $" {competing}";
        var plot = ActuarialPlot.Draw(id, effects.Curves, SurvivalPlot.TimeTitle(view), test);
        return Figure(plot, El("b", "Survival by predicted risk."), legend);
    }

    private XElement BuildTable()
    {
        var caption = $"Risk groups, with hazard ratios against the lowest and 95 % intervals, stratified by hospital. {DescribeTest()}";
        return Table(caption, ["Group", "Patients", "Events", "Hazard ratio"], effects.Curves.Select(BuildRow));
    }

    private string DescribeTest()
    {
        if (effects.LogRank is not { } test)
            return "There are too few events for a log-rank test.";
        return $"Log-rank test: \u03C7\u00B2 = {test.ChiSquared:0.0} with {ReportFormat.Count(test.DegreesOfFreedom, "degree")} of "
            + $"freedom, {ReportFormat.P(test.P)}.";
    }

    private object?[] BuildRow(RiskCurve curve, int group)
    {
        var events = curve.Size.Patients < Tally.MinGroup ? ReportFormat.Dash : $"{curve.Size.Events:#,0}";
        var ratio = group == 0 ? El("td", "1") : EffectsSection.BuildCell(effects.RiskGroups[group - 1]);
        return [curve.Name, $"{curve.Size.Patients:#,0}", events, ratio];
    }
}
