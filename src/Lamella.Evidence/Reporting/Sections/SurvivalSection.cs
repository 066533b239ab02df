namespace Lamella.Evidence;

/// <summary>Shows the survival of groups by predicted risk, and compares them.</summary>
internal sealed class SurvivalSection(ReportView view, TalliedEffects effects)
{
    public IEnumerable<XElement> Build()
    {
        var (curves, test) = (effects.Curves, effects.LogRank);
        if (curves.All(curve => curve.Points.Count < 2))
            return [El("p", Class("withheld"),
                $"There are no survival curves: each risk group has fewer than {Tally.MinGroup} patients at risk.")];
        return
        [
            Figure(ActuarialPlot.Draw(effects.IsExternal ? "external-survival" : "survival", curves, SurvivalPlot.TimeTitle(view),
                    test is { } shown ? $"Log-rank {ReportFormat.P(shown.P)}" : ""),
                El("b", "Survival by predicted risk."),
                " Kaplan-Meier curves by the actuarial method, with 95 % intervals. They are estimated at the marks, and end when fewer "
                    + $"than {Tally.MinGroup} patients are at risk. Counts are approximate."),
            Table("Risk groups, with hazard ratios against the lowest and 95 % intervals, stratified by hospital. "
                + (test is var (value, freedom, p)
                ? $"Log-rank test: \u03C7\u00B2 = {value:0.0} with {ReportFormat.Count(freedom, "degree")} of freedom, {ReportFormat.P(p)}."
                    : "There are too few events for a log-rank test."),
                ["Group", "Patients", "Events", "Hazard ratio"],
                curves.Select((curve, i) => (object?[])
                [
                    curve.Name, $"{curve.Size.Patients:#,0}", curve.Size.Patients < Tally.MinGroup ? "\u2013" : $"{curve.Size.Events:#,0}",
                    i == 0 ? "1" : EffectsSection.Show(effects.RiskGroups[i - 1]),
                ])),
        ];
    }
}
