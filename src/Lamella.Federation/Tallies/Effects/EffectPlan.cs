namespace Lamella.Federation;

/// <summary>Lists the small regressions and subgroups that a protocol's analyses declare for a model.</summary>
internal sealed class EffectPlan
{
    private readonly StudyProtocol model;
    private readonly ImmutableArray<string> analysedVariables;

    /// <summary>The score that gets a ratio: that of the slides, or else the model's.</summary>
    private readonly FoldScale ratioScore;

    public EffectPlan(StudyProtocol model, StratifiedMetrics metrics)
    {
        this.model = model;
        var analyses = model.Analyses!;
        analysedVariables = analyses.ListVariables();
        ratioScore = NeedsSlideScores ? FoldScale.OfSlides(model, output: 0) : FoldScale.OfModel(model);

        var covariates = (analyses.AdjustFor ?? []).Select(FindVariable).ToList();
        Alone = [.. CreateUnivariableFits(covariates)];
        if (Alone.Length > 1)
            Adjusted = CreateFit("adjusted", HasSlideScore, covariates);

        Subgroups = [.. (analyses.Subgroups ?? []).SelectMany(spec => Subgroup.List(model, spec, ratioScore, metrics))];
        if (model.Task is SurvivalTask)
            RiskGroups = new RiskGroups(model);
    }

    /// <summary>Gets whether ratios are about the part of the score that comes from the slides, and not about the whole score.</summary>
    public bool HasSlideScore => model.Analyses!.AdjustFor is not null && model.Inputs.Bags is not null;

    /// <summary>Gets whether that part differs from the whole score, so that patients are scored again without clinical values.</summary>
    public bool NeedsSlideScores => HasSlideScore && !model.Inputs.Clinical.IsEmpty;

    /// <summary>Gets a regression on the score of the slides, if there is one, and then one on each variable.</summary>
    public ImmutableArray<StratifiedFit> Alone { get; }

    /// <summary>Gets the regression on all of these; null with fewer than two.</summary>
    public StratifiedFit? Adjusted { get; }

    public ImmutableArray<Subgroup> Subgroups { get; }

    public RiskGroups? RiskGroups { get; init; }

    public IEnumerable<Tally> Declare()
    {
        List<Tally> tallies = HasSlideScore || !Subgroups.IsEmpty ? [.. ratioScore.Declare()] : [];
        tallies.AddRange(Alone.SelectMany(fit => fit.Declare()));
        if (Adjusted is not null)
            tallies.AddRange(Adjusted.Declare());
        if (RiskGroups is not null)
            tallies.AddRange(RiskGroups.Declare());
        tallies.AddRange(Subgroups.SelectMany(group => group.Declare()));
        return tallies;
    }

    private Variable FindVariable(string name) => CodeLevels.Of(model, name).Variable;

    private IEnumerable<StratifiedFit> CreateUnivariableFits(List<Variable> covariates)
    {
        if (HasSlideScore)
            yield return CreateFit("slides", hasScore: true, covariates: []);
        foreach (var covariate in covariates)
            yield return CreateFit($"alone:{covariate.Name}", hasScore: false, [covariate]);
    }

    private StratifiedFit CreateFit(string name, bool hasScore, List<Variable> covariates)
    {
        var terms = new List<FitTerm>();
        if (hasScore)
            terms.Add(FitTerm.Score);
        terms.AddRange(covariates.SelectMany(ClinicalTerms.List));
        return new StratifiedFit(name, model, [.. terms], (patients, earlier) => ListDesignRows(patients, earlier, hasScore, covariates));
    }

    private IEnumerable<double[]?> ListDesignRows(TalliedPatients patients, TallyTotals earlier, bool hasScore, List<Variable> covariates)
    {
        var scores = hasScore ? ratioScore.Standardise(patients, earlier) : null;
        for (var row = 0; row < patients.Scored.Count; row++)
            yield return GetDesignRow(patients, row, scores?[row], covariates);
    }

    /// <summary>Gets a patient's terms; null if she lacks a variable, since the fit is a complete-case analysis.</summary>
    private double[]? GetDesignRow(TalliedPatients patients, int row, double? score, List<Variable> covariates)
    {
        var values = new List<double>();
        if (score is not null)
            values.Add(score.Value);
        foreach (var covariate in covariates)
        {
            var value = patients.Analysed[row][analysedVariables.IndexOf(covariate.Name)];
            var terms = ClinicalTerms.Encode(covariate, value);
            if (terms is null)
                return null;
            values.AddRange(terms);
        }

        return [.. values];
    }
}
