namespace Lamella.Evidence;

/// <summary>Compares all arms of a simulation on the same test patients.</summary>
internal static class ArmsSection
{
    public static XElement Build(ReportView view)
    {
        var introduction = "All models were tested on the same patients. ";
        if (view.MainScope == PatientScope.MeanOfHospitals)
        {
            introduction += "Values are means over the hospitals, each counting the same: a model gains nothing by recognising the "
                + "hospital. ";
        }

        introduction += "The spread over seeds shows how much a result depends on chance in training and in the choice of test patients. "
            + "The interval shows what other test patients might give with the same models.";
        var others = BuildOtherMetrics(view, "Further measures, mean over seeds; results.json contains the intervals of every run.");
        return Section("arms", view.Setting.ResultsHeading, El("p", introduction), BuildArms(view), BuildDifferences(view), others);
    }

    /// <summary>Shows the task's other measures of each arm; null when it has none.</summary>
    public static XElement? BuildOtherMetrics(ReportView view, string caption)
    {
        var metrics = MetricSet.For(view.Protocol.Task).Metrics.Skip(1).Select(metric => metric.Name).ToList();
        if (metrics.Count == 0)
            return null;

        var rows = new List<object?[]>();
        foreach (var arm in view.Arms.Where(arm => view.ListRuns(arm.Arm).Any()))
            rows.Add([BuildName(view, arm), .. metrics.Select(metric => ShowMean(view, arm, metric))]);
        return Table(caption, ["Trained", .. metrics.Select(ReportFormat.Metric)], rows);
    }

    /// <summary>Shows an arm in its colour.</summary>
    public static XElement BuildName(ReportView view, ArmFigure arm) =>
        El("span", Class("arm " + ReportView.Kind(arm.Arm)), view.ArmName(arm.Arm));

    /// <summary>Lists a metric of an arm under each seed.</summary>
    public static IEnumerable<MetricResult?> ListSeeds(ReportView view, ArmFigure arm, string metric) =>
        view.ListRuns(arm.Arm).Select(run => run.FindMetric(view.MainScope, metric));

    private static XElement BuildArms(ReportView view)
    {
        List<string> heads = [view.MetricName, "95 % interval"];
        if (!view.IsOneModel)
            heads.Add("SD over seeds");

        var rows = new List<object?[]>();
        foreach (var arm in view.Arms)
        {
            object[] figures =
                [El("b", ReportFormat.Value(arm.Value)), ReportFormat.Range(arm.Low, arm.High), ReportFormat.Value(arm.SeedDeviation)];
            var cells = figures.Take(heads.Count).Select(figure => arm.Withheld is null ? figure : BuildWithheld(view));
            rows.Add([BuildName(view, arm), .. cells]);
        }

        var seeds = ReportFormat.Count(view.Protocol.Seeds.Length, "seed");
        var patients = ReportFormat.Count(view.Arms.Select(arm => arm.Patients).DefaultIfEmpty().Max(), "test patient");
        return Table($"{view.MetricName}, mean over {seeds} on {patients}.", ["Trained", .. heads], rows);
    }

    private static object ShowMean(ReportView view, ArmFigure arm, string metric)
    {
        if (arm.Withheld is not null)
            return BuildWithheld(view);

        // Rates with few errors are withheld and perfect ones are not, so a mean that lacks a seed or a hospital would mislead.
        var complete = ListSeeds(view, arm, metric).Select(seed => seed?.Sites == arm.Hospitals ? seed?.Value : null);
        return ReportFormat.Value(OwnModelComparer.Mean(complete));
    }

    private static XElement BuildWithheld(ReportView view) =>
        El("span", Class("withheld"), $"withheld (fewer than {view.Protocol.Reporting.MinimumCell})");

    private static XElement? BuildDifferences(ReportView view)
    {
        var rows = new List<object?[]>();
        foreach (var strategy in view.Figures.Differences.Select(difference => difference.Strategy).Distinct())
            rows.Add([strategy, BuildDifference(view, strategy, ArmKind.Ensemble), BuildDifference(view, strategy, ArmKind.Pooled)]);
        if (rows.Count == 0)
            return null;

        var caption = $"Difference in {view.MetricName}, federated minus the other, on the same patients, with 95 % interval. Green: "
            + "interval above zero. Red: below zero.";
        return Table(caption, ["Strategy", "minus ensemble", "minus pooled"], rows);
    }

    private static XElement BuildDifference(ReportView view, string strategy, ArmKind rival)
    {
        var difference = view.FindDifference(rival, strategy);
        if (difference?.Value is null)
            return El("td", ReportFormat.Dash);

        var interval = ReportFormat.Range(difference.Low, difference.High, signed: true);
        var cell = El("td", El("b", ReportFormat.Difference(difference.Value)), $" ({interval})");
        if (difference.IsUnfinished)
        {
            cell.Add(El("span", Class("sub"), "training had not come to its end"));
            return cell;
        }

        if (difference.Low > 0)
            cell.Add(Class("better"));
        if (difference.High < 0)
            cell.Add(Class("worse"));

        var seeds = difference.PerSeed.Count(seed => seed.Difference is not null);
        var ahead = difference.PerSeed.Count(seed => seed.Difference > 0);
        if (seeds > 1 && !view.IsOneModel)
            cell.Add(El("span", Class("sub"), $"ahead in {ahead} of {seeds} seeds"));
        return cell;
    }
}
