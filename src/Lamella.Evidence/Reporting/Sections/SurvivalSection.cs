namespace Lamella.Evidence;

/// <summary>Shows the survival of groups by predicted risk, and compares them.</summary>
internal sealed class SurvivalSection(ReportView view, EffectFindings effects)
{
    private readonly string stratified = view.SettingOf(effects.Group).Stratified;
    private readonly TimeUnit unit = TimeUnit.Of(view.Protocol);

    private int MinAtRisk => effects.MinAtRisk;

    public IEnumerable<XElement> Build()
    {
        if (effects.CurvesAbsence is not null)
            return [El("p", Class("withheld"), $"There are no curves. {effects.CurvesAbsence}"), BuildTable()];
        if (effects.Curves.Any(curve => curve.Points.Count > 1))
            return [DrawCurves(), BuildTable(), .. BuildChecks(), .. BuildCalibration()];

        var reason = $"There are no survival curves: each risk group has fewer than {MinAtRisk} patients at risk.";
        return [El("p", Class("withheld"), reason)];
    }

    /// <summary>Shows the curves and their values, where the totals pay for no ratio or test.</summary>
    public IEnumerable<XElement?> BuildWithoutTests()
    {
        if (effects.Curves.All(curve => curve.Points.Count < 2))
            return Build();

        var rows = effects.Curves.SelectMany(curve => curve.Points.Skip(1), (curve, point) =>
            new object?[] { curve.Name, unit.State(point.Time), $"{point.Survival:0.00} ({point.Low:0.00} to {point.High:0.00})" });
        return [DrawCurves(), Table("The share without the event, with 95 % intervals.", ["Group", "Time", "Survival"], rows)];
    }

    private XElement DrawCurves()
    {
        var id = $"{view.GetIdPrefix(effects.Group)}survival";
        var test = effects.LogRank is null ? "" : $"Log-rank {ReportFormat.P(effects.LogRank.P)}{stratified}";
        var legend = DescribeCurves();
        if (effects.LogRank is not null && effects.Hospitals > 1)
        {
            legend += " The curves pool the hospitals, but the test compares only patients of the same hospital. If curves lie apart "
                + "and the p value is high, differences between hospitals may be the cause.";
        }

        if (effects.LogRank is not null && effects.VarianceFactor > 1)
            legend += " The test\u2019s variance is doubled for the cross-validation.";

        if (new StudyWords(view.Protocol).CompetingEvents is { } competing)
            legend += $" {competing}";
        return Figure(new ActuarialPlot(view, effects).Draw(id, test), El("b", "Survival by predicted risk."), DescribeCuts() + legend);
    }

    private string DescribeCuts()
    {
        if (effects.RiskCuts is not { } cuts)
            return " These patients were cut into equal groups again, so the groups validate no cut-off.";
        if (cuts.IsEmpty)
            return "";

        static string Show(ImmutableArray<double> scores) => ReportFormat.List([.. scores.Select(cut => $"{cut:0.00##;\u22120.00##}")]);
        var origin = effects.Group == PatientGroup.Development ? "on these patients" : "when the model was developed";
        var text = $" The score is cut at {Show(cuts)}, as fixed {origin}.";
        if (view.Findings.Groups.First(group => group.Group == effects.Group).Rescaling is { } rescaling)
            text += $" After rescaling, that is {Show(rescaling.ApplyToCuts(cuts))}.";
        foreach (var (name, patients) in effects.SmallGroups)
        {
            var count = patients?.ToString() ?? $"fewer than about {RiskGroups.MinHeldOutGroup}";
            text += patients == 0
                ? $" No patient has {name.ToLowerInvariant()}."
                : $" The patients at {name.ToLowerInvariant()} ({count}) count in the nearest group.";
        }

        return text;
    }

    private IEnumerable<XElement> BuildChecks()
    {
        var words = new StudyWords(view.Protocol);
        var rows = new List<object?[]>();
        foreach (var (time, auc) in effects.AucByTime)
            rows.Add([$"AUC at {unit.State(time)}", $"{ReportFormat.Value(auc.Mean)} ({ReportFormat.Range(auc.Low, auc.High)})"]);
        foreach (var (term, chiSquared, freedom, p) in effects.HazardTests)
            rows.Add([$"Proportional hazards: {words.LabelOf(term)}", $"\u03C7\u00B2({freedom}) = {chiSquared:0.0}, {ReportFormat.P(p)}"]);

        const string Caption = "The AUC at fixed times with 95 % intervals, and the test of proportional hazards. A small p value means "
            + "that the term\u2019s hazard ratio changes over time, so that it is only an average.";
        if (rows.Count > 0)
            yield return Table(Caption, ["Measure", "Result"], rows);
    }

    private string DescribeCurves()
    {
        if (effects.HasEveryEvent)
            return " Kaplan-Meier curves with 95 % intervals. At risk: still followed at that time.";

        if (effects.HasExactCurves)
        {
            return $" Kaplan-Meier curves with 95 % intervals. Each step joins at least {MinAtRisk} patients, so survival is estimated at "
                + "the marks, and falls halfway between them. At risk: followed beyond that time, or to the very end; between two marks, "
                + "a lower limit.";
        }

        return " Kaplan-Meier curves by the actuarial method, with 95 % intervals. They are estimated at the marks, and end when "
            + $"fewer than {MinAtRisk} patients are at risk. Counts are approximate.";
    }

    private IEnumerable<XElement> BuildCalibration()
    {
        if (effects.Calibration is not { } calibration)
            yield break;

        var time = unit.State(calibration.Time);
        var id = $"{view.GetIdPrefix(effects.Group)}calibration";
        var plot = PredictionPlots.DrawCalibration(id, calibration.Groups, $"Predicted survival at {time}", "Observed survival");
        var values = effects.Curves.Zip(calibration.Groups, (curve, group) =>
            $" {curve.Name}: {group.Predicted:0.00} predicted, {group.Observed:0.00} observed ({group.Low:0.00} to {group.High:0.00}).");
        var legend = $" with 95 % intervals. The model assumes a constant hazard.{string.Concat(values)}";
        yield return El("div", Class("pair"), Figure(plot, El("b", $"Calibration of survival at {time},"), legend));
    }

    private XElement BuildTable()
    {
        var caption = $"Risk groups, with hazard ratios against the lowest and 95 % intervals{stratified}. {DescribeTest()}";
        var median = unit.Name.Length > 0 ? $"Median survival ({unit.Name})" : "Median survival";
        return Table(caption, ["Group", "Patients", "Events", median, "Hazard ratio"], effects.Curves.Select(BuildRow));
    }

    private string DescribeTest()
    {
        if (effects.Curves.Length == 1)
            return "There is only one group, and so no log-rank test.";
        if (effects.LogRank is not { } test)
            return "There are too few events for a log-rank test.";
        return $"Log-rank test: \u03C7\u00B2 = {test.ChiSquared:0.0} with {ReportFormat.Count(test.DegreesOfFreedom, "degree")} of "
            + $"freedom, {ReportFormat.P(test.P)}.";
    }

    private object?[] BuildRow(RiskCurve curve, int group)
    {
        var events = (curve.Size.Patients < MinAtRisk && !effects.HasEveryEvent) || curve.Size.Events is null
            ? ReportFormat.Dash
            : $"{curve.Size.Events:#,0}";
        var ratio = group == 0 ? El("td", "1") : EffectsSection.BuildCell(view, effects.RiskGroups[group - 1]);
        return [curve.Name, $"{curve.Size.Patients:#,0}", events, ShowMedian(curve), ratio];
    }

    private string ShowMedian(RiskCurve curve)
    {
        var isNoisy = view.Findings.Groups.Any(group => group.Group == effects.Group && group.Totals.HidesOutcomes);
        if (curve.Points.Count < 2 || isNoisy)
            return ReportFormat.Dash;
        if (curve.Median is not { } median)
            return "not reached";
        return effects.HasEveryEvent ? unit.Format(median) : $"about {unit.Format(median)}";
    }
}
