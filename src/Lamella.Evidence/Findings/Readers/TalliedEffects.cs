using MathNet.Numerics;

namespace Lamella.Evidence;

/// <summary>Reads ratios, subgroups and survival from the totals of the training hospitals, or of those that only test.</summary>
/// <param name="varianceFactor">The factor on the variance of what depends on the score.</param>
/// <param name="tested">The patients in the totals.</param>
internal sealed class TalliedEffects(StudyProtocol model, TallyTotals totals, double varianceFactor, int tested)
{
    /// <summary>A count that lies within so many standard deviations of its noise may be that of all patients.</summary>
    private const double NoiseReach = 4;

    private readonly EffectPlan plan = model.Plan.Methods[0].Tally!.Effects;

    private string ScoreName => plan.HasSlideScore ? "slide score" : "model\u2019s score";

    /// <summary>Reads those of the training hospitals, and then those of the hospitals that only test.</summary>
    public static IEnumerable<EffectFindings> List(StudyProtocol model, TalliedFigures figures)
    {
        var training = new TalliedEffects(model, figures.Totals, figures.VarianceFactor, figures.Patients);
        yield return training.Read(figures.Tally.Hospitals.Length, isExternal: false);
        var hospitals = figures.Tally.External.RemoveAll(hospital => TallyRules.IsSilentAlone(hospital.Patients));
        if (hospitals.IsEmpty)
            yield break;

        // External patients have not shaped each other's scores.
        var patients = (int)hospitals.Sum(hospital => hospital.Patients);
        var external = new TalliedEffects(model, TallyTotals.Add(hospitals), varianceFactor: 1, patients);
        yield return external.Read(hospitals.Length, isExternal: true);
    }

    public ImmutableArray<Effect> ReadAdjusted() => ReadTerms(plan.Adjusted);

    public LogRankTest? ReadLogRank()
    {
        if (plan.RiskGroups?.Fit.ReadScoreTest(totals, varianceFactor) is not { } chiSquared)
            return null;

        // The upper tail of the chi-squared distribution is the regularised gamma function Q(freedom / 2, x / 2).
        var freedom = plan.RiskGroups.Count - 1;
        var p = SpecialFunctions.GammaUpperRegularized(freedom / 2.0, chiSquared / 2);
        return new LogRankTest(chiSquared, freedom, p);
    }

    private static GroupSize Round((double Patients, double Events) count)
    {
        var patients = Math.Max(0, count.Patients);
        var events = Math.Clamp(count.Events, 0, patients);
        return new GroupSize((int)Math.Round(patients), (int)Math.Round(events));
    }

    private static string NameGroup(int group, int groups)
    {
        string[] names = groups switch
        {
            2 => ["Low", "High"],
            3 => ["Low", "Intermediate", "High"],
            _ => ["Low", "Low-intermediate", "High-intermediate", "High"],
        };
        return $"{names[group]} risk";
    }

    private static string DescribeWithholding(bool isMasked)
    {
        var reason = $"fewer than {Tally.MinGroup} patients, or too few events or patients with a code to stand out from the noise";
        return isMasked ? reason : $"{reason}; without masks a hospital needs {StratifiedFit.EventsPerTerm} events for each term";
    }

    private EffectFindings Read(int hospitals, bool isExternal) => new()
    {
        IsExternal = isExternal,
        Hospitals = hospitals,
        RatioName = ReportFormat.RatioName(model.Task),
        ScoreName = ScoreName,
        HasSlideScore = plan.HasSlideScore,
        VarianceFactor = varianceFactor,
        WhyWithheld = DescribeWithholding(isMasked: model.Plan.HasTotals && !isExternal),
        Alone = [.. plan.Alone.SelectMany(fit => ReadTerms(fit))],
        Adjusted = ReadAdjusted(),
        RiskGroups = ReadTerms(plan.RiskGroups?.Fit),
        Subgroups = [.. plan.Subgroups.Select(ReadSubgroup)],
        Curves = [.. ReadCurves()],
        LogRank = ReadLogRank(),
    };

    private ImmutableArray<Effect> ReadTerms(StratifiedFit? fit)
    {
        if (fit is null)
            return [];

        var size = fit.IsSmall(totals) ? null : Count(fit);
        var effects = new List<Effect>();
        foreach (var (term, coefficient) in fit.Terms.Zip(fit.Read(totals, varianceFactor)))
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

        var events = Math.Max(2, score.Size.Events);
        var others = Math.Max(2, score.Size.Patients - score.Size.Events);
        var share = figure with { Value = Math.Max(0, figure.Value), ClassSizes = [(events, others)] };
        var interval = share.GetInterval();
        return new SubgroupEffect(group.Variable.Name, group.Label, score, new MeanInterval(share.Value, interval.Low, interval.High));
    }

    private IEnumerable<RiskCurve> ReadCurves()
    {
        if (plan.RiskGroups is not { } groups)
            yield break;

        for (var group = 0; group < groups.Count; group++)
        {
            var size = Round(groups.CountGroup(totals, group));
            yield return new RiskCurve(NameGroup(group, groups.Count), size, groups.ReadSurvival(totals, group, varianceFactor));
        }
    }

    /// <summary>Fits that may have all patients get the same numbers, although each has counted them with its own noise.</summary>
    private GroupSize Count(StratifiedFit fit)
    {
        if (!MayHaveAllPatients(fit))
            return Round(fit.Count(totals));

        StratifiedFit?[] candidates = [plan.RiskGroups?.Fit, .. plan.Alone, fit];
        var first = candidates.OfType<StratifiedFit>().First(MayHaveAllPatients);
        return Round((tested, first.Count(totals).Events));
    }

    private bool MayHaveAllPatients(StratifiedFit fit) => fit.Count(totals).Patients > tested - (NoiseReach * totals.CountNoise);

    private (string Name, string Unit) NameTerm(FitTerm term)
    {
        if (term == FitTerm.Score)
            return (ReportFormat.Capital(ScoreName), "per standard deviation");
        if (term.Variable is not { } variable)
            return (NameGroup(term.Level, plan.RiskGroups!.Count), "against low risk");
        if (variable.Type != VariableType.Number)
            return (variable.Name, $"{variable.Codes[term.Level]} against {variable.Codes[0]}");

        var unit = variable.Unit.Length > 0 ? variable.Unit : "units";
        return (variable.Name, $"per {variable.Spread} {unit}");
    }
}
