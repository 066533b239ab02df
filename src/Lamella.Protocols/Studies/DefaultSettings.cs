namespace Lamella.Protocols;

/// <summary>
/// Gives a new protocol what a draft has for the keys that it omits. A key that would have no effect stays out, as it does in a draft.
/// </summary>
internal static class DefaultSettings
{
    /// <summary>A difference in the study's metric that does not matter.</summary>
    private const double Margin = 0.05;

    /// <summary>
    /// A patient adds about ten times as much to the curvature of the squared error as to that of the logistic loss. So a gradient that is
    /// ten times as large in square leaves the weights equally far from the optimum.
    /// </summary>
    private const double NumberTolerance = 10;

    public static StudyProtocol Apply(StudyProtocol study)
    {
        var analyses = study.Analyses ?? new AnalysesSpec();
        study = study with
        {
            SecureAggregation = study.SecureAggregation ?? new SecureAggregationSpec(),
            Analyses = analyses with { Version = AnalysesSpec.NewestVersion, Exact = null },
            Strategies = [.. study.Strategies.Select(AddBlend)],
            Stain = study.Stain ?? ChooseStain(study),
        };

        // A finished model reads its inputs as its own study did.
        return study.IsEvaluation ? study : AddTraining(study);
    }

    private static StudyProtocol AddTraining(StudyProtocol study) => study with
    {
        Inputs = AddScale(study),
        Strategies = [.. study.Strategies.Select(strategy => AddTolerance(study, strategy))],
        SecureAggregation = AddRareCodes(study, study.SecureAggregation!),
        Analyses = AddCounts(study, study.Analyses!),
        Reporting = study.Reporting with { Verdict = study.Reporting.Verdict ?? new VerdictSpec { Margin = Margin } },
    };

    private static string? ChooseStain(StudyProtocol study)
    {
        if (study.Inputs.Bags is null)
            return null;

        // A finished model that names no stain was trained on all, and a criterion on the stain chooses for itself.
        var hasCriterion = (study.Include ?? []).Any(criterion => criterion.Variable == Stains.Column);
        return study.IsEvaluation || hasCriterion ? Stains.Any : Stains.Routine;
    }

    private static StrategySpec AddBlend(StrategySpec strategy) =>
        strategy is LbfgsSpec { ChooseRidge: true, BlendRidge: null } regression ? regression with { BlendRidge = true } : strategy;

    private static StrategySpec AddTolerance(StudyProtocol study, StrategySpec strategy)
    {
        if (strategy is not LbfgsSpec { Tolerance: null } regression || study.Task is not RegressionTask)
            return strategy;
        var readsSlides = study.ForModel(strategy.Name).Inputs.Bags is not null;
        return readsSlides ? regression with { Tolerance = NumberTolerance } : strategy;
    }

    private static InputSpec AddScale(StudyProtocol study)
    {
        var inputs = study.Inputs;
        if (inputs.StatesScale || inputs.Clinical.IsEmpty)
            return inputs;
        var numbers = study.Dictionary.Where(variable => variable.Type == VariableType.Number && inputs.Clinical.Contains(variable.Name));
        var areDeclared = numbers.All(variable => variable is { Typical: not null, Spread: not null });
        return areDeclared ? inputs with { Standardise = Standardisation.Declared } : inputs;
    }

    private static SecureAggregationSpec AddRareCodes(StudyProtocol study, SecureAggregationSpec masks)
    {
        // Codes are counted only under perturbation.
        if (!masks.Blur || study.Inputs.Clinical.IsEmpty)
            return masks;
        masks = masks with { CommonCode = masks.CommonCode ?? RareCodes.MinCommon };
        var canMerge = MergedCodes.ListMergeable(study.Dictionary, study.Inputs.Clinical).Any();
        return canMerge ? masks with { MergeRareCodes = masks.MergeRareCodes ?? true } : masks;
    }

    private static AnalysesSpec AddCounts(StudyProtocol study, AnalysesSpec analyses)
    {
        if (study.Task is RegressionTask)
            analyses = analyses with { CountOutliers = analyses.CountOutliers ?? true };
        if (study is { Privacy: not null, Task: RegressionTask or SurvivalTask })
            analyses = analyses with { MeasureScale = analyses.MeasureScale ?? true };

        // Only slides that Lamella extracts can be corrected in it.
        if (study.Inputs.Bags?.Extraction is not null)
            analyses = analyses with { CountCorrections = analyses.CountCorrections ?? true };
        return analyses;
    }
}
