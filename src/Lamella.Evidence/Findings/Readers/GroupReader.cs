namespace Lamella.Evidence;

/// <summary>Reads the findings about one group of patients from its totals, in the same way for each group.</summary>
internal sealed class GroupReader(ReportModel report, TalliedFigures totals)
{
    /// <summary>The smallest cell of a draft, which journals and registries commonly ask for.</summary>
    private const int MinStatedPatients = 5;

    private readonly StudyProtocol protocol = report.Protocol;
    private readonly FigureNotes notes = new(report.Protocol, report.IsLocal);

    /// <param name="studyFigures">The study's figures, which have those of the main group at the level of its verdicts.</param>
    public GroupFindings Read(ImmutableArray<ReportedFigure> studyFigures)
    {
        var isMain = totals.Group == protocol.Plan.Groups.Main;
        var overall = studyFigures.Find(isMain ? FigureKind.Overall : GroupWords.Of(totals.Group).Kind);
        var curves = new TalliedCurves(totals).Read(protocol);
        var group = new GroupFindings(totals.Group)
        {
            IsOfAddedCohorts = totals.IsOfAddedCohorts,
            Totals = DescribeTotals(),
            Curves = curves with { Auc = AucOf(overall?.Value) },
        };
        if (totals.Clinical is { } alone)
        {
            var part = new PartEstimate(alone, totals.Hospitals, totals.Patients);
            return group with { Figures = [Describe(FigureKind.ClinicalModel, part)!] };
        }

        if (totals is PrivateFigures held)
            return group with { SlideTest = PrivateEffects.ReadSlideTest(protocol, held) };

        if (!totals.HasCharacteristics)
            return group;

        var clinical = report.Clinical?.ListGroups().First(figures => figures.Group == totals.Group);
        var figures = isMain ? SelectDetails(studyFigures) : DescribeDetails();
        var clinicalWithin = totals.Tally.ClinicalWithin.ContainsKey(totals.Group) ? clinical?.Within : null;
        var clinicalCurves = clinical is null ? null : ReadClinicalCurves(clinical);
        var outcomes = totals.Outcomes ?? [];
        var hasSmallOutcome = outcomes.Any(count => count < protocol.Reporting.MinimumCell);
        var counted = totals.HasExactCounts ? totals.ReadExactCharacteristics() : (ImmutableArray<CharacteristicRow>?)null;
        var fits = totals.IsOfAddedCohorts ? report.CohortFits : new HospitalFits(protocol, totals).Read();
        var isOneHospital = totals.Hospitals == 1 && !totals.IsOfAddedCohorts;
        var byHospital = fits.IsEmpty || isOneHospital ? (ImmutableArray<HospitalFit>?)null : fits;
        var byOutcome = isMain ? totals.ReadCharacteristicsByOutcome() : [];
        var ofHospitals = totals.ReadCharacteristicsByHospital() is [_, ..] columns ? columns : (ImmutableArray<HospitalRows>?)null;
        return group with
        {
            Figures = [.. figures.OfType<ReportedFigure>(), .. ListSingleInputs(clinical)],
            ClinicalWithin = clinicalWithin?.Figure.Value,
            Flow = ReadFlow(),
            Outcomes = hasSmallOutcome ? [] : [.. outcomes],
            MedianFollowUp = ReadFollowUp(),
            Characteristics = totals.ReadCharacteristics(),
            CountedCharacteristics = counted,
            CharacteristicsByOutcome = byOutcome.Length > 1 ? byOutcome : null,
            CharacteristicsByHospital = ofHospitals,
            Objection = totals.Objection,
            ClinicalCurves = clinicalCurves,
            CalibrationByHospital = byHospital,
        };
    }

    private static ReportedFigure?[] SelectDetails(ImmutableArray<ReportedFigure> figures) =>
        [figures.Find(FigureKind.WithinHospitals), figures.Find(FigureKind.MinusClinicalModel)];

    private GroupTotals DescribeTotals()
    {
        var cell = protocol.Reporting.MinimumCell;
        var rarest = CountRarest();
        var isRare = rarest < StudyLimits.EnoughEvents;
        var isHidden = ShownCount.IsSmall(rarest ?? 0, MinStatedPatients) || totals.Outcomes?.Min() < cell;
        return new GroupTotals
        {
            Hospitals = totals.Hospitals,
            IsExact = totals.Totals.IsExact,
            HasExactCounts = totals.HasExactCounts,
            HidesOutcomes = totals.Totals.Hidden is not null,
            CountNoise = totals.Totals.CountNoise,
            SumNoise = totals.Totals.SumNoise,
            VarianceFactor = totals.VarianceFactor,
            OnlySize = totals.HasOnlySize ? ShownCount.Hide([totals.Patients], cell)[0] : null,
            LacksSmallHospital = totals.UnhiddenPatients > 0 && !totals.HasOnlySize,
            AssumesShares = totals.Tally.AssumedShares.ContainsKey(totals.Group),
            HasOutliers = totals.HasOutliers,
            HasRareOutcome = isRare,
            Rarest = isRare && !isHidden ? (int)Math.Round(rarest!.Value, MidpointRounding.AwayFromZero) : null,
        };
    }

    private double? CountRarest()
    {
        if (totals.Outcomes is not { } outcomes)
            return totals.Overall?.ClassSizes.Min(size => (double?)Math.Min(size.With, size.Without));
        if (protocol.Task is SurvivalTask)
            return totals is { Overall: null, Within: null } ? null : outcomes[1];
        return totals.Overall is null ? null : outcomes.Min();
    }

    private IEnumerable<ReportedFigure?> DescribeDetails()
    {
        if (totals.Hospitals > 1)
            yield return Describe(FigureKind.WithinHospitals, totals.Within);
        yield return Describe(FigureKind.MinusClinicalModel, totals.OverClinical);
    }

    /// <summary>Lists the figures of the clinical data alone and of the slides alone, where a study has the second.</summary>
    private IEnumerable<ReportedFigure> ListSingleInputs(TalliedFigures? clinical)
    {
        var scope = PatientScope.Of(totals.Group);
        if (report.Figures.SlidesAlone.FirstOrDefault(figure => figure.Scope == scope) is not { } slides)
            yield break;

        // A study with one model has only the simulation's small regression on the clinical variables.
        var shortcut = report.Figures.FindShortcut(ArmKind.ClinicalShortcut);
        if (clinical?.Overall is { } overall)
            yield return Describe(FigureKind.ClinicalModel, new PartEstimate(overall, totals.Hospitals, totals.Patients))!;
        else if (shortcut is { Value: not null } && shortcut.Scope == scope)
            yield return Describe(FigureKind.ClinicalModel, shortcut);
        yield return Describe(FigureKind.SlidesAlone, slides);
    }

    private ReportedFigure Describe(FigureKind kind, ArmFigure figure) =>
        notes.Create(kind, totals.Hospitals, figure.Patients, MeanInterval.Create(figure.Value, figure.Low, figure.High));

    private ReportedFigure? Describe(FigureKind kind, PartEstimate? part) =>
        part is null ? null : notes.Create(kind, part.Hospitals, part.Patients, MeanInterval.OfMetric(part.Figure));

    private PredictionCurves ReadClinicalCurves(TalliedFigures clinical)
    {
        var model = report.Figures.Models.First(result => result.Name == report.Clinical!.Protocol.Strategies[0].Name);
        var auc = model.Find(PatientScope.Of(totals.Group))?.Value;
        return new TalliedCurves(clinical).Read(report.Clinical!.Protocol) with { Auc = AucOf(auc) };
    }

    private double? AucOf(double? metric) => report.Figures.Metric == MetricNames.Auc ? metric : null;

    private double? ReadFollowUp()
    {
        if (totals.Plan.FollowUp is null)
            return null;
        if (totals.Totals.Patients is { } patients)
            return PooledEffects.RoundMedian(LocalEffects.FindMedianFollowUp(patients.Scored), totals);

        return totals.Plan.Exact?.Survival?.ReadFollowUp(totals.Totals) ?? totals.Plan.FollowUp.Read(totals.Totals, totals.Patients);
    }

    private double? HideSmall(double count)
    {
        var hides = totals.Totals.IsExact || totals.SmallestCell > 1;
        return hides && ShownCount.IsSmall(count, protocol.Reporting.MinimumCell) ? null : count;
    }

    private FlowCounts ReadFlow()
    {
        var flow = totals.Plan.Cohort.ReadFlow(totals.Totals);
        return new FlowCounts(
            Hospitals: totals.Hospitals,
            Analysed: totals.IsCountExact ? totals.Patients : Math.Round(flow.Included),
            Tested: totals.Patients,
            IsExact: totals.IsCountExact,
            Excluded: [.. flow.Excluded.Select(group => new ExcludedCount(group.Reason, HideSmall(group.Patients)))],
            CountNoise: totals.Totals.PlainCountNoise)
        {
            Slides = totals.Plan.Cohort.ReadSlides(totals.Totals)?.ToImmutableSortedDictionary(use => use.Key, use => HideSmall(use.Value)),
            Corrections = ReadCorrections(),
        };
    }

    private CorrectedSlides? ReadCorrections()
    {
        if (!CorrectionCounts.IsDeclared(protocol))
            return null;

        var (excluded, outlined) = CorrectionCounts.Read(totals.Totals);
        return new CorrectedSlides(HideSmall(excluded), HideSmall(outlined));
    }
}
