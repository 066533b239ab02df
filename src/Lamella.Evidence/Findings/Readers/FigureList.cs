namespace Lamella.Evidence;

/// <summary>Lists the figures that a study asks for, each with its hospitals and method, or with the reason for its absence.</summary>
/// <param name="tally">Names the hospitals in the totals; null if there are none, or they are unknown.</param>
internal sealed class FigureList(StudyProtocol protocol, StudyComparisons comparisons, FigureSource source, StudyTally? tally)
{
    private readonly FigureNotes notes = new(protocol, source) { IsLocal = tally?.Local is not null };

    public string? Model { get; } = comparisons.FindMainStrategy(protocol, source);

    private List<SiteId> ExternalSites => ListExternalSites(protocol);

    private List<SiteId> TalliedSites => [.. tally?.Hospitals.Select(hospital => hospital.Site) ?? protocol.MainSites];

    /// <summary>Lists the hospitals that only test, apart from a test set.</summary>
    public static List<SiteId> ListExternalSites(StudyProtocol protocol) =>
        [.. protocol.Sites.Select(site => site.Id).Except(protocol.MainSites).Except(protocol.Plan.Groups.ListSites(PatientGroup.TestSet))];

    public ImmutableArray<ReportedFigure> Read()
    {
        var together = source == FigureSource.Totals ? ReadFromTotals() : ReadFromHospitals();
        var each = protocol.Sites.Select(site => ReadMetric(FigureKind.Hospital, ScopeNames.Site(site.Id), [site.Id]));
        return notes.IsLocal ? [.. together, .. ReadComparisons()] : [.. together, .. ReadComparisons(), .. each];
    }

    private IEnumerable<ReportedFigure> ReadFromTotals()
    {
        yield return ReadMetric(FigureKind.Overall, ScopeNames.Pooled, TalliedSites);
        if (protocol.MainSites.Length > 1)
            yield return ReadMetric(FigureKind.WithinHospitals, ScopeNames.WithinSites, TalliedSites);
        foreach (var group in protocol.Plan.Groups.Further)
        {
            var members = tally?.Further.First(further => further.Group == group).Hospitals.Select(hospital => hospital.Site);
            yield return ReadMetric(GroupWords.Of(group).Kind, ScopeNames.Of(group), [.. members ?? protocol.Plan.Groups.ListSites(group)]);
        }

        if (CountOutsideSums() == 0)
            yield break;

        var external = tally?.External.Select(hospital => hospital.Site) ?? ExternalSites;
        yield return ReadMetric(FigureKind.External, ScopeNames.External, [.. external]);
    }

    private IEnumerable<ReportedFigure> ReadFromHospitals()
    {
        var pooled = protocol.Texts.Findings.PooledSites;
        yield return ReadMetric(FigureKind.Overall, ScopeNames.Pooled, [.. pooled.Where(HasTested)]);
        if (protocol.MainSites.Length > 1 || source == FigureSource.SignedScores)
            yield return ReadMetric(FigureKind.MeanOfHospitals, ScopeNames.MeanOfSites, [.. protocol.MainSites.Where(HasValue)]);
        foreach (var group in protocol.Plan.Groups.Further)
            yield return ReadMetric(GroupWords.Of(group).Kind, ScopeNames.Of(group), [.. protocol.Plan.Groups.ListSites(group)]);
        if (CountOutsideSums() > 1)
            yield return ReadMetric(FigureKind.External, ScopeNames.External, [.. ExternalSites.Where(HasTested)]);
    }

    /// <summary>Counts the external hospitals that are in no masked sum.</summary>
    private int CountOutsideSums() => ExternalSites.Except(protocol.Plan.Recipe.SummingSites).Count();

    private IEnumerable<ReportedFigure> ReadComparisons()
    {
        if (protocol.IsEvaluation)
            yield break;

        if (!notes.IsLocal)
            yield return ReadDifference(FigureKind.MinusOwnModels, comparisons.FindOverOwn());
        if (comparisons.Model is not null && protocol.ClinicalBaselineOf(comparisons.Model) is not null)
            yield return ReadDifference(FigureKind.MinusClinicalModel, comparisons.FindShownModel()!.OverClinical);

        var model = comparisons.Model is null ? protocol : protocol.ForModel(comparisons.Model);
        var hasGain = model.Plan.Methods.Any(method => method.Tally?.SlideGain is not null);
        if (hasGain && model.Task is RegressionTask)
            yield return ReadDifference(FigureKind.SlideSlope, comparisons.SlideSlope);
        else if (hasGain || model is { Inputs.Bags: not null, Analyses.AdjustFor.Length: > 0 })
            yield return ReadSlideRatio(model);
    }

    private ReportedFigure ReadMetric(FigureKind kind, string scope, List<SiteId> sites)
    {
        var summary = FindSummary(scope);
        var figure = Create(kind, summary?.Sites, sites) with { Patients = summary?.N ?? 0 };
        if (summary?.Withheld is { } reason)
            return figure with { Absence = $"Withheld: {reason}." };
        return Fill(figure, summary?.Mean, summary?.Low, summary?.High, summary?.Level);
    }

    private ReportedFigure ReadDifference(FigureKind kind, ArmComparison? difference)
    {
        var sites = source == FigureSource.Totals ? TalliedSites : [.. protocol.MainSites.Where(HasValue)];
        var figure = Create(kind, difference?.Sites, sites) with { Patients = difference?.N ?? 0, Verdict = difference?.Verdict };
        return Fill(figure, difference?.Mean, difference?.Low, difference?.High, difference?.Level);
    }

    private ReportedFigure ReadSlideRatio(StudyProtocol model)
    {
        var effect = comparisons.SlideEffect;
        var figure = Create(FigureKind.SlideRatio, hospitals: null, ListSitesInFit(model));
        var method = $"{figure.Method} It is adjusted for {new AdjustmentText(model, dropped: []).Terms}.";
        figure = figure with { Method = method, Patients = effect?.Patients ?? 0, Verdict = effect?.Verdict };
        return Fill(figure, effect?.Ratio, effect?.Low, effect?.High, effect?.Level);
    }

    /// <summary>Without masks, the adjusted fit leaves out a hospital that has too few events.</summary>
    private List<SiteId> ListSitesInFit(StudyProtocol model)
    {
        if (tally is null || source == FigureSource.Totals)
            return TalliedSites;

        var fit = model.Plan.Methods[0].Tally!.Effects.Adjusted!;
        return [.. tally.Hospitals.Where(hospital => !fit.IsSmall(new TallyTotals(hospital.Totals))).Select(hospital => hospital.Site)];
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
            return figure with { Absence = notes.DescribeAbsence(figure.Kind, hasOverall: FindSummary(ScopeNames.Pooled) is not null) };
        return figure with { Value = value, Low = low, High = high, Level = low is null ? null : level ?? ReportFormat.UsualLevel };
    }

    private ArmSummary? FindSummary(string scope) => comparisons.FindSummary(ArmNames.Federated, Model, scope);

    private bool HasTested(SiteId site) => FindSummary(ScopeNames.Site(site))?.N > 0;

    private bool HasValue(SiteId site) => FindSummary(ScopeNames.Site(site))?.Mean is not null;
}
