namespace Lamella.Evidence;

/// <summary>Compares all arms on the pooled test patients.</summary>
internal static class ArmsSection
{
    public static XElement Build(ReportView view) => Section(
        "arms",
        view.Protocol.IsEvaluation ? "Results of the model" : "Results of each way of training",
        El(
            "p",
            "All models were tested on the same patients. "
                + (view.MainScope == ScopeNames.Pooled ? "" : "Values are means over the hospitals, each counting the same: a model "
                    + "gains nothing by recognising the hospital. ")
                + "The spread over seeds shows how much a result depends on chance in training and in the choice of test patients. The "
                + "interval shows what "
                + "other test patients might give with the same models."),
        Arms(view),
        Differences(view),
        Others(view, "Further measures, mean over seeds; results.json contains the intervals of every run."));

    private static XElement Arms(ReportView view)
    {
        var rows = view.Arms.Select(arm =>
        {
            if (arm.Withheld is not null)
                return (object?[])[Name(view, arm), .. Enumerable.Repeat<object>(Withheld(view), view.IsOneModel ? 2 : 3)];
            return [
                Name(view, arm),
                El("b", ReportFormat.Value(arm.Mean)),
                ReportFormat.Range(arm.Low, arm.High),
                .. view.IsOneModel ? [] : new[] { arm.Sd is null ? "\u2013" : ReportFormat.Value(arm.Sd) }];
        });
        return Table(
            $"{view.MetricName}, mean over {ReportFormat.Count(view.Protocol.Seeds.Length, "seed")} on "
                + $"{ReportFormat.Count(view.Arms.Count == 0 ? 0 : view.Arms.Max(a => a.N), "test patient")}.",
            ["Trained", view.MetricName, "95 % interval", .. view.IsOneModel ? Array.Empty<string>() : ["SD over seeds"]],
            rows);
    }

    /// <summary>The task's other measures of each arm; null when it has none.</summary>
    internal static XElement? Others(ReportView view, string caption)
    {
        var others = MetricSet.For(view.Protocol.Task).Metrics.Skip(1).Select(m => m.Name).ToArray();
        return others.Length == 0 ? null : Table(caption, ["Trained", .. others.Select(ReportFormat.Metric)],
            view.Arms.Where(arm => view.Model.Results.Runs.Any(r => r.Arm == arm.Arm)).Select(arm => (object?[])[Name(view, arm),
                .. others.Select(o =>
                    arm.Withheld is null ? (object)ReportFormat.Value(CompleteMean(view, arm, o)) : Withheld(view))]));
    }

    /// <summary>
    /// Gets a metric's mean over seeds; null if a seed or a hospital lacks it. Rates with few errors are withheld and perfect ones are not,
    /// so that a mean of the rest would mislead.
    /// </summary>
    private static double? CompleteMean(ReportView view, ArmSummary arm, string metric) =>
        OwnModelComparer.Mean(Results(view, arm, metric).Select(m => m?.Sites == arm.Sites ? m?.Value : null));

    /// <summary>An arm in its colour.</summary>
    internal static XElement Name(ReportView view, ArmSummary arm) =>
        El("span", Class("arm " + ReportView.Kind(arm.Arm)), view.ArmName(arm.Arm, arm.Strategy));

    private static XElement Withheld(ReportView view) =>
        El("span", Class("withheld"), $"withheld (fewer than {view.Protocol.Reporting.MinimumCell})");

    private static XElement? Differences(ReportView view)
    {
        var strategies = view.Model.Comparisons.Comparisons.Select(c => c.Strategy).Distinct().ToArray();
        if (strategies.Length == 0)
            return null;
        string[] others = [ArmNames.Ensemble, ArmNames.Pooled];
        object Cell(string strategy, string against)
        {
            if (view.Comparison(against, strategy) is not { Mean: not null } c)
                return "\u2013";
            var seeds = c.PerSeed.Count(s => s.Difference is not null);
            return El(
                "td",
                c.IsUnfinished is true ? null : c.Low > 0 ? Class("better") : c.High < 0 ? Class("worse") : null,
                El("b", ReportFormat.Difference(c.Mean)),
                $" ({ReportFormat.Range(c.Low, c.High, signed: true)})",
                c.IsUnfinished is true ? El("span", Class("sub"), "training had not come to its end")
                    : seeds > 1 && !view.IsOneModel
                        ? El("span", Class("sub"), $"ahead in {c.PerSeed.Count(s => s.Difference > 0)} of {seeds} seeds") : null);
        }

        return Table(
            $"Difference in {view.MetricName}, federated minus the other, on the same patients, with 95 % interval. Green: interval above "
                + "zero. Red: below zero.",
            ["Strategy", "minus ensemble", "minus pooled"],
            strategies.Select(s => (object?[])[s, .. others.Select(o => Cell(s, o))]));
    }

    /// <summary>A metric of an arm over its seeds.</summary>
    internal static Spread Values(ReportView view, ArmSummary arm, string metric) =>
        Spread.Of(Results(view, arm, metric).Select(m => m?.Value));

    private static IEnumerable<MetricResult?> Results(ReportView view, ArmSummary arm, string metric) =>
        view.Model.Results.Runs.Where(r => r.Arm == arm.Arm && r.Strategy == arm.Strategy)
            .Select(r => r.Metrics.FirstOrDefault(m => m.Scope == view.MainScope && m.Name == metric));
}
