namespace Lamella.Evidence;

/// <summary>Lists the figures that a study asks for, each with its hospitals and method, or with the reason for its absence.</summary>
internal sealed class FigureList(ReportModel report)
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
        if (!protocol.IsEvaluation && !report.IsLocal)
            figures.Add(ReadDifference(FigureKind.MinusOwnModels, all.OverOwn));
        if (!protocol.IsEvaluation)
            figures.AddRange(ReadSlides());
        if (!report.IsLocal)
            figures.AddRange(protocol.Sites.Select(site => ReadMetric(PatientScope.At(site.Id), [site.Id])));
        return [.. figures];
    }

    private IEnumerable<ReportedFigure> ReadGroups()
    {
        yield return ReadMetric(PatientScope.Overall, TalliedSites);
        if (protocol.MainSites.Length > 1)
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
        var summary = FindSummary(scope);
        var figure = Create(scope.Kind, summary?.Hospitals, sites) with { Patients = summary?.Patients ?? 0 };
        if (summary?.Withheld is { } reason)
            return figure with { Absence = $"Withheld: {reason}." };
        return Fill(figure, summary?.Value, summary?.Low, summary?.High, summary?.Level);
    }

    private ReportedFigure ReadDifference(FigureKind kind, ArmDifference? difference)
    {
        var figure = Create(kind, difference?.Hospitals, TalliedSites) with
        {
            Patients = difference?.Patients ?? 0,
            Verdict = difference?.Verdict,
        };
        return Fill(figure, difference?.Value, difference?.Low, difference?.High, difference?.Level);
    }

    private ReportedFigure ReadSlideRatio()
    {
        var effect = all.SlideEffect;
        var figure = Create(FigureKind.SlideRatio, hospitals: null, TalliedSites);
        var method = $"{figure.Method} It is adjusted for {new AdjustmentText(report.Protocol, dropped: []).Terms}.";
        figure = figure with { Method = method, Patients = effect?.Patients ?? 0, Verdict = effect?.Verdict };
        return Fill(figure, effect?.Ratio, effect?.Low, effect?.High, effect?.Level);
    }

    /// <param name="hospitals">How many of the candidates stand behind the figure; null for all.</param>
    private ReportedFigure Create(FigureKind kind, int? hospitals, List<SiteId> candidates)
    {
        var count = hospitals ?? candidates.Count;
        return new ReportedFigure(kind, notes.DescribeMethod(kind, count))
        {
            Hospitals = count,
            Sites = count == candidates.Count ? [.. candidates.Select(site => site.Value)] : null,
        };
    }

    private ReportedFigure Fill(ReportedFigure figure, double? value, double? low, double? high, double? level)
    {
        if (value is null)
            return figure with { Absence = notes.DescribeAbsence(figure.Kind, hasOverall: FindSummary(PatientScope.Overall) is not null) };
        return figure with { Value = value, Low = low, High = high, Level = low is null ? null : level ?? ReportFormat.UsualLevel };
    }

    private ArmFigure? FindSummary(PatientScope scope) => all.Find(ArmId.Federated(report.Name), scope);
}
