namespace Lamella.Evidence;

/// <summary>
/// Puts the models of a study side by side: finds the primary one, and compares those that read slides with the one on clinical variables
/// alone. Simulated and deployed studies use the same numbers, and so get the same answer.
/// </summary>
public static class ModelComparer
{
    /// <summary>Adds to each model's results what follows from its totals and rounds, and the overview of all models.</summary>
    public static IReadOnlyList<ModelReport> Compare(StudyProtocol study, IReadOnlyList<ModelReport> models) => Compare(study, models, []);

    /// <param name="earlier">The counts of the studies that this one retrains, from the oldest.</param>
    internal static IReadOnlyList<ModelReport> Compare(
        StudyProtocol study, IReadOnlyList<ModelReport> models, IReadOnlyList<StudyCounts> earlier)
    {
        var own = new StudyCountsReader([.. models.Select(model => model.Report)]).Read();
        var withholding = Withholding.Decide([.. earlier, own]);
        var marked = models.Select(model => model with { Report = withholding.AttachTo(model.Report) }).ToList();
        var completed = study.Texts.Findings.ShareBaseline(marked).Select(model => Complete(study, model)).ToList();
        if (study.Models is null)
            return completed;

        var byName = completed.ToDictionary(model => model.Name);
        var chosen = completed.Find(model => model.Report.Tally is { IsChosen: true });
        var primary = chosen?.Name ?? study.ChoosePrimary(name => GetLoss(study, byName[name]));
        ImmutableArray<ModelResult> overview = [.. completed.Select(model => Summarise(study, model, model.Name == primary, byName))];
        return completed.ConvertAll(model => AddOverview(study, model, overview));
    }

    private static ModelReport Complete(StudyProtocol study, ModelReport model)
    {
        var report = model.Report;
        if (report.ReadTotals() is { } totals)
            report = AddTotals(report, totals, new TalliedComparer(study, model, totals));
        return model with { Report = RunSummaries.Add(MarkOverfitted(report), model.Runs) };
    }

    /// <summary>The other results have no row for what the totals give (<see cref="FigureSource.Totals"/>).</summary>
    private static ReportModel AddTotals(ReportModel report, TalliedFigures totals, TalliedComparer comparer)
    {
        var summaries = comparer.Summarise().ToList();
        if (report.IsLocal && summaries is [{ Scope: ScopeNames.Pooled } overall, ..])
            report = RepeatOverall(report, overall, totals.Overall!.GetMetricInterval());

        var differences = report.Comparisons.Comparisons;
        if (comparer.CompareWithOwnModels() is { } overOwn)
            differences = differences.Insert(0, overOwn);

        return report with
        {
            Results = AddOverallMetric(report, summaries.Find(summary => summary.Scope == ScopeNames.Pooled)),
            Comparisons = report.Comparisons with
            {
                Summaries = [.. summaries, .. report.Comparisons.Summaries],
                Comparisons = differences,
                SlideEffect = comparer.ReadSlideEffect(),
                SlideSlope = comparer.ReadSlideSlope(),
            },
            SummedPatients = totals.ReadCharacteristics(),
        };
    }

    /// <summary>All arms and scopes of a local study are one model on the same patients, so the files give them one interval.</summary>
    private static ReportModel RepeatOverall(ReportModel report, ArmSummary overall, Interval usual)
    {
        var summaries = report.Comparisons.Summaries
            .Select(summary => overall with { Arm = summary.Arm, Strategy = summary.Strategy, Scope = summary.Scope });
        return report with
        {
            Comparisons = report.Comparisons with { Summaries = [.. summaries] },
            Results = report.Results with { Runs = [.. report.Results.Runs.Select(InRun)] },
        };

        RunResult InRun(RunResult run) =>
            run.Seed == report.Protocol.Seeds.Min() ? run with { Metrics = [.. run.Metrics.Select(InMetric)] } : run;

        MetricResult InMetric(MetricResult metric) =>
            metric.Name == report.Comparisons.Metric ? metric with { Low = usual.Low, High = usual.High } : metric;
    }

    /// <summary>Gives a deployed study's first run its metric over all patients. A simulated run has the exact one.</summary>
    private static StudyResults AddOverallMetric(ReportModel report, ArmSummary? overall)
    {
        if (report.Deployment is null || overall is null)
            return report.Results;

        var metric = new MetricResult(overall.Scope, report.Comparisons.Metric, overall.Mean, overall.Low, overall.High, overall.N);
        var runs = report.Results.Runs;
        var first = runs[0] with { Metrics = runs[0].Metrics.Insert(0, metric) };
        return report.Results with { Runs = runs.SetItem(0, first) };
    }

    /// <summary>Marks the comparisons of overfitted models, for which more rounds are no remedy.</summary>
    private static ReportModel MarkOverfitted(ReportModel report)
    {
        var overfitted = report.Protocol.Strategies.Select(s => s.Name).Where(name => TrainingAdvice.IsOverfitted(report, name)).ToList();
        var marked = report.Comparisons.Comparisons.Select(c => overfitted.Contains(c.Strategy) ? c with { IsOverfitted = true } : c);
        return report with { Comparisons = report.Comparisons with { Comparisons = [.. marked] } };
    }

    /// <summary>Gets the number by which the primary model is chosen; lower is better.</summary>
    private static double? GetLoss(StudyProtocol study, ModelReport model) =>
        study.Primary == StudyModels.ByResult ? -model.Report.ReadTotals()?.Overall?.Value : model.ValidationLoss;

    private static ModelResult Summarise(StudyProtocol study, ModelReport model, bool isPrimary, Dictionary<string, ModelReport> models)
    {
        var results = new ResultIndex(model.Report);
        var clinical = study.ClinicalBaselineOf(model.Name);
        var heldOut = GroupWords.HeldOut.Select(group => results.Summary(ArmNames.Federated, model.Name, group.Key)).OfType<ArmSummary>();
        return new ModelResult(
            model.Name,
            ModelWords.Describe(results.Protocol),
            isPrimary,
            model.ValidationLoss,
            Federated: results.Summary(ArmNames.Federated, model.Name, results.MainScope),
            OverOwn: model.Report.Comparisons.FindOverOwn(),
            OverClinical: clinical is null ? null : study.Texts.Findings.CompareWithClinical(model, models[clinical]))
        {
            Overall = results.Summary(ArmNames.Federated, model.Name, ScopeNames.Pooled),
            Within = results.Summary(ArmNames.Federated, model.Name, ScopeNames.WithinSites),
            HeldOut = heldOut.Any() ? [.. heldOut] : null,
        };
    }

    private static ModelReport AddOverview(StudyProtocol study, ModelReport model, ImmutableArray<ModelResult> overview)
    {
        var hash = ProtocolEncoding.Hash(study);
        var report = model.Report with
        {
            DeclaredProtocol = study,
            Results = model.Report.Results with { ProtocolSha256 = hash },
            Comparisons = model.Report.Comparisons with { ProtocolSha256 = hash, Model = model.Name, Models = overview },
        };
        return model with { Report = report };
    }
}
