using MathNet.Numerics;

namespace Lamella.Evidence;

/// <summary>Names the ratios, subgroups and risk groups of a group of patients.</summary>
/// <param name="fit">Fits one of the plan's regressions.</param>
internal sealed class EffectsReader(GroupEstimates group, Func<StratifiedFit, FitResult> fit)
{
    private readonly EffectPlan plan = group.Plan.Effects;
    private readonly RiskDivision? division = group.Totals.Division;

    private string ScoreName => plan.HasSlideScore ? "slide score" : "model\u2019s score";

    /// <summary>Gets the names of the risk groups that have totals.</summary>
    private List<string> GroupNames => division?.Filled.ConvertAll(place => NameGroups(group)[place]) ?? [];

    /// <summary>The upper tail of the chi-squared distribution is the regularised gamma function Q(freedom / 2, x / 2).</summary>
    public static double GetP(double chiSquared, int freedom) =>
        SpecialFunctions.GammaUpperRegularized(freedom / 2.0, Math.Max(0, chiSquared) / 2);

    /// <summary>Creates the curve of a risk group that has totals.</summary>
    /// <param name="filled">Its place among these.</param>
    public static RiskCurve CreateCurve(GroupEstimates group, int filled, GroupSize size, List<SurvivalPoint> points)
    {
        var place = group.Totals.Division!.Filled[filled];
        return new RiskCurve(NameGroups(group)[place], size, points) { Place = place };
    }

    /// <summary>Names all risk groups. Those that are cut again validate no cut-off, so their names state no risk.</summary>
    public static string[] NameGroups(int count, bool isCutAgain) => (count, isCutAgain) switch
    {
        (2, false) => ["Low risk", "High risk"],
        (3, false) => ["Low risk", "Intermediate risk", "High risk"],
        (_, false) => ["Low risk", "Low-intermediate risk", "High-intermediate risk", "High risk"],
        (2, true) => ["Lower half", "Upper half"],
        (3, true) => ["Lowest third", "Middle third", "Highest third"],
        (_, true) => ["Lowest quarter", "Second quarter", "Third quarter", "Highest quarter"],
    };

    /// <summary>Gets the findings of a group without any regression.</summary>
    public static EffectFindings CreateEmpty(GroupEstimates group) => new()
    {
        Group = group.Group,
        Hospitals = group.Hospitals,
        RatioName = ReportFormat.RatioName(group.Model.Task),
        VarianceFactor = group.VarianceFactor,
    };

    /// <summary>Reads all but the survival curves.</summary>
    /// <param name="whyWithheld">The reasons for which a ratio is null.</param>
    public EffectFindings Read(string whyWithheld)
    {
        var effects = CreateEmpty(group) with
        {
            ScoreName = ScoreName,
            HasSlideScore = plan.HasSlideScore,
            WhyWithheld = whyWithheld,
            Alone = [.. plan.Alone.SelectMany(one => ReadTerms(one))],
            Adjusted = ReadTerms(plan.Adjusted),
            Subgroups = [.. plan.Subgroups.Select(ReadSubgroup)],
        };
        if (division is null)
            return effects;

        var freedom = GroupNames.Count - 1;
        var chiSquared = plan.RiskGroups!.Fit.ReadScoreTest(group.Totals, group.VarianceFactor, freedom);
        return effects with
        {
            RiskGroups = ReadTerms(plan.RiskGroups.Fit, freedom),
            RiskCuts = division.IsCutAgain ? null : division.Cuts,
            SmallGroups = [.. NameGroups(group).Except(GroupNames).Select(name => new SmallRiskGroup(name, Patients: null))],
            LogRank = chiSquared is { } tested ? new LogRankTest(tested, freedom, GetP(tested, freedom)) : null,
        };
    }

    private static string[] NameGroups(GroupEstimates group) =>
        NameGroups(group.Plan.Effects.RiskGroups!.Count, group.Totals.Division!.IsCutAgain);

    private ImmutableArray<Effect> ReadTerms(StratifiedFit? declared, int maxTerms = int.MaxValue)
    {
        if (declared is null)
            return [];

        var result = fit(declared);
        var effects = new List<Effect>();
        foreach (var (term, coefficient) in declared.Terms.Zip(result.Coefficients).Take(maxTerms))
            effects.Add(CreateEffect(term, coefficient, result.Size));
        return [.. effects];
    }

    private Effect CreateEffect(FitTerm term, Estimate? coefficient, GroupSize? size)
    {
        var (name, unit) = NameTerm(term);
        return new Effect(name, unit, coefficient?.Value, coefficient?.StandardError, size);
    }

    private SubgroupEffect ReadSubgroup(Subgroup subgroup)
    {
        var result = fit(subgroup.Fit);
        var score = CreateEffect(FitTerm.Score, result.Coefficients[0], result.Size);
        if (subgroup.Figure.Read(group.Totals, group.VarianceFactor) is not { } figure || result.Counted is not { } size)
            return new SubgroupEffect(subgroup.Variable.Name, subgroup.Label, score, Figure: null);

        var events = Math.Max(2, size.Events!.Value);
        var others = Math.Max(2, size.Patients - size.Events.Value);
        var share = figure with { Value = Math.Max(0, figure.Value), ClassSizes = [(events, others)] };
        return new SubgroupEffect(subgroup.Variable.Name, subgroup.Label, score, MeanInterval.Of(share));
    }

    private (string Name, string Unit) NameTerm(FitTerm term)
    {
        if (term == FitTerm.Score)
            return (ReportFormat.Capital(ScoreName), "per standard deviation");
        if (term.Variable is not { } variable)
            return (GroupNames[term.Level], $"against {GroupNames[0].ToLowerInvariant()}");
        if (variable.Type != VariableType.Number)
            return (variable.Name, $"{variable.Codes[term.Level]} against {variable.Codes[0]}");

        var unit = new StudyWords(group.Model).UnitOf(variable.Name);
        return (variable.Name, unit.Length > 0 ? $"per {variable.Spread} {unit}" : $"per increase of {variable.Spread}");
    }
}

/// <summary>The coefficients of a small regression, each null if it is not determined.</summary>
/// <param name="Counted">About its patients and events; null if they are too few for any figure.</param>
internal sealed record FitResult(ImmutableArray<Estimate?> Coefficients, GroupSize? Counted)
{
    /// <summary>Gets the size that the report shows; null if it is withheld.</summary>
    public GroupSize? Size { get; init; } = Counted;
}
