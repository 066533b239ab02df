namespace Lamella.Evidence;

/// <summary>Puts the figures that follow from a model's totals into its results, in simulated and deployed studies alike.</summary>
/// <param name="isChosen">Whether the primary model is chosen among several by these figures; intervals are then wider.</param>
internal sealed class TalliedResults(ModelReport model, TalliedFigures figures, bool isChosen)
{
    private readonly StudyProtocol protocol = model.Report.Protocol;
    private readonly string metric = model.Report.Comparisons.Metric;

    private double? Level => isChosen ? 0.975 : null;

    private double Z => isChosen ? Interval.Z975 : Interval.Z95;

    private bool IsAtChance => figures.Overall is not { } overall || overall.GetInterval(Z).Low <= ReportFormat.Chance(metric);

    /// <summary>Reads a model's totals; null if it has none.</summary>
    public static TalliedResults? Of(StudyProtocol study, ModelReport model) => model.Report.Tally is { Hospitals.IsEmpty: false } tally
        ? new TalliedResults(model, tally.GetFigures(model.Report.Protocol), study.Primary == StudyModels.ByResult && study.ListCandidates()
        .Length > 1)
        : null;

    public ModelReport Apply()
    {
        var (report, name) = (model.Report with { Analysed = figures, SummedPatients = figures.Plan.ReadTable(figures.Totals) },
            model.Name);
        report = report with { Comparisons = report.Comparisons with { SlideEffect = ReadSlideEffect(TalliedEffects.List(report)[0]) } };
        if (!protocol.Plan.HasTotals)
            return model with { Report = report };
        ArmSummary?[] read =
        [
            Summarise(ScopeNames.Pooled, figures.Overall is { } all ? new(all, figures.Tally.Hospitals.Length, figures.Patients) : null),
            Summarise(ScopeNames.WithinSites, figures.Within),
            Summarise(ScopeNames.External, figures.External),
        ];
        var own = OwnModelComparer.GetBlockingReason(protocol) is not null ? null
            : Compare(figures.OverOwn, StudyComparisons.OwnModel, protocol.Reporting.Verdict?.Margin, _ => !HasEnded(model));
        return model with
        {
            Report = report with
            {
                Results = report.Deployment is null || read[0] is not { } pooled ? report.Results : AddPooled(report.Results, pooled),
                Comparisons = report.Comparisons with
                {
                    Summaries = [.. read.OfType<ArmSummary>(), .. report.Comparisons.Summaries.Where(s =>
                        s.Arm != ArmNames.Federated || s.Strategy != name || s.Scope is not (ScopeNames.Pooled or ScopeNames.External))],
                    Comparisons = [.. own is null ? [] : new[] { own },
                        .. report.Comparisons.Comparisons.Where(c => c.Against != StudyComparisons.OwnModel)],
                },
            },
        };
    }

    /// <summary>Gets the difference from the model on clinical variables. More training could only help the model that is behind.</summary>
    public ArmComparison? CompareWith(ModelReport clinical) => Compare(figures.OverClinical, StudyComparisons.ClinicalModel, margin: null,
        verdict => !HasEnded(verdict == VerdictKind.Better ? clinical : model));

    /// <summary>Networks stop by a rule or after their planned rounds; only a fit can lack its end.</summary>
    private static bool HasEnded(ModelReport trained) => !trained.Report.Protocol.Plan.HasRegression || trained.HasConverged;

    private SlideEffect? ReadSlideEffect(TalliedEffects effects) =>
        effects is { HasSlideScore: true, Adjusted: [{ Size: { } size } slides, ..] }
            && slides.GetRatio(Z) is { Interval: var (low, high) } ratio
            ? new(protocol.Analyses!.AdjustFor!.Value, ratio.Value, low, high, Level ?? 0.95, size.Patients, low > 1 ? VerdictKind.Better
            : VerdictKind.NotShown)
            : null;

    private StudyResults AddPooled(StudyResults results, ArmSummary pooled) => results with
    {
        Runs = [.. results.Runs.Select((run, i) => i > 0 ? run : run with
        {
            Metrics = [new(pooled.Scope, metric, pooled.Mean, pooled.Low, pooled.High, pooled.N), .. run.Metrics],
        })],
    };

    private ArmSummary? Summarise(string scope, PartEstimate? part) => part?.Figure.GetInterval(Z) is not var (low, high) ? null
        : new ArmSummary(ArmNames.Federated, model.Name, scope, part.Figure.Value, null, low, Math.Min(1, high), 1, part.Patients,
        Sites: part.Hospitals)
        { Level = Level };

    private ArmComparison? Compare(PartEstimate? part, string against, double? margin, Func<VerdictKind, bool> isUnfinished)
    {
        const double Power = 0.8416;
        if (part?.Figure.GetInterval(Z) is not { } interval)
            return null;
        var verdict = MeanDifference.Decide(interval, margin);
        return new ArmComparison
        {
            Strategy = model.Name,
            Against = against,
            Arm = against == StudyComparisons.OwnModel ? ArmNames.OwnModels : ArmNames.Federated,
            Scope = ScopeNames.MeanOfSites,
            Sites = part.Hospitals,
            Mean = part.Figure.Value,
            Low = interval.Low,
            High = interval.High,
            Level = Level,
            Verdict = isUnfinished(verdict) || (IsAtChance && verdict != VerdictKind.Worse) ? VerdictKind.NotShown : verdict,
            IsUnfinished = isUnfinished(verdict) ? true : null,
            IsAtChance = IsAtChance ? true : null,
            Detectable = (Z + Power) * part.Figure.Error,
            N = part.Patients,
            PerSeed = [new SeedDifference(protocol.Seeds.Min(), part.Figure.Value)],
        };
    }
}
