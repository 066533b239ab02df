namespace Lamella.Evidence;

/// <summary>Tells overfitting from unfinished training, and advises only what this study can do.</summary>
internal static class TrainingAdvice
{
    /// <summary>How many times its loss on training patients a model must have on others to count as overfitted.</summary>
    private const double MinGap = 2;

    /// <summary>
    /// Gets whether a strategy's models fit their training patients far better than new ones, and those no better than untrained.
    /// </summary>
    public static bool IsOverfitted(ReportModel model, string strategy)
    {
        var curves =
            model.Curves.Where(p => p.Arm == ArmNames.Federated && p.Strategy == strategy && p.Loss is not null).GroupBy(p => p.Seed)
            .ToList();
        if (curves.Count == 0 || model.Protocol.Training.EarlyStopping is not null || model.Protocol.Plan[strategy].IsRegression)
            return false;
        var (first, last) = (curves.Average(c => c.First().Loss), curves.Average(c => c.Last().Loss));
        double? Tested(string metric) => model.Results.Runs.Where(r => r.Arm == ArmNames.Federated && r.Strategy == strategy)
            .SelectMany(r => r.Metrics).Where(m => m.Name == metric && ScopeNames.SiteOf(m.Scope) is not null).Average(m => m.Value);

        // Test patients have no partial likelihood; but halving it takes an almost perfect ranking.
        return model.Protocol.Task switch
        {
            SurvivalTask => first > MinGap * last && Tested(MetricNames.CIndex) < 0.8,
            RegressionTask => Tested(MetricNames.R2) < 0 && Tested(MetricNames.Mae) is var error && error * error > MinGap * last,
            _ => Tested(MetricNames.LogLoss) is var loss && loss > MinGap * last && loss > first,
        };
    }

    /// <summary>Marks the comparisons of overfitted models, for which more rounds are no remedy.</summary>
    public static ReportModel MarkOverfitted(ReportModel model)
    {
        var overfitted = model.Protocol.Strategies.Select(s => s.Name).Where(name => IsOverfitted(model, name)).ToList();
        var marked = model.Comparisons.Comparisons.Select(c => overfitted.Contains(c.Strategy) ? c with { IsOverfitted = true } : c);
        return model with { Comparisons = model.Comparisons with { Comparisons = [.. marked] } };
    }

    /// <summary>Says that a model overfits, and what helps.</summary>
    public static string ForOverfitted(StudyProtocol protocol) =>
        "The model overfits: it has learned its training patients by heart, and more rounds would make it worse. "
        + (!protocol.Training.KeepLocal.IsEmpty || protocol.Plan.Methods.Any(m => m.TrainsInTurn) ? "Lower training.rounds."
            : $"Add earlyStopping: {{{(protocol.Split.ValidationShare is null ? "share: 0.2, " : "")}patience: 5}} to its training.");

    /// <summary>Says why a comparison with the hospitals' own models has no answer yet, and what helps.</summary>
    public static string ForUnfinished(StudyProtocol study, ArmComparison mean)
    {
        if (mean.IsOverfitted is true)
            return ForOverfitted(study.ForModel(mean.Strategy));
        var method = study.Plan[mean.Strategy];
        var (rounds, setting) = (RunLength.Visits(study, method.Spec), study.RoundsPathOf(method.Spec));
        if (!method.IsRegression)
            return $"Training had not come to its end, so the difference may be due to the learning rate. Raise {setting}, or try another "
                + "learningRate.";
        return $"Training had not come to its end: the regression had not converged after {rounds} rounds. "
            + (rounds >= LbfgsSpec.MaxRounds ? "Check the scale of its numbers (typical and spread), or raise the strategy\u2019s ridge."
                : method.EndsWhenConverged ? $"Raise {setting}, up to {LbfgsSpec.MaxRounds}."
                : $"Raise {setting}, up to {LbfgsSpec.MaxRounds}. A hospital needs more training patients than all regressions have "
                    + "rounds; if that leaves no room, raise the strategy\u2019s ridge, or give the smallest hospital role: external.");
    }

    /// <summary>Says what the learning curves show about the main model; null if there is nothing to say.</summary>
    public static string? Describe(ReportView view)
    {
        var curves = view.Model.Curves.Where(p => p.Arm == ArmNames.Federated && p.Strategy == view.Main && p.ValidationLoss is not null)
            .GroupBy(p => p.Seed).ToList();
        if (view.Protocol.Training.EarlyStopping is null || curves.Count == 0)
            return null;
        if (FoldFits.AveragesFolds(view.Protocol))
            return "The network of each fold was kept at the round with its lowest validation loss. The federated curves are means over "
                + "the folds; the others show the first fold.";

        // A round judges the model of the one before.
        var kept = curves.ConvertAll(c => c.MinBy(p => p.ValidationLoss)!.Round - 1);
        var rose = curves.Count(c => c.Last().ValidationLoss > 1.1 * c.Min(p => p.ValidationLoss));
        return $"Early stopping kept the model of the round with the lowest validation loss; by seed: {string.Join(", ", kept)}."
            + (2 * rose > curves.Count ? " Later rounds overfitted and were discarded, so more rounds would not help." : "");
    }
}
