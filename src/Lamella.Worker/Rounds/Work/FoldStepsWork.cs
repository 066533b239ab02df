namespace Lamella.Worker;

/// <summary>Takes the local steps of a round for the network of each fold, and sends all their changes and validation losses.</summary>
internal sealed class FoldStepsWork(FoldNetworks folds) : IRoundWork
{
    public CreatedUpdate Run(SiteRound round)
    {
        var (plan, before, size) = (round.Plan, round.Before, round.Plan.Manifest.TotalCount);
        var (fits, sums) = (folds.Read(round.Inputs.ServerControl!), new float[folds.Count * folds.Size]);
        var isJudged = plan.Training.EarlyStopping?.Judges(round.Order.Round) is true;
        var (results, losses) = (new TrainingResult?[folds.Count], new List<(double Mean, int Patients)>());

        // Which folds have patients is secret, so the signed steps are those of any fold.
        var steps = LocalStepsWork.CountSteps(round, round.Patients.Train.Count);
        for (var fold = 0; fold < folds.Count; fold++)
        {
            var (weights, patients) = (fits.Weights.AsSpan(fold * folds.Size, size).ToArray(),
                FoldModels.Divide(round.Patients.Train, fold));
            losses.Add(isJudged && patients.Validation.Count > 0
                ? (round.Trainer.Loss(weights, patients.Validation, round.Cancellation), patients.Validation.Count) : (0, 0));

            // The round after the last one only judges.
            if (fits.Stopped[fold] == 0 && patients.Train.Count > 0 && round.Order.Round <= round.Order.VisitsPerSite)
                results[fold] = LocalStepsWork.Train(round, patients.Train, weights,
                    Select(before.Optimiser, fold, size, folds.GetMoments(fits, fold)),
                    plan.Strategy.Correct(weights, [], []), fold,
                    step => round.Progress?.Invoke(step with { Done = (fold * steps) + step.Done, Steps = folds.Count * steps }));
            folds.Encode(weights, results[fold]?.Weights ?? weights, results[fold]?.State.Second, results[fold] is null ? 0
                : patients.Train.Count,
                losses[fold].Mean, losses[fold].Patients).CopyTo(sums, fold * folds.Size);
        }

        var validated = losses.Sum(loss => loss.Patients);
        var report = round.Report(before.Step, steps, () => results.Average(r => r?.MeanLoss), validated: null);
        if (validated > 0 && round.Order.Metrics.Contains(SiteMetrics.HoldoutLoss))
            report = report with { HoldoutLoss = losses.Sum(loss => loss.Mean * loss.Patients) / validated, HoldoutSamples = validated };
        return new CreatedUpdate(stream => folds.Format.Write(stream, sums), report,
            before with { Step = before.Step + steps, Optimiser = plan.Optimiser.KeepState ? Join(results) : null });
    }

    private static OptimiserState? Select(OptimiserState? all, int fold, int size, float[]? moments)
    {
        float[] Part(float[] values) => values.Length == 0 ? [] : values[(fold * size)..((fold + 1) * size)];
        return all is null ? null : new OptimiserState(all.Steps, Part(all.First), moments ?? Part(all.Second));
    }

    /// <summary>Joins the optimisers of the folds. One that has taken no step never takes another.</summary>
    private static OptimiserState? Join(TrainingResult?[] results) => results.FirstOrDefault(r => r is not null)?.State is not { } any
        ? null
        : new OptimiserState(any.Steps, [.. results.SelectMany(r => r?.State.First ?? new float[any.First.Length])],
            [.. results.SelectMany(r => r?.State.Second ?? new float[any.Second.Length])]);
}
