namespace Lamella.Evidence;

/// <summary>Lists the figures that a study asks for, each with its hospitals and method, or with the reason for its absence.</summary>
internal sealed class FigureList(ReportModel report, List<GroupEstimates> groups)
{
    private readonly StudyProtocol protocol = report.Study;
    private readonly ModelFigures all = report.Figures;
    private readonly StudyTally tally = report.Tally!;
    private readonly FigureNotes notes = new(report.Study, report.IsLocal);

    private List<SiteId> TalliedSites => [.. tally.Hospitals.Select(hospital => hospital.Site)];

    /// <summary>Lists the hospitals that only test, apart from a test set.</summary>
    public static List<SiteId> ListExternalSites(StudyProtocol protocol) =>
        [.. protocol.Sites.Select(site => site.Id).Except(protocol.MainSites).Except(protocol.Plan.Groups.ListSites(PatientGroup.TestSet))];

    public ImmutableArray<ReportedFigure> Read()
    {
        var figures = ReadGroups().ToList();
        if (!protocol.IsEvaluation && !report.IsOneCohort)
            figures.Add(ReadDifference(FigureKind.MinusOwnModels, all.OverOwn));
        if (!protocol.IsEvaluation)
            figures.AddRange(ReadSlides());
        if (!report.IsOneCohort)
            figures.AddRange(protocol.Sites.Select(site => ReadMetric(PatientScope.At(site.Id), [site.Id])));
        return [.. figures];
    }

    private IEnumerable<ReportedFigure> ReadGroups()
    {
        var testsMain = protocol.Plan.Methods[0].TestsTrainingPatients;
        if (testsMain)
            yield return ReadMetric(PatientScope.Overall, TalliedSites);

        if (testsMain && protocol.MainSites.Length > 1)
            yield return ReadMetric(PatientScope.WithinHospitals, TalliedSites);
        foreach (var group in protocol.Plan.Groups.Further)
        {
            var members = tally.Further.First(further => further.Group == group).Hospitals.Select(hospital => hospital.Site);
            yield return ReadMetric(PatientScope.Of(group), [.. members]);
        }
    }

    private IEnumerable<ReportedFigure> ReadSlides()
    {
        if (all.Model is not null && protocol.ClinicalBaselineOf(all.Model) is not null)
            yield return ReadDifference(FigureKind.MinusClinicalModel, all.ShownModel!.OverClinical);

        var model = report.Protocol;
        var hasGain = model.Plan.Methods.Any(method => method.Tally?.SlideGain is not null);
        if (hasGain && model.Task is RegressionTask)
            yield return ReadDifference(FigureKind.SlideSlope, all.SlideSlope);
        else if (hasGain || model is { Inputs.Bags: not null, Analyses.AdjustFor.Length: > 0 })
            yield return ReadSlideRatio();
    }

    private ReportedFigure ReadMetric(PatientScope scope, List<SiteId> sites)
    {
        var found = FindSummary(scope);
        var estimate = MeanInterval.Create(found?.Value, found?.Low, found?.High);
        var figure = Create(scope.Kind, found?.Hospitals, sites, found?.Patients, estimate);
        if (estimate is null && FindAbsence(scope) is { } absence)
            return figure with { Absence = absence };
        return found?.Withheld is { } reason ? figure with { Absence = $"Withheld: {reason}." } : figure;
    }

    private ReportedFigure ReadDifference(FigureKind kind, ArmDifference? found)
    {
        var estimate = MeanInterval.Create(found?.Value, found?.Low, found?.High);
        return Create(kind, found?.Hospitals, TalliedSites, found?.Patients, estimate, found?.Level) with { Verdict = found?.Verdict };
    }

    private ReportedFigure ReadSlideRatio()
    {
        var effect = all.SlideEffect;
        var estimate = MeanInterval.Create(effect?.Ratio, effect?.Low, effect?.High);
        var figure = Create(FigureKind.SlideRatio, hospitals: null, TalliedSites, effect?.Patients, estimate, effect?.Level);
        var terms = new AdjustmentText(report.Protocol, dropped: []).Terms;
        return figure with { Method = $"{figure.Method} It is adjusted for {terms}.", Verdict = effect?.Verdict };
    }

    /// <param name="hospitals">How many of the candidates stand behind the figure; null for all.</param>
    private ReportedFigure Create(FigureKind kind, int? hospitals, List<SiteId> candidates, int? patients, MeanInterval? estimate,
        double? level = null) => notes.Create(kind, hospitals ?? candidates.Count, patients, estimate, level) with
        {
            Sites = hospitals is null || hospitals == candidates.Count ? [.. candidates.Select(site => site.Value)] : null,
            Absence = estimate is null ? notes.DescribeAbsence(kind, hasOverall: FindSummary(PatientScope.Overall) is not null) : null,
        };

    /// <summary>Finds why the totals of a scope's group are withheld; null if they are not.</summary>
    private string? FindAbsence(PatientScope scope)
    {
        var ofMain = scope.Kind is FigureKind.Overall or FigureKind.WithinHospitals;
        return (ofMain ? groups[0] : groups.Find(group => PatientScope.Of(group.Group) == scope))?.Absence;
    }

    private ArmFigure? FindSummary(PatientScope scope) => all.Find(ArmId.Federated(report.Name), scope);
}
