namespace Lamella.Evidence;

/// <summary>
/// Puts the models of a study side by side: finds the primary one, and compares those that read slides with the one on clinical variables
/// alone. Simulated and deployed studies use the same numbers, and so get the same answer.
/// </summary>
internal static class ModelComparer
{
    /// <summary>Adds to each model's results what follows from its totals and rounds, and the overview of all models.</summary>
    /// <param name="earlier">The counts of the studies that this one retrains, from the oldest.</param>
    public static List<ReportModel> Compare(StudyProtocol study, IReadOnlyList<ReportModel> models, params StudyCounts[] earlier)
    {
        var counted = study.IsPooled ? [.. models.Select(model => model.WithSmallestCell())] : models;
        var withholding = Withholding.Decide([.. earlier, new StudyCountsReader(counted).Read()]);
        var marked = models.Select(withholding.AttachTo).ToList();
        var completed = ClinicalBaseline.Share(study, marked).Select(model => Complete(study, model)).ToList();
        if (study.Models is null)
            return completed;

        var byName = completed.ToDictionary(model => model.Name);
        var chosen = study.ChoosesByResult() ? completed.Find(HasTable) : null;
        var primary = chosen?.Name ?? study.ChoosePrimary(name => GetLoss(study, byName[name]));
        ImmutableArray<ModelOverview> overview = [.. completed.Select(model => Summarise(study, model, model.Name == primary, byName))];
        return completed.ConvertAll(model => AddOverview(study, model, overview));
    }

    private static ReportModel Complete(StudyProtocol study, ReportModel model)
    {
        if (TalliedComparer.Open(study, model) is { } comparer)
            model = AddTotals(model, comparer);
        return model with { Course = RunSummaries.Add(model.Course, model.Runs) };
    }

    /// <summary>Adds the figures over several hospitals, and the comparisons.</summary>
    private static ReportModel AddTotals(ReportModel report, TalliedComparer comparer)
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
        report = report with { Figures = figures };
        if (tallied.Find(figure => figure.Scope == PatientScope.Overall) is not { } overall)
            return report;
        if (report.Course.Deployment is not null)
            return report with { Results = report.Results.AddToFirstRun(figures.Metric, overall) };
        return report.IsOneCohort ? RepeatOverall(report, overall) : report;
    }

    /// <summary>All arms of one cohort's study are one model on the same patients, so their rows repeat one figure.</summary>
    private static ReportModel RepeatOverall(ReportModel report, ArmFigure overall)
    {
        var arms = report.Figures.Arms.Select(row =>
            row.Scope.Kind is FigureKind.TestSet or FigureKind.External ? row : overall with { Arm = row.Arm, Scope = row.Scope });
        return report with
        {
            Figures = report.Figures with { Arms = [.. arms] },
            Results = report.Results.RepeatInterval(report.Protocol.Seeds.Min(), report.Figures.Metric, overall),
        };
    }

    /// <summary>The model that a stored study's result chose got the exact table of outcomes.</summary>
    private static bool HasTable(ReportModel model) => ExactTallies.IsOfPrimary(new TallyTotals(model.Tally?.Totals ?? []));

    /// <summary>Gets the number by which the primary model is chosen; lower is better.</summary>
    private static double? GetLoss(StudyProtocol study, ReportModel model) =>
        study.Primary == StudyModels.ByResult
            ? -model.Figures.Find(ArmId.Federated(model.Name), PatientScope.Overall)?.Value : model.ValidationLoss;

    private static ModelOverview Summarise(StudyProtocol study, ReportModel model, bool isPrimary, Dictionary<string, ReportModel> models)
    {
        ArmFigure? Find(PatientScope scope) => model.Figures.Find(ArmId.Federated(model.Name), scope);
        var clinical = study.ClinicalBaselineOf(model.Name);
        return new ModelOverview(model.Name, ModelWords.Describe(model.Protocol), isPrimary, model.ValidationLoss)
        {
            Federated = Find(PatientScope.Overall),
            Overall = Find(PatientScope.Overall),
            Within = Find(PatientScope.WithinHospitals),
            HeldOut = [.. GroupWords.HeldOut.Select(group => Find(group.Scope)).OfType<ArmFigure>()],
            OverOwn = model.Figures.OverOwn,
            OverClinical = clinical is null ? null : TalliedComparer.Open(study, model)?.CompareWithClinical(models[clinical]),
        };
    }

    private static ReportModel AddOverview(StudyProtocol study, ReportModel model, ImmutableArray<ModelOverview> overview)
    {
        var hash = ProtocolEncoding.Hash(study);
        return model with
        {
            DeclaredProtocol = study,
            Results = model.Results with { ProtocolSha256 = hash },
            Figures = model.Figures with { ProtocolSha256 = hash, Model = model.Name, Models = overview },
        };
    }
}
