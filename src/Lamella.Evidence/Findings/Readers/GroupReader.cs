namespace Lamella.Evidence;

/// <summary>Completes the findings about one group of patients with what the study's other models and figures say.</summary>
internal sealed class GroupReader(ReportModel report, IEvaluator evaluator)
{
    /// <summary>The smallest cell of a draft, which journals and registries commonly ask for.</summary>
    private const int MinStatedPatients = 5;

    private readonly GroupEstimates totals = evaluator.Estimates;
    private readonly StudyProtocol protocol = report.Protocol;
    private readonly FigureNotes notes = new(report.Protocol, report.IsLocal);

    /// <param name="studyFigures">The study's figures, which have those of the main group at the level of its verdicts.</param>
    public GroupFindings Read(ImmutableArray<ReportedFigure> studyFigures)
    {
        var isMain = totals.Group == protocol.Plan.Groups.Main;
        var overall = studyFigures.Find(isMain ? FigureKind.Overall : GroupWords.Of(totals.Group).Kind);
        var group = evaluator.ReadFindings();
        group = group with
        {
            IsOfAddedCohorts = totals.IsOfAddedCohorts,
            Totals = Complete(group.Totals),
            Rescaling = totals.Rescaling,
            Curves = group.Curves with { Auc = AucOf(overall?.Value) },
        };
        if (group.Flow is null)
            return group;

        var clinical = report.Clinical?.ListGroups().First(other => other.Estimates.Group == totals.Group);
        var figures = isMain ? SelectDetails(studyFigures) : DescribeDetails();
        var outcomes = totals.Outcomes ?? [];
        var clinicalWithin = totals.Tally.ClinicalWithin.ContainsKey(totals.Group) ? clinical?.Estimates.Within : null;
        return group with
        {
            Figures = [.. figures.OfType<ReportedFigure>(), .. ListSingleInputs(clinical?.Estimates)],
            ClinicalWithin = clinicalWithin?.Figure.Value,
            Outcomes = outcomes.Any(count => count < protocol.Reporting.MinimumCell) ? [] : [.. outcomes],
            ClinicalCurves = clinical is null ? null : ReadClinicalCurves(clinical),
        };
    }

    /// <summary>Reads the ratios. The slides have one adjusted ratio: that of the summary, which accounts for all predictors.</summary>
    public EffectFindings? ReadEffects()
    {
        var effects = evaluator.ReadEffects();
        if (effects is not { HasSlideScore: true, Adjusted.IsEmpty: false } || totals.IsHeldOut || totals.Plan.SlideGain is null)
            return effects;

        var coefficient = new SlideGainReader(totals, ReportFormat.UsualLevel).ReadCoefficient();
        var slides = effects.Alone[0] with { LogRatio = coefficient?.Value, StandardError = coefficient?.StandardError };
        return effects with { Adjusted = effects.Adjusted.SetItem(0, slides), IsSlideScoreFullyAdjusted = true };
    }

    private static ReportedFigure?[] SelectDetails(ImmutableArray<ReportedFigure> figures) =>
        [figures.Find(FigureKind.WithinHospitals), figures.Find(FigureKind.MinusClinicalModel)];

    private GroupTotals Complete(GroupTotals described)
    {
        var cell = protocol.Reporting.MinimumCell;
        var rarest = CountRarest();
        var isRare = rarest < StudyLimits.EnoughEvents;
        var isHidden = ShownCount.IsSmall(rarest ?? 0, MinStatedPatients) || totals.Outcomes?.Min() < cell;
        return described with
        {
            Hospitals = totals.Hospitals,
            VarianceFactor = totals.VarianceFactor,
            FigureNoise = FindNoise(described.IsPrivate),
            OnlySize = totals is { HasOnlySize: true, Absence: null } ? ShownCount.Hide([totals.Patients], cell)[0] : null,
            LacksSmallHospital = totals.UnhiddenPatients > 0 && !totals.HasOnlySize,
            AssumesShares = totals.Tally.AssumedShares.ContainsKey(totals.Group),
            HasRareOutcome = isRare,
            Rarest = isRare && !isHidden ? (int)Math.Round(rarest!.Value, MidpointRounding.AwayFromZero) : null,
        };
    }

    private double? FindNoise(bool isPrivate)
    {
        // Less would not change a figure's second decimal.
        const double MinNoise = 0.005;
        var isSigned = totals is { PrefersSigned: true, Group: PatientGroup.External, Hospitals: 1 };
        if (totals.Overall is not { } figure || isSigned)
            return null;

        var noise = Math.Sqrt(figure.NoiseVariance);
        return isPrivate || noise >= MinNoise ? Math.Ceiling(1000 * noise) / 1000 : null;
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
    private IEnumerable<ReportedFigure> ListSingleInputs(GroupEstimates? clinical)
    {
        var scope = PatientScope.Of(totals.Group);
        if (report.Figures.SlidesAlone.FirstOrDefault(figure => figure.Scope == scope) is not { } slides)
            yield break;

        // A study with one model has only the simulation's small regression on the clinical variables.
        var shortcut = report.Figures.FindShortcut(ArmKind.ClinicalShortcut);
        if (clinical?.Overall is { } overall)
            yield return notes.Create(FigureKind.ClinicalModel, overall, totals);
        else if (shortcut is { Value: not null } && shortcut.Scope == scope)
            yield return Describe(FigureKind.ClinicalModel, shortcut);
        yield return Describe(FigureKind.SlidesAlone, slides);
    }

    private ReportedFigure Describe(FigureKind kind, ArmFigure figure) =>
        notes.Create(kind, totals.Hospitals, figure.Patients, MeanInterval.Create(figure.Value, figure.Low, figure.High));

    private ReportedFigure? Describe(FigureKind kind, PartEstimate? part) =>
        part is null ? null : notes.Create(kind, part.Hospitals, part.Patients, MeanInterval.OfMetric(part.Figure));

    private PredictionCurves ReadClinicalCurves(IEvaluator clinical)
    {
        var model = report.Figures.Models.First(result => result.Name == report.Clinical!.Protocol.Strategies[0].Name);
        var auc = model.Find(PatientScope.Of(totals.Group))?.Value;
        return clinical.ReadFindings().Curves with { Auc = AucOf(auc) };
    }

    private double? AucOf(double? metric) => report.Figures.Metric == MetricNames.Auc ? metric : null;
}
