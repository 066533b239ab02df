namespace Lamella.Evidence;

/// <summary>Compares federated models with the hospitals' own models, as a mean over hospitals and at each hospital.</summary>
internal static class DeployedArms
{
    public static XElement Build(ReportView view) => Section(
        "arms",
        view.Protocol.IsEvaluation ? "Results of the model" : "Results of each way of training",
        El(
            "p",
            "Each hospital tested the models on its own test patients. Every hospital has the same weight in the mean. The spread "
                + "over seeds shows how much a "
            + "result depends on chance in training and in the choice of test patients."
                + (view.Protocol.IsEvaluation ? "" : " Of the means, only differences have intervals.")),
        view.Arms.Count == 0 ? El("p", "Results are incomplete, so this report shows no mean of the hospitals.") : Means(view),
        view.Arms.Count == 0 ? null : ArmsSection.Others(view,
            "Further measures, mean of the hospitals, averaged over seeds; results.json contains those of each hospital."),
        Differences(view));

    private static XElement Means(ReportView view) => Table(
        $"{view.MetricName}, mean of the hospitals, averaged over seeds.",
        ["Trained", view.MetricName, "SD over seeds", "Lowest to highest seed", "Hospitals", "Test patients"],
        view.Arms.Select(arm =>
        {
            var spread = ArmsSection.Values(view, arm, view.Metric);
            return (object?[])[
                ArmsSection.Name(view, arm),
                El("td", El("b", ReportFormat.Value(arm.Mean)), arm.Low is null ? null : $" ({ReportFormat.Range(arm.Low, arm.High)})"),
                ReportFormat.Value(arm.Sd),
                arm.Seeds > 1 ? ReportFormat.Range(spread.Least, spread.Greatest) : "\u2013", $"{arm.Sites}", $"{arm.N:#,0}"];
        }));

    private static XElement? Differences(ReportView view)
    {
        var all = view.Model.Comparisons.Comparisons.Where(c => c.Against == StudyComparisons.OwnModel).ToArray();
        var strategies = all.Select(c => c.Strategy).Distinct().ToArray();
        if (strategies.Length == 0)
            return null;
        object Cell(string scope, string strategy)
        {
            if (all.FirstOrDefault(c => c.Scope == scope && c.Strategy == strategy) is not { Mean: not null } c)
                return "\u2013";
            var seeds = c.PerSeed.Select(s => s.Difference).OfType<double>().ToList();
            return El(
                "td",
                El("b", ReportFormat.Difference(c.Mean)),
                seeds.Count > 1 ? El("span", Class("sub"), $"seeds {ReportFormat.Range(seeds.Min(), seeds.Max(), signed: true)}") : null);
        }

        var scopes = view.Scopes().Where(s => all.Any(c => c.Scope == s.Scope));
        return Table(
            $"Difference in {view.MetricName}, federated model minus the hospital\u2019s own model, on that hospital\u2019s test "
                + $"patients. {(all.Any(c => c.Low is not null) ? "Their intervals are in the summary."
                    : "Differences have no intervals: see Methods.")}",
            ["Hospital", .. strategies],
            scopes.Select(s => (object?[])[s.Name, .. strategies.Select(strategy => Cell(s.Scope, strategy))]));
    }
}
