namespace Lamella.Evidence;

/// <summary>Compares federated models with the hospitals' own models, as a mean over hospitals and at each hospital.</summary>
internal static class DeployedArms
{
    public static XElement Build(ReportView view)
    {
        var introduction = "Each hospital tested the models on its own test patients. Every hospital has the same weight in the mean. The "
            + "spread over seeds shows how much a result depends on chance in training and in the choice of test patients.";
        introduction += view.Setting.MeansNote;
        return Section("arms", view.Setting.ResultsHeading, El("p", introduction), BuildMeans(view), BuildDifferences(view));
    }

    private static XElement?[] BuildMeans(ReportView view)
    {
        if (view.Arms.Count == 0)
            return [El("p", "Results are incomplete, so this report shows no mean of the hospitals.")];

        var means = Table(
            $"{view.MetricName}, mean of the hospitals, averaged over seeds.",
            ["Trained", view.MetricName, "SD over seeds", "Lowest to highest seed", "Hospitals", "Test patients"],
            view.Arms.Select(arm => BuildMean(view, arm)));
        var others = ArmsSection.BuildOtherMetrics(view,
            "Further measures, mean of the hospitals, averaged over seeds; results.json contains those of each hospital.");
        return [means, others];
    }

    private static object?[] BuildMean(ReportView view, ArmFigure arm)
    {
        var interval = arm.Low is null ? null : $" ({ReportFormat.Range(arm.Low, arm.High)})";
        var mean = El("td", El("b", ReportFormat.Value(arm.Value)), interval);
        var seeds = Spread.Of(ArmsSection.ListSeeds(view, arm, view.Metric).Select(seed => seed?.Value));
        var range = arm.Seeds > 1 ? ReportFormat.Range(seeds.Least, seeds.Greatest) : ReportFormat.Dash;
        var deviation = ReportFormat.Value(arm.SeedDeviation);
        return [ArmsSection.BuildName(view, arm), mean, deviation, range, $"{arm.Hospitals}", $"{arm.Patients:#,0}"];
    }

    private static XElement? BuildDifferences(ReportView view)
    {
        var all = view.Figures.Differences.Where(difference => difference.IsFromOwnModel).ToList();
        if (all.Count == 0)
            return null;

        var strategies = all.Select(difference => difference.Strategy).Distinct().ToList();
        var rows = new List<object?[]>();
        foreach (var (scope, name) in view.Scopes())
        {
            var ofScope = all.FindAll(difference => difference.Scope == scope);
            if (ofScope.Count > 0)
                rows.Add([name, .. strategies.Select(strategy => BuildDifference(ofScope.Find(one => one.Strategy == strategy)))]);
        }

        var hasIntervals = all.Exists(difference => difference.Low is not null);
        var intervals = hasIntervals ? "Their intervals are under Main results." : "Differences have no intervals: see Methods.";
        var caption = $"Difference in {view.MetricName}, federated model minus the hospital\u2019s own model, on that hospital\u2019s test "
            + $"patients. {intervals}";
        return Table(caption, ["Hospital", .. strategies], rows);
    }

    private static XElement BuildDifference(ArmDifference? difference)
    {
        if (difference?.Value is null)
            return El("td", ReportFormat.Dash);

        var cell = El("td", El("b", ReportFormat.Difference(difference.Value)));
        var seeds = difference.PerSeed.Select(seed => seed.Difference).OfType<double>().ToList();
        if (seeds.Count > 1)
            cell.Add(El("span", Class("sub"), $"seeds {ReportFormat.Range(seeds.Min(), seeds.Max(), signed: true)}"));
        return cell;
    }
}
