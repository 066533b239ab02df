using MathNet.Numerics;

namespace Lamella.Evidence;

/// <summary>Reads ratios, subgroups and survival from the totals of a group of patients.</summary>
/// <param name="varianceFactor">The factor on the variance of what depends on the score.</param>
/// <param name="tested">The patients in the totals.</param>
internal sealed class TalliedEffects(StudyProtocol model, TallyTotals totals, double varianceFactor, int tested)
{
    /// <summary>A count that lies within so many standard deviations of its noise may be that of all patients.</summary>
    private const double NoiseReach = 4;

    private readonly EffectPlan plan = model.Plan.Methods[0].Tally!.Effects;

    /// <summary>Gets the events among all tested patients, as the report gives them elsewhere; null if unknown.</summary>
    private int? Events { get; init; }

    private string ScoreName => plan.HasSlideScore ? "slide score" : "model\u2019s score";

    private string[] AllGroupNames => plan.RiskGroups is { } groups ? NameGroups(groups, totals) : [];

    /// <summary>Gets the names of the risk groups that have totals.</summary>
    private List<string> GroupNames => plan.RiskGroups?.ListFilled(totals).ConvertAll(place => AllGroupNames[place]) ?? [];

    /// <summary>Reads those of a group; null if it has sent only its size.</summary>
    public static EffectFindings? Read(StudyProtocol model, TalliedFigures figures)
    {
        if (figures.HasOnlySize)
            return null;
        var group = new TalliedEffects(model, figures.Totals, figures.VarianceFactor, figures.Patients) { Events = figures.Outcomes?[1] };
        var isAlone = figures.IsHeldOut && figures.Hospitals == 1;
        var effects = group.Read(figures.Group, figures.Hospitals, isAlone);
        if (figures is PrivateFigures held)
            return PrivateEffects.AddRiskGroups(effects, held);

        if (figures.Totals.Hidden is not null)
            effects = effects with { Calibration = group.ReadCalibration(effects.Curves) };
        if (figures.Totals.IsExact)
            effects = new ExactEffects(model, figures).Apply(effects);
        if (figures.Totals.Patients is not null)
            effects = new LocalEffects(model, figures).Apply(effects);
        if (effects is { HasSlideScore: true, Adjusted.IsEmpty: false } && !figures.IsHeldOut && figures.Plan.SlideGain is not null)
            effects = UseSummaryRatio(effects, new SlideGainReader(model, figures, ReportFormat.UsualLevel).ReadCoefficient());
        return figures.HasEnoughForCurves() ? effects : effects with { Curves = [], Calibration = null };
    }

    public ImmutableArray<Effect> ReadAdjusted() => ReadTerms(plan.Adjusted);

    public LogRankTest? ReadLogRank()
    {
        var freedom = GroupNames.Count - 1;
        if (plan.RiskGroups?.Fit.ReadScoreTest(totals, varianceFactor, freedom) is not { } chiSquared)
            return null;
        return new LogRankTest(chiSquared, freedom, GetP(chiSquared, freedom));
    }

    /// <summary>The upper tail of the chi-squared distribution is the regularised gamma function Q(freedom / 2, x / 2).</summary>
    public static double GetP(double chiSquared, int freedom) =>
        SpecialFunctions.GammaUpperRegularized(freedom / 2.0, Math.Max(0, chiSquared) / 2);

    /// <summary>Creates the curve of a risk group that has totals.</summary>
    public static RiskCurve CreateCurve(RiskGroups groups, TallyTotals totals, int group, GroupSize size, List<SurvivalPoint> points)
    {
        var place = groups.ListFilled(totals)[group];
        return new RiskCurve(NameGroups(groups, totals)[place], size, points) { Place = place };
    }

    /// <summary>The slides have one adjusted ratio: that of the summary, which accounts for all clinical predictors.</summary>
    private static EffectFindings UseSummaryRatio(EffectFindings effects, Estimate? coefficient)
    {
        var slides = effects.Alone[0] with { LogRatio = coefficient?.Value, StandardError = coefficient?.StandardError };
        return effects with { Adjusted = effects.Adjusted.SetItem(0, slides), IsSlideScoreFullyAdjusted = true };
    }

    private static GroupSize Round((double Patients, double Events) count)
    {
        var patients = Math.Max(0, count.Patients);
        var events = Math.Clamp(count.Events, 0, patients);
        return new GroupSize((int)Math.Round(patients), (int)Math.Round(events));
    }

    /// <summary>Groups that are cut again validate no cut-off, so their names state no risk.</summary>
    private static string[] NameGroups(RiskGroups groups, TallyTotals totals)
    {
        var areOwn = totals.Development is not null && !groups.Cuts.AreKept;
        return (groups.Count, areOwn) switch
        {
            (2, false) => ["Low risk", "High risk"],
            (3, false) => ["Low risk", "Intermediate risk", "High risk"],
            (_, false) => ["Low risk", "Low-intermediate risk", "High-intermediate risk", "High risk"],
            (2, true) => ["Lower half", "Upper half"],
            (3, true) => ["Lowest third", "Middle third", "Highest third"],
            (_, true) => ["Lowest quarter", "Second quarter", "Third quarter", "Highest quarter"],
        };
    }

    private string DescribeWithholding(bool isMasked)
    {
        if (totals.Hidden is not null && tested < HiddenOutcomes.MinForRatios)
            return $"with fewer than {HiddenOutcomes.MinForRatios} held-out patients, the sums behind it could reveal their outcomes";

        var reason = $"fewer than {Tally.MinGroup} patients, or too few events or patients with a code to stand out from the noise";
        return isMasked ? reason : $"{reason}; a hospital alone needs {StratifiedFit.EventsPerTerm} events for each term";
    }

    private EffectFindings Read(PatientGroup group, int hospitals, bool isAlone) => new()
    {
        Group = group,
        Hospitals = hospitals,
        RatioName = ReportFormat.RatioName(model.Task),
        ScoreName = ScoreName,
        HasSlideScore = plan.HasSlideScore,
        VarianceFactor = varianceFactor,
        WhyWithheld = DescribeWithholding(isMasked: !isAlone),
        Alone = [.. plan.Alone.SelectMany(fit => ReadTerms(fit))],
        Adjusted = ReadAdjusted(),
        RiskGroups = ReadTerms(plan.RiskGroups?.Fit, GroupNames.Count - 1),
        RiskCuts = plan.RiskGroups?.Cuts.Read(totals),
        SmallGroups = [.. ListSmallGroups()],
        Subgroups = [.. plan.Subgroups.Select(ReadSubgroup).GroupBy(level => level.Variable).SelectMany(AddUp)],
        Curves = [.. ReadCurves()],
        LogRank = ReadLogRank(),
    };

    private IEnumerable<SmallRiskGroup> ListSmallGroups()
    {
        var sizes = totals.Patients is { } patients ? plan.RiskGroups?.CountSizes(patients, totals) : null;
        return AllGroupNames.Except(GroupNames).Select(name => new SmallRiskGroup(name, (int?)sizes?[Array.IndexOf(AllGroupNames, name)]));
    }

    private ImmutableArray<Effect> ReadTerms(StratifiedFit? fit, int maxTerms = int.MaxValue)
    {
        if (fit is null)
            return [];

        var size = fit.IsSmall(totals) ? null : Count(fit);
        var effects = new List<Effect>();
        foreach (var (term, coefficient) in fit.Terms.Zip(fit.Read(totals, varianceFactor)).Take(maxTerms))
        {
            var (name, unit) = NameTerm(term);
            effects.Add(new Effect(name, unit, coefficient?.Value, coefficient?.StandardError, size));
        }

        return [.. effects];
    }

    private SubgroupEffect ReadSubgroup(Subgroup group)
    {
        var score = ReadTerms(group.Fit)[0];
        var figure = group.Figure.Read(totals, varianceFactor);
        if (figure is null || score.Size is null)
            return new SubgroupEffect(group.Variable.Name, group.Label, score, Figure: null);

        var events = Math.Max(2, score.Size.Events!.Value);
        var others = Math.Max(2, score.Size.Patients - score.Size.Events!.Value);
        var share = figure with { Value = Math.Max(0, figure.Value), ClassSizes = [(events, others)] };
        var interval = share.GetInterval();
        return new SubgroupEffect(group.Variable.Name, group.Label, score, new MeanInterval(share.Value, interval.Low, interval.High));
    }

    /// <summary>Makes the subgroups of a variable add up to all patients, unless some lack its value.</summary>
    private IEnumerable<SubgroupEffect> AddUp(IEnumerable<SubgroupEffect> levels)
    {
        var sizes = levels.Select(level => level.Score.Size).OfType<GroupSize>().ToList();
        var noiseOfSum = totals.CountNoise * Math.Sqrt(2 * sizes.Count);
        if (sizes.Count < levels.Count() || sizes.Sum(size => size.Patients) < tested - (3 * noiseOfSum))
            return levels;
        return levels.Zip(FitToAll(sizes), (level, size) => level with { Score = level.Score with { Size = size } });
    }

    /// <summary>Fits the sizes of groups that divide the patients to all patients and events, where these are known.</summary>
    private List<GroupSize> FitToAll(List<GroupSize> sizes)
    {
        if (Events is not { } allEvents)
            return sizes;
        var events = WholeCounts.Fit([.. sizes.Select(size => size.Events!.Value)], allEvents);
        var others = WholeCounts.Fit([.. sizes.Select(size => size.Patients - size.Events!.Value)], tested - allEvents);
        return [.. events.Zip(others, (with, without) => new GroupSize(with + without, with))];
    }

    private IEnumerable<RiskCurve> ReadCurves()
    {
        if (plan.RiskGroups is not { } groups || totals.HasExactOutcomes)
            yield break;
        var sizes = FitToAll([.. Enumerable.Range(0, GroupNames.Count).Select(group => Round(groups.CountGroup(totals, group)))]);
        foreach (var (group, size) in sizes.Index())
        {
            // The number at risk starts with the whole group, and noise must not make it rise.
            var points = groups.ReadSurvival(totals, group, varianceFactor);
            points[0] = points[0] with { AtRisk = size.Patients };
            for (var i = 1; i < points.Count; i++)
                points[i] = points[i] with { AtRisk = Math.Min(points[i].AtRisk, points[i - 1].AtRisk) };
            yield return CreateCurve(groups, totals, group, size, points);
        }
    }

    /// <summary>Compares the groups at the middle one of the protocol's times, or at the last one that all their curves reach.</summary>
    private SurvivalCalibration? ReadCalibration(ImmutableArray<RiskCurve> curves)
    {
        if (plan.RiskGroups is not { } groups)
            return null;
        var point = Math.Min(1 + (groups.Times.Length / 2), curves.Min(curve => curve.Points.Count) - 1);
        if (point == 0)
            return null;

        var compared = new List<CalibrationGroup>();
        foreach (var (group, curve) in curves.Index())
        {
            var observed = curve.Points[point];
            if (groups.ReadPredicted(totals, group, observed.Time) is not { } predicted)
                return null;
            compared.Add(new CalibrationGroup(predicted, observed.Survival, observed.Low, observed.High, curve.Size.Patients));
        }

        return new SurvivalCalibration(groups.Times[point - 1], [.. compared]);
    }

    /// <summary>Fits that may have all patients get the same numbers, although each has counted them with its own noise.</summary>
    private GroupSize Count(StratifiedFit fit)
    {
        if (!MayHaveAllPatients(fit))
            return Round(fit.Count(totals));

        StratifiedFit?[] candidates = [plan.RiskGroups?.Fit, .. plan.Alone, fit];
        var first = candidates.OfType<StratifiedFit>().First(MayHaveAllPatients);
        return Round((tested, Events ?? first.Count(totals).Events));
    }

    private bool MayHaveAllPatients(StratifiedFit fit) => fit.Count(totals).Patients > tested - (NoiseReach * totals.CountNoise);

    private (string Name, string Unit) NameTerm(FitTerm term)
    {
        if (term == FitTerm.Score)
            return (ReportFormat.Capital(ScoreName), "per standard deviation");
        if (term.Variable is not { } variable)
            return (GroupNames[term.Level], $"against {GroupNames[0].ToLowerInvariant()}");
        if (variable.Type != VariableType.Number)
            return (variable.Name, $"{variable.Codes[term.Level]} against {variable.Codes[0]}");

        var unit = new StudyWords(model).UnitOf(variable.Name);
        return (variable.Name, unit.Length > 0 ? $"per {variable.Spread} {unit}" : $"per increase of {variable.Spread}");
    }
}
