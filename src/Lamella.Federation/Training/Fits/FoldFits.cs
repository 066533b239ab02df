namespace Lamella.Federation;

/// <summary>
/// Numbers the fits of a masked regression: first the fit on all training patients, then the folds of each seed of a cross-validation.
/// </summary>
internal static class FoldFits
{
    /// <summary>Gets the number of folds of a seed; 0 without cross-validation.</summary>
    public static int FoldsOf(StudyProtocol protocol) => (protocol.Split as CrossValidation)?.Folds ?? 0;

    /// <summary>Gets the number of fits.</summary>
    public static int Count(StudyProtocol protocol)
    {
        if (!AveragesFolds(protocol))
            return 1 + (protocol.Seeds.Length * FoldsOf(protocol));
        return protocol.Plan.Methods.Max(method => method.RidgeChoice?.FitCount) ?? FoldsOf(protocol);
    }

    /// <summary>Gets whether a model is the mean of its folds' models. It then has no final fit, and a run for each seed.</summary>
    internal static bool AveragesFolds(StudyProtocol protocol) => protocol.Plan.Methods.Any(m => m.AveragesFolds);

    /// <summary>Gets the number of heads whose outputs a finished model averages.</summary>
    internal static int CountMembers(StudyProtocol model)
    {
        if (model.Model.Members is { } members)
            return members;

        // A retired study has no plan, and its passport must still predict.
        var averages = model.IsRetired ? model.Strategies.Any(s => s is not LbfgsSpec { ChooseRidge: not true }) : AveragesFolds(model);
        return averages && model.Split is CrossValidation folds ? folds.Folds : 1;
    }

    /// <summary>Gets the fit that leaves out a fold of a seed.</summary>
    public static int IndexOf(StudyProtocol protocol, ulong seed, int fold) =>
        1 + (protocol.Seeds.IndexOf(seed) * FoldsOf(protocol)) + fold;

    /// <summary>Gets the run that trains the fits of another; null if the run trains its own.</summary>
    public static RunId? FindLeader(StudyProtocol study, RunId run) =>
        study.Plan[run.Strategy].SharesFits && study.Seeds.Min() is var first && first != run.Seed ? run with { Seed = first } : null;

    /// <summary>Gets the number of a strategy's runs that have rounds.</summary>
    public static int CountTrainedRuns(StudyProtocol study, string strategy) => study.Plan[strategy].TrainedRuns;
}
