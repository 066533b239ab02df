using MathNet.Numerics;

namespace Lamella.Evidence;

/// <summary>Reads ratios, subgroups and survival from the totals of the training hospitals, or of those that only test.</summary>
/// <param name="overlap">The factor on the variance of what depends on the score.</param>
/// <param name="tested">The patients in the totals.</param>
internal sealed class TalliedEffects(StudyProtocol model, TallyTotals totals, double overlap, int tested, bool isExternal)
{
    private readonly EffectPlan plan = model.Plan.Methods[0].Tally!.Effects;

    public bool IsExternal => isExternal;

    public double Overlap => overlap;

    public bool HasSlideScore => plan.HasSlideScore;

    public string RatioName => model.Task is SurvivalTask ? "hazard ratio" : "odds ratio";

    /// <summary>Gets the score that the ratios of subgroups are about.</summary>
    public string ScoreName => plan.HasSlideScore ? "slide score" : "model\u2019s score";

    /// <summary>Gets the terms of the regressions with one variable each.</summary>
    public ImmutableArray<Effect> Alone => [.. plan.Alone.SelectMany(fit => Read(fit))];

    /// <summary>Gets the same terms in the regression with all of them; empty without one.</summary>
    public ImmutableArray<Effect> Adjusted => plan.Adjusted is { } fit ? Read(fit) : [];

    /// <summary>Gets each risk group but the lowest, against that.</summary>
    public ImmutableArray<Effect> RiskGroups => plan.RiskGroups is { } groups ? Read(groups.Fit) : [];

    public ImmutableArray<SubgroupEffect> Subgroups =>
    [
        .. plan.Subgroups.Select(group => new SubgroupEffect(group.Variable, group.Label, Read(group.Fit)[0],
            group.Fit.IsSmall(totals) ? null : group.Figure.Read(totals, overlap))),
    ];

    /// <summary>Gets the curve of each risk group, from the lowest risk; empty in other tasks.</summary>
    public ImmutableArray<RiskCurve> Curves => plan.RiskGroups is not { } groups ? []
        : [.. Enumerable.Range(0, groups.Count).Select(i =>
            new RiskCurve(NameGroup(i, groups.Count), Round(groups.CountGroup(totals, i)), groups.ReadSurvival(totals, i, overlap)))];

    /// <summary>Gets the log-rank test of the risk groups, stratified by hospital; null if it would be mostly noise.</summary>
    public (double ChiSquared, int Freedom, double P)? LogRank =>
        plan.RiskGroups is { } groups && groups.Fit.ReadScoreTest(totals, overlap) is { } value
        ? (value, groups.Count - 1, SpecialFunctions.GammaUpperRegularized((groups.Count - 1) / 2.0, value / 2)) : null;

    /// <summary>Reads those of the training hospitals, and then those of the hospitals that only test.</summary>
    public static ImmutableArray<TalliedEffects> List(ReportModel report) => report.Analysed is not { } figures ? [] :
    [
        new(report.Protocol, figures.Totals, figures.Overlap, figures.Patients, isExternal: false),
        .. figures.ExternalTotals is { } external ? [new(report.Protocol, external, 1, (int)figures.Tally.External.Sum(h => h.Patients),
            isExternal: true)] : Array.Empty<TalliedEffects>(),
    ];

    private static GroupSize Round((double Patients, double Events) count) =>
        new((int)Math.Round(Math.Max(0, count.Patients)), (int)Math.Round(Math.Clamp(count.Events, 0, Math.Max(0, count.Patients))));

    private static string NameGroup(int group, int groups) => group == 0 ? "Low risk" : group == groups - 1 ? "High risk"
        : groups == 3 ? "Intermediate risk" : group == 1 ? "Low-intermediate risk" : "High-intermediate risk";

    private ImmutableArray<Effect> Read(StratifiedFit fit)
    {
        var (found, size) = (fit.Read(totals, overlap), fit.IsSmall(totals) ? null : Count(fit));
        return [.. fit.Terms.Select(Name).Select((term, i) => new Effect(term.Name, term.Unit, found[i], size))];
    }

    /// <summary>Fits that may have all patients get the same numbers, although each has counted them with its own noise.</summary>
    private GroupSize Count(StratifiedFit fit)
    {
        bool HasAll(StratifiedFit other) => other.Count(totals).Patients > tested - (4 * totals.CountNoise);
        return !HasAll(fit) ? Round(fit.Count(totals))
            : Round((tested, new[] { plan.RiskGroups?.Fit }.Concat(plan.Alone).Append(fit).OfType<StratifiedFit>().First(HasAll)
            .Count(totals).Events));
    }

    private (string Name, string Unit) Name(FitTerm term) => term switch
    {
        { Variable: null, Level: 0 } => (ReportFormat.Capital(ScoreName), "per standard deviation"),
        { Variable: null } => (NameGroup(term.Level, plan.RiskGroups!.Count), "against low risk"),
        { Variable: { Type: VariableType.Number } number } =>
            (number.Name, $"per {number.Spread} {(number.Unit.Length > 0 ? number.Unit : "units")}"),
        { Variable: var code } => (code.Name, $"{code.Codes[term.Level]} against {code.Codes[0]}"),
    };
}
