namespace Lamella.Evidence;

/// <summary>Tells overfitting from unfinished training, and advises only what this study can do.</summary>
internal static class TrainingAdvice
{
    /// <summary>How many times its loss on training patients a model must have on others to count as overfitted.</summary>
    private const double MinGap = 2;

    /// <summary>A survival model that ranks its test patients this well has not overfitted.</summary>
    private const double GoodConcordance = 0.8;

    /// <summary>A validation loss has risen again if it ends this many times above its lowest value.</summary>
    private const double MinRise = 1.1;

    /// <summary>
    /// Gets whether a strategy's models fit their training patients far better than new ones, and those no better than untrained.
    /// </summary>
    public static bool IsOverfitted(ReportModel model, string strategy)
    {
        var curves = ListCurves(model.Course, strategy, point => point.Loss);
        if (curves.Count == 0 || model.Protocol.Training.EarlyStopping is not null || model.Protocol.Plan[strategy].IsRegression)
            return false;

        // The exponential loss has an offset that depends on the unit of time, so the ratio of two such losses says nothing.
        if (model.Protocol.Task is SurvivalTask { Loss: CoxLoss.Exponential })
            return false;

        var firstLoss = curves.Average(curve => curve.First().Loss);
        var lastLoss = curves.Average(curve => curve.Last().Loss);

        // Test patients have no partial likelihood; but halving it takes an almost perfect ranking.
        if (model.Protocol.Task is SurvivalTask)
            return firstLoss > MinGap * lastLoss && GetTestMean(model, strategy, MetricNames.CIndex) < GoodConcordance;
        if (model.Protocol.Task is RegressionTask)
        {
            var error = GetTestMean(model, strategy, MetricNames.Mae);
            return GetTestMean(model, strategy, MetricNames.R2) < 0 && error * error > MinGap * lastLoss;
        }

        var testLoss = GetTestMean(model, strategy, MetricNames.LogLoss);
        return testLoss > MinGap * lastLoss && testLoss > firstLoss;
    }

    /// <summary>Warns of a local regression that gradient steps have hardly moved. Between hospitals, the verdict says so.</summary>
    public static string? ForUntrainedRegression(ReportView view)
    {
        var protocol = view.Protocol;
        if (!view.IsLocal || !protocol.Model.Blocks.IsEmpty || protocol.Plan.Methods[0].IsRegression || protocol.Start is not null)
            return null;

        var curves = ListCurves(view.Course, view.Findings.Model, point => point.Loss);
        if (!curves.Exists(curve => Convergence.IsReached([.. curve.Select(point => point.Loss)], validation: []) is false))
            return null;
        return "The regression was trained in small steps, and had not converged when they ended. Its figures say little about the "
            + "data. Fit it with the strategy lbfgs, or raise its learningRate.";
    }

    /// <summary>Says that a model overfits, and what helps.</summary>
    public static string ForOverfitted(StudyProtocol protocol)
    {
        const string Finding = "The model overfits: it has learned its training patients by heart, and more rounds would make it worse.";

        // A fold of a small study has too few events for early stopping.
        if (protocol.Split is CrossValidation && protocol.Training.Optimiser.WeightDecay > 0)
            return $"{Finding} Double its optimiser\u2019s weightDecay, and halve the learningRate.";

        var setting = protocol.Split.ValidationShare is null ? "{share: 0.2, patience: 5}" : "{patience: 5}";
        return $"{Finding} Add earlyStopping: {setting} to its training.";
    }

    /// <summary>Says why a comparison with the hospitals' own models has no answer yet, and what helps.</summary>
    public static string ForUnfinished(StudyProtocol study, ArmDifference difference)
    {
        var method = study.Plan[difference.Strategy];
        var setting = study.RoundsPathOf(method.Spec);
        var rounds = RunLength.Visits(study, method.Spec);
        var finding = $"Training had not come to its end: the regression had not converged after {rounds} rounds.";
        if (rounds >= LbfgsSpec.MaxRounds)
            return $"{finding} Check the scale of its numbers (typical and spread), or raise the strategy\u2019s ridge.";

        var advice = $"{finding} Raise {setting}, up to {LbfgsSpec.MaxRounds}.";
        if (method.EndsWhenConverged)
            return advice;
        return $"{advice} A hospital needs more training patients than all regressions have rounds; if that leaves no room, raise the "
            + "strategy\u2019s ridge, or give the smallest hospital role: external.";
    }

    /// <summary>Says what the learning curves show about the main model; null if there is nothing to say.</summary>
    public static string? Describe(ReportView view)
    {
        var curves = ListCurves(view.Course, view.Findings.Model, point => point.ValidationLoss);
        if (view.Protocol.Training.EarlyStopping is null || curves.Count == 0)
            return null;
        if (FoldFits.AveragesFolds(view.Protocol))
        {
            var shown = view.IsLocal ? "" : " The federated curves are means over the folds; the others show the first fold.";
            return $"The network of each fold was kept at the round with its lowest validation loss.{shown}";
        }

        // A round judges the model of the one before.
        var keptRounds = curves.Select(curve => curve.MinBy(point => point.ValidationLoss)!.Round - 1);
        var text = $"Early stopping kept the model of the round with the lowest validation loss; by seed: {string.Join(", ", keptRounds)}.";
        var risen = curves.Count(curve => curve.Last().ValidationLoss > MinRise * curve.Min(point => point.ValidationLoss));
        if (2 * risen > curves.Count)
            text += " Later rounds overfitted and were discarded, so more rounds would not help.";
        return text;
    }

    /// <summary>Lists the federated curve of a loss under each seed.</summary>
    private static List<IGrouping<ulong, LearningCurvePoint>> ListCurves(StudyCourse course, string? strategy,
        Func<LearningCurvePoint, double?> getLoss)
    {
        var federated = course.Curves.Where(point => point.ArmId == ArmId.Federated(strategy));
        return [.. federated.Where(point => getLoss(point) is not null).GroupBy(point => point.Seed)];
    }

    /// <summary>Gets a metric's mean over hospitals and seeds.</summary>
    private static double? GetTestMean(ReportModel model, string strategy, string metric) => model.Results.Runs
        .Where(run => run.ArmId == ArmId.Federated(strategy))
        .SelectMany(run => run.ListAtHospitals(metric))
        .Average(result => result.Value);
}
