namespace Lamella.Evidence;

/// <summary>
/// Puts the models of a study side by side: finds the primary one, and compares those that read slides with the one on clinical variables
/// alone. Simulated and deployed studies use the same numbers, and so get the same answer.
/// </summary>
internal static class ModelComparer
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
        var completed = ClinicalBaseline.Share(study, marked).Select(model => Complete(study, model)).ToList();
        if (study.Models is null)
            return completed;

        var byName = completed.ToDictionary(model => model.Name);
        var chosen = completed.Find(model => model.Report.Tally is { IsChosen: true });
        var primary = chosen?.Name ?? study.ChoosePrimary(name => GetLoss(study, byName[name]));
        ImmutableArray<ModelOverview> overview = [.. completed.Select(model => Summarise(study, model, model.Name == primary, byName))];
        return completed.ConvertAll(model => AddOverview(study, model, overview));
    }

    private static ModelReport Complete(StudyProtocol study, ModelReport model)
    {
        var report = model.Report;
        if (report.ReadTotals() is { } totals)
            report = AddTotals(report, totals, new TalliedComparer(study, model, totals));
        return model with { Report = RunSummaries.Add(MarkOverfitted(report), model.Runs) };
    }

    /// <summary>Adds the figures over several hospitals, and the comparisons.</summary>
    private static ReportModel AddTotals(ReportModel report, TalliedFigures totals, TalliedComparer comparer)
    {
        var tallied = comparer.Summarise().ToList();
        var differences = report.Figures.Differences;
        if (comparer.CompareWithOwnModels() is { } overOwn)
            differences = differences.Insert(0, overOwn);

        var figures = report.Figures with
        {
            Arms = [.. tallied, .. report.Figures.Arms],
            Differences = differences,
            SlideEffect = comparer.ReadSlideEffect(),
            SlideSlope = comparer.ReadSlideSlope(),
        };
        report = report with { Figures = figures, SummedPatients = totals.ReadCharacteristics() };
        var overall = tallied.Find(figure => figure.Scope == PatientScope.Overall);
        return overall is null ? report : report.Basis.AddOverall(report, overall);
    }

    /// <summary>Marks the comparisons of overfitted models, for which more rounds are no remedy.</summary>
    private static ReportModel MarkOverfitted(ReportModel report)
    {
        var overfitted = report.Protocol.Strategies.Select(s => s.Name).Where(name => TrainingAdvice.IsOverfitted(report, name)).ToList();
        var marked = report.Figures.Differences.Select(one => overfitted.Contains(one.Strategy) ? one with { IsOverfitted = true } : one);
        return report with { Figures = report.Figures with { Differences = [.. marked] } };
    }

    /// <summary>Gets the number by which the primary model is chosen; lower is better.</summary>
    private static double? GetLoss(StudyProtocol study, ModelReport model) =>
        study.Primary == StudyModels.ByResult ? -model.Report.ReadTotals()?.Overall?.Value : model.ValidationLoss;

    private static ModelOverview Summarise(StudyProtocol study, ModelReport model, bool isPrimary, Dictionary<string, ModelReport> models)
    {
        var results = new ResultIndex(model.Report);
        var arm = ArmId.Federated(model.Name);
        var clinical = study.ClinicalBaselineOf(model.Name);
        var figures = GroupWords.ListScopes(results.Protocol).Select(named => results.Figures.Find(arm, named.Scope));
        return new ModelOverview(model.Name, ModelWords.Describe(results.Protocol), isPrimary, model.ValidationLoss)
        {
            Main = results.Figures.Find(arm, PatientScope.Overall),
            Figures = [.. figures.OfType<ArmFigure>()],
            OverOwn = results.Figures.OverOwn,
            OverClinical = clinical is null ? null : CompareWithClinical(study, model, models[clinical]),
        };
    }

    private static ArmDifference? CompareWithClinical(StudyProtocol study, ModelReport model, ModelReport clinical) =>
        model.Report.ReadTotals() is { } totals ? new TalliedComparer(study, model, totals).CompareWithClinical(clinical) : null;

    private static ModelReport AddOverview(StudyProtocol study, ModelReport model, ImmutableArray<ModelOverview> overview)
    {
        var hash = ProtocolEncoding.Hash(study);
        var report = model.Report with
        {
            DeclaredProtocol = study,
            Results = model.Report.Results with { ProtocolSha256 = hash },
            Figures = model.Report.Figures with { ProtocolSha256 = hash, Model = model.Name, Models = overview },
        };
        return model with { Report = report };
    }
}
