namespace Lamella.Evidence;

/// <summary>Lists the figures that a study asks for, each with its hospitals and method, or with the reason for its absence.</summary>
internal sealed class FigureList(StudyProtocol protocol, ModelFigures all, FigureSource source, StudySetting setting)
{
    private readonly FigureNotes notes = setting.GetNotes(protocol, source);

    /// <summary>Gets what names the hospitals in the totals; null if there are none, or they are unknown.</summary>
    public StudyTally? Tally { get; init; }

    public string? Model { get; } = all.FindMainStrategy(protocol, source);

    private List<SiteId> ExternalSites => ListExternalSites(protocol);

    private List<SiteId> TalliedSites => [.. Tally?.Hospitals.Select(hospital => hospital.Site) ?? protocol.MainSites];

    /// <summary>Lists the hospitals that only test, apart from a test set.</summary>
    public static List<SiteId> ListExternalSites(StudyProtocol protocol) =>
        [.. protocol.Sites.Select(site => site.Id).Except(protocol.MainSites).Except(protocol.Plan.Groups.ListSites(PatientGroup.TestSet))];

    public ImmutableArray<ReportedFigure> Read()
    {
        var together = source == FigureSource.Totals ? ReadFromTotals() : ReadFromHospitals();
        var each = setting.ListHospitals(protocol).Select(site => ReadMetric(PatientScope.At(site), [site]));
        return [.. together, .. setting.Comparisons.SelectMany(Read), .. each];
    }

    private IEnumerable<ReportedFigure> ReadFromTotals()
    {
        yield return ReadMetric(PatientScope.Overall, TalliedSites);
        if (protocol.MainSites.Length > 1)
            yield return ReadMetric(PatientScope.WithinHospitals, TalliedSites);
        foreach (var group in protocol.Plan.Groups.Further)
        {
            var members = Tally?.Further.First(further => further.Group == group).Hospitals.Select(hospital => hospital.Site);
            yield return ReadMetric(PatientScope.Of(group), [.. members ?? protocol.Plan.Groups.ListSites(group)]);
        }

        if (CountOutsideSums() == 0)
            yield break;

        var external = Tally?.External.Select(hospital => hospital.Site) ?? ExternalSites;
        yield return ReadMetric(PatientScope.External, [.. external]);
    }

    private IEnumerable<ReportedFigure> ReadFromHospitals()
    {
        var pooled = protocol.Texts.Findings.PooledSites;
        yield return ReadMetric(PatientScope.Overall, [.. pooled.Where(HasTested)]);
        if (protocol.MainSites.Length > 1 || source == FigureSource.SignedScores)
            yield return ReadMetric(PatientScope.MeanOfHospitals, [.. protocol.MainSites.Where(HasValue)]);
        foreach (var group in protocol.Plan.Groups.Further)
            yield return ReadMetric(PatientScope.Of(group), [.. protocol.Plan.Groups.ListSites(group)]);
        if (CountOutsideSums() > 1)
            yield return ReadMetric(PatientScope.External, [.. ExternalSites.Where(HasTested)]);
    }

    /// <summary>Counts the external hospitals that are in no masked sum.</summary>
    private int CountOutsideSums() => ExternalSites.Except(protocol.Plan.Recipe.SummingSites).Count();

    private IEnumerable<ReportedFigure> Read(Comparison comparison) =>
        comparison == Comparison.OwnModels ? [ReadDifference(FigureKind.MinusOwnModels, all.OverOwn)] : ReadSlides();

    private IEnumerable<ReportedFigure> ReadSlides()
    {
        if (all.Model is not null && protocol.ClinicalBaselineOf(all.Model) is not null)
            yield return ReadDifference(FigureKind.MinusClinicalModel, all.ShownModel!.OverClinical);

        var model = all.Model is null ? protocol : protocol.ForModel(all.Model);
        var hasGain = model.Plan.Methods.Any(method => method.Tally?.SlideGain is not null);
        if (hasGain && model.Task is RegressionTask)
            yield return ReadDifference(FigureKind.SlideSlope, all.SlideSlope);
        else if (hasGain || model is { Inputs.Bags: not null, Analyses.AdjustFor.Length: > 0 })
            yield return ReadSlideRatio(model);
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
        var sites = source == FigureSource.Totals ? TalliedSites : [.. protocol.MainSites.Where(HasValue)];
        var figure = Create(kind, difference?.Hospitals, sites) with
        {
            Patients = difference?.Patients ?? 0,
            Verdict = difference?.Verdict,
        };
        return Fill(figure, difference?.Value, difference?.Low, difference?.High, difference?.Level);
    }

    private ReportedFigure ReadSlideRatio(StudyProtocol model)
    {
        var effect = all.SlideEffect;
        var figure = Create(FigureKind.SlideRatio, hospitals: null, ListSitesInFit(model));
        var method = $"{figure.Method} It is adjusted for {new AdjustmentText(model, dropped: []).Terms}.";
        figure = figure with { Method = method, Patients = effect?.Patients ?? 0, Verdict = effect?.Verdict };
        return Fill(figure, effect?.Ratio, effect?.Low, effect?.High, effect?.Level);
    }

    /// <summary>Without masks, the adjusted fit leaves out a hospital that has too few events.</summary>
    private List<SiteId> ListSitesInFit(StudyProtocol model)
    {
        if (Tally is null || source == FigureSource.Totals)
            return TalliedSites;

        var fit = model.Plan.Methods[0].Tally!.Effects.Adjusted!;
        return [.. Tally.Hospitals.Where(hospital => !fit.IsSmall(new TallyTotals(hospital.Totals))).Select(hospital => hospital.Site)];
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

    private ArmFigure? FindSummary(PatientScope scope) => all.Find(ArmId.Federated(Model), scope);

    private bool HasTested(SiteId site) => FindSummary(PatientScope.At(site))?.Patients > 0;

    private bool HasValue(SiteId site) => FindSummary(PatientScope.At(site))?.Value is not null;
}
