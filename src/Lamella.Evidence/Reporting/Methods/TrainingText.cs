namespace Lamella.Evidence;

/// <summary>Describes how the federated models and those that they are compared with were trained.</summary>
internal static class TrainingText
{
    /// <summary>Describes federated training: what all strategies share, then each strategy.</summary>
    public static IEnumerable<string> Federated(ReportView view)
    {
        var (p, t) = (view.Protocol, view.Protocol.Training);
        if (p.Start is { } start)
            yield return $"{(p.IsEvaluation ? "The study trained nothing: it tested" : "Training started from")} a finished model, whose "
                + $"weights have the SHA-256 {start.Model}.";
        if (p.Plan.Guarantee is not null)
            yield return "The federated model was trained with noise; see Privacy.";
        if (p.IsEvaluation || p.Plan.Guarantee is not null)
            yield break;
        if (p.Plan.HasNetwork)
        {
            yield return $"Federated training took {(t.EarlyStopping is null ? "" : "at most ")}{ReportFormat.Count(t.Rounds, "round")} "
                + $"of {Length(t)} at each hospital, with batches "
                + $"of {ReportFormat.Count(t.Batch, "patient")}{(t.Accumulate > 1 ? $", {t.Accumulate} batches a step" : "")}. "
                + (t.TilesPerStep is { } tiles ? $"A step saw at most {tiles:#,0} tiles of a patient, drawn at random. " : "")
                + $"Optimiser: {Optimiser(t.Optimiser)}; its state is {(t.Optimiser.KeepState ? "kept" : "reset")} between rounds."
                + (t.ClipGradient > 0 ? $" Gradients were clipped to norm {t.ClipGradient}." : "")
                + (t.UpdatePrecision == UpdatePrecision.Bfloat16 ? " Updates were sent in bfloat16, with error feedback." : "");
            if (t.EarlyStopping is { } stopping)
                yield return (p.Split is CrossValidation
                    ? $"In each fold, {100 * stopping.Share:0.#} % of its training patients only validated. "
                        : stopping.Share > 0 ? $"Each hospital set aside {100 * stopping.Share:0.#} % of its training patients. " : "")
                    + $"Training stopped when the mean loss on the validation patients had not improved for "
                    + ReportFormat.Count(stopping.Patience, "round")
                    + (stopping.MinRounds is { } first ? $", but not before round {first}" : "")
                    + ", and the model of the best round was used.";
        }

        foreach (var method in p.Plan.Methods)
            yield return $"{method.Name}: {method.Spec.Describe()}{(method.IsRegression ? OfRegression(method) : OfSteps(method.Spec))}.";

        if (p.Tune is { } tune)
            yield return $"The settings of each model were chosen on its training patients, by cross-validation with {tune.Folds} folds, "
                + $"between those described here and: {string.Join("; ", tune.Settings.Select(s => s.Name))}. The first was taken that was "
                + "not worse than the best by more than the standard error of their difference in mean loss. " + Chosen(view, tune);
        if (p.Aggregation is { } rule)
            yield return "The hospitals\u2019 updates were combined by " + rule switch
            {
                MedianSpec => "their median (Yin et al. 2018).",
                TrimmedMeanSpec r => $"their mean without the {100 * r.Trim:0.#} % largest and smallest values (Yin et al. 2018).",
                KrumSpec r => $"Krum (Blanchard et al. 2017) against {r.Hostile} hostile sites, {r.Keep} kept.",
                _ => "their weighted mean after clipping of their norms (Sun et al. 2019).",
            };
    }

    /// <summary>Describes the other models with their own budget.</summary>
    public static IEnumerable<string> Baselines(ReportView view)
    {
        var (p, b) = (view.Protocol, view.Basis.GetBaselines(view.Protocol));
        if (p.IsEvaluation)
            yield break;
        string[] names = [.. b.Local || b.Ensemble ? ["each hospital\u2019s own model"] : Array.Empty<string>(),
            .. b.Pooled ? ["a model of all hospitals\u2019 pooled patients"] : Array.Empty<string>()];
        if (names.Length > 0)
        {
            var start = $"For comparison, {string.Join(" and ", names)} {(names.Length > 1 ? "were" : "was")} ";
            yield return p.Plan.HasRegression
                ? start + "fitted as " + (p.Plan.Guarantee is not null ? "a ridge regression"
                        : $"the same regression with the same {(p.Plan.Methods[0].ChoosesRidge ? "choice of penalties" : "penalty")}")
                    + (p.Plan.PerturbsGradients ? ", on all columns and without secret weights or noise" : "")
                    + (p.Plan.Methods[0].ChoosesRidge ? "." : ", until no weight changed by more than 1e-7.")
                : start + $"trained from the same initial weights with the same loss: {Budget(p)}, with batches of "
                    + $"{ReportFormat.Count(b.Batch > 0 ? b.Batch : p.Training.Batch, "patient")}; optimiser: "
                    + $"{Optimiser(b.Optimiser ?? p.Training.Optimiser)}"
                    + (p.Training.EarlyStopping is null ? "." : "; stopped by the same rule.");
        }

        if (b.Ensemble)
            yield return "The ensemble is the mean of the predictions of the hospitals\u2019 own models"
                + (p.Task is SurvivalTask ? ", each standardised on the patients on whom it was trained." : ".");
        if (b.FineTuned is true)
            yield return "Each hospital also adapted the federated model to its own training patients, and tested it on its own test "
                + "patients. " + (p.Plan.HasRegression
                    ? "A regression was fitted to them, with the same penalty on the distance from the federated weights."
                    : $"It took {BaselineSpec.FineTuningPasses} passes at {BaselineSpec.FineTuningRate} times the learning rate.");
        if (b.LeftOut is true)
            yield return "For each hospital, a federated model was also trained without it, and tested on its test patients.";
        yield return p.Plan.Guarantee is not null ? "Only the federated model was trained with noise."
            : !p.Plan.HasNetwork && p.Plan.PerturbsGradients
            ? "A seed decides who is in the test set, unless the tables do; secret weights are the same under all seeds."
            : !p.Plan.HasNetwork
            ? "Such a fit has no chance in it; seeds differ only where the split does."
            : "A seed decides the initial weights, the order of the patients and dropout"
                + (p.Split is SeededSplit { Seed: null } or FoldSplit or CrossValidation ? ", and who is in the test set." : ".");
    }

    /// <summary>Says what each model chose, and where the last setting was often best, so that a further one may be better.</summary>
    private static string Chosen(ReportView view, TuneSpec tune)
    {
        var chosen = view.Model.Results.Runs.Where(r => r.Setting is not null)
            .GroupBy(r => (r.Arm, r.Strategy)).OrderBy(a => ArmNames.OrderOf(a.Key.Arm))
            .Select(a => $"{view.ArmName(a.Key.Arm, a.Key.Strategy)}: " + string.Join(", ", a.CountBy(r => r.Setting!)
                .OrderByDescending(s => s.Value).Select(s => $"{s.Key} ({ReportFormat.Count(s.Value, "seed")})"))).ToList();
        var last = view.Model.Results.Runs.Count(r => r.Arm == ArmNames.Federated && r.Setting == tune.Settings[^1].Name);
        return (chosen.Count == 0 ? "" : $"Chosen: {string.Join("; ", chosen)}.")
            + (2 * last > view.Model.Results.Runs.Count(r => r.Arm == ArmNames.Federated)
                ? " The last setting was chosen most often; a further one might do better." : "");
    }

    private static string Length(TrainingSpec t) => t.RoundSteps > 0 ? ReportFormat.Count(t.RoundSteps, "step")
        : $"{ReportFormat.Count(t.RoundEpochs, "pass", "passes")} over the training patients";

    private static string Budget(StudyProtocol p) => p.Baselines.Epochs > 0
        ? $"{ReportFormat.Count(p.Baselines.Epochs, "pass", "passes")} over the training patients"
        : $"{ReportFormat.Count(p.Training.Rounds, "time", "times")} {Length(p.Training)}";

    private static string Optimiser(OptimiserSpec o) => (o.Kind switch
    {
        OptimiserKind.Sgd => $"SGD{(o.Momentum > 0 ? $" with momentum {o.Momentum}" : "")}",
        _ => $"{o.Kind} (beta {o.Beta1}, {o.Beta2})",
    }) + $", learning rate {o.LearningRate}" + (o.Schedule == Schedule.Cosine ? " falling to 0 along a cosine" : "")
        + (o.WeightDecay > 0 ? $", weight decay {o.WeightDecay}" : "");

    private static string OfSteps(StrategySpec strategy) =>
        (strategy.Rounds is { } rounds ? $"; {ReportFormat.Count(rounds, "round")}" : "")
        + (strategy.Optimiser is { } own ? $"; optimiser: {Optimiser(own)}" : "");

    private static string OfRegression(TrainingMethod method) => (method.EndsWhenConverged ? ", at most " : ", ")
        + ReportFormat.Count(RunLength.Visits(method.Model, method.Spec), "round")
        + " of one gradient each, without batches or a learning rate"
        + (method.Model.Training.EarlyStopping is null ? "" : "; patients of the validation sets were left out")
        + (method.ChoosesRidge ? "; ridge penalties" : $"; ridge penalty {method.Regression!.RidgeFor(method.Shape):0.#####}")
        + " on half the sum of squared weights, beside the sum of the patients\u2019 losses"
        + (method.Model.Task is SurvivalTask { Loss: not CoxLoss.Exponential } ? "; each hospital has its own baseline hazard" : "")
        + (!method.ChoosesRidge ? "" : ". Each fold chose between these penalties for a column of the slides: " + string.Join(", ",
            RidgeChoice.Strengths.Select(s => $"{s.SlideColumn}{(s.Clinical > 0 ? $" with {s.Clinical} on clinical variables" : "")}"))
            + $"; otherwise clinical variables had {LbfgsSpec.ColumnRidge} for each of their columns. A fold\u2019s model is the mean of "
            + "two "
            + "fits that each lacked the fold and one of its neighbours, and the loss on these neighbours chose the penalties");
}
