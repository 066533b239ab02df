namespace Lamella.Worker;

/// <summary>Takes the local steps of a round for the network of each fold, and sends all their changes and validation losses.</summary>
internal sealed class FoldStepsWork(FoldNetworks folds) : IRoundWork
{
    public CreatedUpdate Run(SiteRound round)
    {
        var fits = folds.Read(round.Inputs.ServerControl!);

        // Which folds have patients is secret, so the signed steps are those of any fold.
        var steps = LocalStepsWork.CountSteps(round, round.Patients.Train.Count);
        var sums = new float[folds.Count * folds.Size];
        var results = new List<TrainingResult?>();
        var losses = new List<ValidationLoss>();
        var controls = new List<float>();
        for (var fold = 0; fold < folds.Count; fold++)
        {
            var weights = fits.Weights.AsSpan(fold * folds.Size, round.Plan.Manifest.TotalCount).ToArray();
            var patients = FoldModels.Divide(round.Patients.Train, fold);
            var loss = Validate(round, weights, patients.Validation);
            var control = SelectControl(round, fold);
            var result = Train(round, fits, fold, weights, control, patients.Train, steps);
            control = result?.GetNextControl(control) ?? control;

            // A fold that has not trained sends no change, and counts no patients.
            var trained = result is null ? 0 : patients.Train.Count;
            var local = new FoldNetworks.LocalResult(result?.Weights ?? weights, result?.State.Second ?? [], control, trained);
            folds.Encode(weights, local, loss.Mean, loss.Patients).CopyTo(sums, fold * folds.Size);
            controls.AddRange(control);
            results.Add(result);
            losses.Add(loss);
        }

        var optimiser = round.Plan.Optimiser.KeepState ? JoinOptimisers(results) : null;
        var state = round.Before with { Step = round.Before.Step + steps, Control = [.. controls], Optimiser = optimiser };
        return new CreatedUpdate(stream => folds.Format.Write(stream, sums), Report(round, steps, results, losses), state);
    }

    private static ValidationLoss Validate(SiteRound round, float[] weights, IReadOnlyList<Example> patients)
    {
        var isJudged = round.Plan.Training.EarlyStopping?.Judges(round.Order.Round) is true;
        if (!isJudged || patients.Count == 0)
            return new ValidationLoss(Mean: 0, Patients: 0);
        return new ValidationLoss(round.Trainer.Loss(weights, patients, round.Cancellation), patients.Count);
    }

    private static UpdateMade Report(SiteRound round, int steps, List<TrainingResult?> results, List<ValidationLoss> losses)
    {
        var report = round.Report(round.Before.Step, steps, () => results.Average(result => result?.MeanLoss), validated: null);
        var validated = losses.Sum(loss => loss.Patients);
        if (validated == 0 || !round.Order.Metrics.Contains(SiteMetrics.HoldoutLoss))
            return report;

        var meanLoss = losses.Sum(loss => loss.Mean * loss.Patients) / validated;
        return report with { HoldoutLoss = meanLoss, HoldoutSamples = validated };
    }

    /// <summary>Gets the site's control variate of a fold; empty if the strategy has none.</summary>
    private static float[] SelectControl(SiteRound round, int fold)
    {
        var size = round.Plan.Strategy.HasControl ? round.Plan.Manifest.TotalCount : 0;
        var isFirstRound = round.Before.Step == 0;
        return isFirstRound ? new float[size] : round.Before.Control[(fold * size)..((fold + 1) * size)];
    }

    /// <param name="sharedMoments">The second moments of all hospitals, which replace the site's own; null for none.</param>
    private static OptimiserState? SelectOptimiser(OptimiserState? all, int fold, int size, float[]? sharedMoments)
    {
        if (all is null)
            return null;
        return new OptimiserState(all.Steps, PartOf(all.First), sharedMoments ?? PartOf(all.Second));

        float[] PartOf(float[] values) => values.Length == 0 ? [] : values[(fold * size)..((fold + 1) * size)];
    }

    /// <summary>Joins the optimisers of the folds. One that has taken no step never takes another, so zeros hold its place.</summary>
    private static OptimiserState? JoinOptimisers(List<TrainingResult?> results)
    {
        var any = results.Find(result => result is not null)?.State;
        if (any is null)
            return null;

        var firstMoments = results.SelectMany(result => result?.State.First ?? new float[any.First.Length]);
        var secondMoments = results.SelectMany(result => result?.State.Second ?? new float[any.Second.Length]);
        return new OptimiserState(any.Steps, [.. firstMoments], [.. secondMoments]);
    }

    /// <summary>Trains the network of one fold; null if it takes no step in this round.</summary>
    private TrainingResult? Train(SiteRound round, FitState fits, int fold, float[] weights, float[] control,
        IReadOnlyList<Example> patients, int steps)
    {
        // The round after the last one only judges.
        var hasEnded = fits.Stopped[fold] != 0 || round.Order.Round > round.Order.VisitsPerSite;
        if (hasEnded || patients.Count == 0)
            return null;

        var optimiser = SelectOptimiser(round.Before.Optimiser, fold, weights.Length, folds.GetMoments(fits, fold));
        var correction = round.Plan.Strategy.Correct(weights, folds.GetControl(fits, fold), control);
        return LocalStepsWork.Train(round, patients, weights, optimiser, correction, fold, ReportOverAllFolds);

        void ReportOverAllFolds(StepProgress step) =>
            round.Progress?.Invoke(step with { Done = (fold * steps) + step.Done, Steps = folds.Count * steps });
    }

    private readonly record struct ValidationLoss(double Mean, int Patients);
}
