namespace Lamella.Evidence;

/// <summary>Gives the figures that follow from a model's totals their intervals and verdicts.</summary>
/// <param name="study">The study with all its models.</param>
internal sealed class TalliedComparer(StudyProtocol study, ModelReport model, TalliedFigures figures)
{
    /// <summary>The quantile of the normal distribution for a power of 80 %.</summary>
    private const double PowerQuantile = 0.8416;

    private readonly StudyProtocol protocol = model.Report.Protocol;

    /// <summary>Where these figures choose the primary model, verdicts have Bonferroni's correction for two candidates.</summary>
    private readonly bool isChosen = ChoosesByResult(study);

    private double? Level => isChosen ? 0.975 : null;

    private double Z => isChosen ? Interval.Z975 : Interval.Z95;

    private string Metric => model.Report.Comparisons.Metric;

    private SlideGainReader? GainReader => figures.Plan.SlideGain is null ? null : new(protocol, figures, Level ?? ReportFormat.UsualLevel);

    /// <summary>Gets whether a model's interval over all patients reaches chance; without that figure, the one within hospitals.</summary>
    public static bool IsAtChance(IEnumerable<ArmSummary> summaries, string metric)
    {
        var first = summaries.FirstOrDefault(summary => summary.Scope is ScopeNames.Pooled or ScopeNames.WithinSites);
        return first?.Low <= ReportFormat.Chance(metric);
    }

    /// <summary>Gets whether the figures choose the primary model among several.</summary>
    public static bool ChoosesByResult(StudyProtocol study) => study.Primary == StudyModels.ByResult && study.ListCandidates().Length > 1;

    /// <summary>Lists the figures over all patients, within hospitals and of held-out groups, as far as the totals have them.</summary>
    public IEnumerable<ArmSummary> Summarise()
    {
        if (SummariseGroup(ScopeNames.Pooled, figures) is { } overall)
            yield return overall;
        if (figures.Within is not null && figures.Hospitals > 1)
            yield return Summarise(ScopeNames.WithinSites, figures.Within, Level);
        foreach (var group in figures.Tally.ListFurtherFigures(protocol))
        {
            if (SummariseGroup(ScopeNames.Of(group.Group), group) is { } heldOut)
                yield return heldOut;
        }

        // In the first version of the tally, each external hospital has signed its totals alone.
        if (FindExactFigure(ScopeNames.External, figures.Tally.External) is { } exact)
            yield return exact;
        else if (figures.External is not null)
            yield return Summarise(ScopeNames.External, figures.External, Level);
    }

    public ArmComparison? CompareWithOwnModels()
    {
        if (figures.OverOwn is null || OwnModelComparer.GetBlockingReason(protocol) is not null)
            return null;

        var difference = Compare(figures.OverOwn, StudyComparisons.OwnModel, ArmNames.OwnModels, protocol.Reporting.Verdict?.Margin);
        return VerdictRule.ApplyExceptions(difference, IsUnfinished(model), IsAtChance(Summarise(), Metric));
    }

    public ArmComparison? CompareWithClinical(ModelReport clinical)
    {
        if (figures.OverClinical is null)
            return null;

        // More training could only help the model that is behind.
        var difference = Compare(figures.OverClinical, StudyComparisons.ClinicalModel, ArmNames.Federated, margin: null);
        var behind = difference.Verdict == VerdictKind.Better ? clinical : model;
        // A model that only recognises the hospital can still lead a clinical model that is worse than chance.
        var beatsChanceWithin = figures.Within?.Figure.GetInterval(Z).Low > ReportFormat.Chance(Metric);
        var isAtChance = IsAtChance(Summarise(), Metric) || !beatsChanceWithin;
        return VerdictRule.ApplyExceptions(difference, IsUnfinished(behind), isAtChance);
    }

    /// <summary>Reads the adjusted ratio of the slide score; null if there is none.</summary>
    public SlideEffect? ReadSlideEffect()
    {
        if (GainReader is { } reader)
            return reader.ReadRatio();
        if (!figures.Plan.Effects.HasSlideScore || figures.IsHeldOut)
            return null;

        var slides = new TalliedEffects(protocol, figures.Totals, figures.VarianceFactor, figures.Patients).ReadAdjusted().FirstOrDefault();
        if (slides?.Size is null || slides.GetRatio(Z) is not { } ratio)
            return null;

        var verdict = ratio.Interval.Low > 1 ? VerdictKind.Better : VerdictKind.NotShown;
        return new SlideEffect(protocol.Analyses!.AdjustFor!.Value, ratio.Value, ratio.Interval.Low, ratio.Interval.High,
            Level ?? ReportFormat.UsualLevel, slides.Size.Patients, verdict);
    }

    public ArmComparison? ReadSlideSlope() => GainReader?.ReadSlope();

    /// <summary>Networks stop by a rule or after their planned rounds; only a fit can lack its end.</summary>
    private static bool IsUnfinished(ModelReport trained) =>
        trained.Report is { IsLocal: false, Protocol.Plan.HasRegression: true } && !trained.HasConverged;

    /// <summary>The figure that a single external hospital signs is about the same patients as its totals, and has no noise.</summary>
    private ArmSummary? FindExactFigure(string scope, ImmutableArray<TalliedHospital> hospitals)
    {
        if (protocol.Plan.Recipe.WithholdsScores(trains: false))
            return null;
        if (!figures.IsMasked || hospitals is not [var only] || protocol.Sites.Any(s => s.Id == only.Site && s.Role == SiteRole.Train))
            return null;
        if (model.Report.ToWithhold.Figures.Contains(only.Site))
            return null;

        var signed = model.Report.Comparisons.FindSummary(ArmNames.Federated, model.Name, ScopeNames.Site(only.Site));
        return signed is { Seeds: 1, Low: not null } ? signed with { Scope = scope, Sites = 1 } : null;
    }

    private ArmSummary? SummariseGroup(string scope, TalliedFigures group)
    {
        if (FindExactFigure(scope, group.Tally.Hospitals) is { } exact)
            return exact;
        if (group.Overall is null)
            return null;

        // Held-out patients have no part in the choice of the primary model.
        return Summarise(scope, new PartEstimate(group.Overall, group.Hospitals, group.Patients), group.IsHeldOut ? null : Level);
    }

    /// <param name="level">The level at which the figure is judged against chance; null for the usual one.</param>
    private ArmSummary Summarise(string scope, PartEstimate part, double? level)
    {
        var shown = ShownInterval.Choose(part.Figure, ReportFormat.Chance(Metric), level ?? ReportFormat.UsualLevel);
        var summary = new ArmSummary(ArmNames.Federated, model.Name, scope, part.Figure.Value, Sd: null,
            shown.Interval.Low, shown.Interval.High, Seeds: 1, part.Patients);
        return summary with { Sites = part.Hospitals, Level = shown.Level is ReportFormat.UsualLevel ? null : shown.Level };
    }

    private ArmComparison Compare(PartEstimate difference, string against, string arm, double? margin)
    {
        var interval = difference.Figure.GetInterval(Z);
        return new ArmComparison
        {
            Strategy = model.Name,
            Against = against,
            Arm = arm,

            // The mean is weighted, but programs find the study's answer in comparisons.json by this scope.
            Scope = ScopeNames.MeanOfSites,
            Sites = difference.Hospitals,
            Mean = difference.Figure.Value,
            Low = interval.Low,
            High = interval.High,
            Level = Level,
            Verdict = VerdictRule.Decide(interval, margin),

            // The minimum detectable effect of a two-sided z-test.
            Detectable = (Z + PowerQuantile) * difference.Figure.StandardError,
            N = difference.Patients,
            PerSeed = [new SeedDifference(protocol.Seeds.Min(), difference.Figure.Value)],
        };
    }
}
