namespace Lamella.Evidence;

/// <summary>Gives the figures that follow from a model's totals their intervals and verdicts.</summary>
/// <param name="study">The study with all its models.</param>
internal sealed class TalliedComparer(StudyProtocol study, ReportModel model, List<IEvaluator> groups)
{
    private readonly StudyProtocol protocol = model.Protocol;

    /// <summary>Where these figures chose a stored study's primary model, verdicts have Bonferroni's correction for two.</summary>
    private readonly bool isChosen = ChoosesByResult(study);

    private GroupEstimates Main => groups[0].Estimates;

    private double? Level => isChosen ? 0.975 : null;

    private double Z => isChosen ? Interval.Z975 : Interval.Z95;

    private string Metric => model.Figures.Metric;

    private SlideGainReader? GainReader =>
        Main.Plan.SlideGain is null || Main.HasOnlySize ? null : new(Main, Level ?? ReportFormat.UsualLevel);

    /// <returns>Null for a model without totals.</returns>
    public static TalliedComparer? Open(StudyProtocol study, ReportModel model) =>
        model.ListGroups() is [_, ..] groups ? new TalliedComparer(study, model, groups) : null;

    /// <summary>Gets whether a model's interval over all patients reaches chance; without that figure, the one within hospitals.</summary>
    public static bool IsAtChance(IEnumerable<ArmFigure> summaries, string metric)
    {
        var first = summaries.FirstOrDefault(summary => summary.Scope.Kind is FigureKind.Overall or FigureKind.WithinHospitals);
        return first?.Low <= ReportFormat.Chance(metric);
    }

    /// <summary>Gets whether the figures choose the primary model among several.</summary>
    public static bool ChoosesByResult(StudyProtocol study) => study.ChoosesByResult() && study.ListCandidates().Length > 1;

    /// <summary>Says why a study has no comparison with own models; null if it has one.</summary>
    public static string? GetBlockingReason(StudyProtocol protocol) => protocol.Sites.Count(site => site.Role == SiteRole.Train) < 2
        ? "Only one hospital trained, so the study has no federated training to compare."
        : null;

    /// <summary>Lists the figures over all patients, within hospitals and of held-out groups, as far as the totals have them.</summary>
    public IEnumerable<ArmFigure> Summarise()
    {
        if (SummariseGroup(PatientScope.Overall, Main) is { } overall)
            yield return overall;
        if (Main.Within is not null && Main.Hospitals > 1)
            yield return Summarise(PatientScope.WithinHospitals, Main.Within);
        foreach (var group in groups.Skip(1).Select(further => further.Estimates))
        {
            if (SummariseGroup(PatientScope.Of(group.Group), group) is { } heldOut)
                yield return heldOut;
        }
    }

    public ArmDifference? CompareWithOwnModels()
    {
        if (Main.OverOwn is null || GetBlockingReason(protocol) is not null)
            return null;

        var difference = Compare(Main.OverOwn, ArmKind.OwnModels, protocol.Reporting.Verdict?.Margin);
        if (Main.Plan.Stratified.BesideOwn.Read(Main.Totals, Main.VarianceFactor) is { } federated)
        {
            // Noise must not lift the own models above 1.
            var own = Math.Min(1, federated.Value - difference.Value!.Value);
            difference = difference with { OfModel = Math.Round(own + difference.Value.Value, 3) };
        }

        return VerdictRule.ApplyExceptions(difference, IsUnfinished(model), IsAtChance(Summarise(), Metric));
    }

    public ArmDifference? CompareWithClinical(ReportModel clinical)
    {
        if (Main.OverClinical is null)
            return null;

        // More training could only help the model that is behind.
        var difference = Compare(Main.OverClinical, ArmKind.ClinicalModel, margin: null);
        var behind = difference.Verdict == VerdictKind.Better ? clinical : model;
        // A model that only recognises the hospital can still lead a clinical model that is worse than chance.
        var beatsChanceWithin = Main.Within?.Figure.GetInterval(Z).Low > ReportFormat.Chance(Metric);
        var isAtChance = IsAtChance(Summarise(), Metric) || !beatsChanceWithin;
        return VerdictRule.ApplyExceptions(difference, IsUnfinished(behind), isAtChance);
    }

    /// <summary>Reads the adjusted ratio of the slide score; null if there is none.</summary>
    public SlideEffect? ReadSlideEffect()
    {
        if (GainReader is { } reader)
            return reader.ReadRatio();
        if (!Main.Plan.Effects.HasSlideScore || Main.IsHeldOut)
            return null;

        var slides = groups[0].ReadEffects()?.Adjusted.FirstOrDefault();
        if (slides?.Size is null || slides.GetRatio(Z) is not { } ratio)
            return null;

        var verdict = ratio.Interval.Low > 1 ? VerdictKind.Better : VerdictKind.NotShown;
        return new SlideEffect(protocol.Analyses!.AdjustFor!.Value, ratio.Value, ratio.Interval.Low, ratio.Interval.High,
            Level ?? ReportFormat.UsualLevel, slides.Size.Patients, verdict);
    }

    public ArmDifference? ReadSlideSlope() => GainReader?.ReadSlope();

    /// <summary>Networks stop by a rule or after their planned rounds; only a fit can lack its end.</summary>
    private static bool IsUnfinished(ReportModel trained) => trained.Protocol.Plan.Methods[0].IsRegression && !trained.HasConverged;

    /// <summary>The figure that a single external hospital signs is about the same patients as its totals, so it leads.</summary>
    private ArmFigure? FindExactFigure(PatientScope scope, GroupEstimates group)
    {
        if (group is not { PrefersSigned: true, Tally.Hospitals: [var only] })
            return null;
        if (protocol.Sites.Any(s => s.Id == only.Site && s.Role == SiteRole.Train) || model.ToWithhold.Figures.Contains(only.Site))
            return null;

        var signed = model.Figures.Find(ArmId.Federated(model.Name), PatientScope.At(only.Site));
        return signed is { Seeds: 1, Low: not null } ? signed with { Scope = scope, Hospitals = 1 } : null;
    }

    private ArmFigure? SummariseGroup(PatientScope scope, GroupEstimates group)
    {
        if (FindExactFigure(scope, group) is { } exact)
            return exact;
        return group.Overall is null ? null : Summarise(scope, new PartEstimate(group.Overall, group.Hospitals, group.Patients));
    }

    private ArmFigure Summarise(PatientScope scope, PartEstimate part)
    {
        var interval = part.Figure.GetMetricInterval();
        return new ArmFigure(ArmId.Federated(model.Name), scope)
        {
            Value = part.Figure.Value,
            Low = interval.Low,
            High = interval.High,
            Seeds = 1,
            Patients = part.Patients,
            Hospitals = part.Hospitals,
        };
    }

    private ArmDifference Compare(PartEstimate difference, ArmKind rival, double? margin)
    {
        var interval = difference.Figure.GetInterval(Z);
        return new ArmDifference(model.Name, new ArmId(rival))
        {
            Scope = PatientScope.MeanOfHospitals,
            Hospitals = difference.Hospitals,
            Value = difference.Figure.Value,
            Low = interval.Low,
            High = interval.High,
            Level = Level,
            Verdict = VerdictRule.Decide(interval, margin),

            // The minimum detectable effect of a two-sided z-test.
            Detectable = (Z + VerdictRule.PowerQuantile) * difference.Figure.StandardError,
            Patients = difference.Patients,
            PerSeed = [new SeedDifference(protocol.Seeds.Min(), difference.Figure.Value)],
        };
    }
}
