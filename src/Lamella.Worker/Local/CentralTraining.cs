namespace Lamella.Worker;

/// <summary>
/// Trains a model in one place: on one site's patients or, in simulations only, on all sites' patients. It can resume after every pass. The
/// same arm and seed always give the same bytes.
/// </summary>
/// <param name="shape">The model for the study's inputs.</param>
/// <param name="draws">The random draws of the arm (<see cref="ArmNames"/>), with the site's secret if it has
/// one.</param>
/// <param name="hospitals">The patients of each hospital.</param>
/// <param name="bags">A cache shared with other trainers; null for its own.</param>
internal sealed class CentralTraining(StudyProtocol protocol, ModelShape shape, DrawSource draws, ulong seed,
    IReadOnlyList<SiteExamples> hospitals,
    BagCache? bags = null)
{
    /// <summary>Gets the study's <see cref="AveragedRegression"/> if it was fitted on the same patients; null fits one here.</summary>
    public float[]? Regression { get; init; }

    private int Batch => protocol.Baselines.Batch > 0 ? protocol.Baselines.Batch : protocol.Training.Batch;

    /// <summary>Trains the remaining passes.</summary>
    /// <param name="checkpointFile">The checkpoint, written after every pass.</param>
    /// <param name="watch">Receives progress.</param>
    /// <returns>Weights (see <see cref="FoldModels"/>), number of passes, and the learning curve; a regression has none.</returns>
    public (float[] Weights, int Units, IReadOnlyList<CurvePoint> Curve) Run(string checkpointFile, ICentralTrainingObserver watch,
        CancellationToken cancellation)
    {
        if (FitRegression(cancellation) is { } regression)
        {
            watch.OnUnitFinished(1, 1);
            return (regression.Weights, regression.Steps, []);
        }

        List<Example> all = [.. hospitals.SelectMany(h => h.Train)];
        if (!FoldFits.AveragesFolds(protocol))
        {
            var single = Train(new(all, [.. hospitals.SelectMany(h => h.Validation)]), draws, checkpointFile, watch, cancellation);
            return single with { Weights = [.. single.Weights, .. GetAveraged(cancellation)] };
        }

        var folds = new List<(float[] Weights, int Units, IReadOnlyList<CurvePoint> Curve)>();
        var (units, length) = Plan(new BatchSchedule(seed, draws, all.Count, Batch));
        for (var (fold, count) = (0, FoldFits.FoldsOf(protocol)); fold < count; fold++)
        {
            folds.Add(Train(FoldModels.Divide(all, fold), draws.Below($"fold-{fold}"), null,
                new FoldObserver(watch, fold * units * length, count * units * length),
                cancellation));
            watch.OnUnitFinished(fold + 1, count);
        }

        var averaged = GetAveraged(cancellation);
        return ([.. folds.SelectMany(fold => fold.Weights), .. averaged], folds.Max(fold => fold.Units), folds[0].Curve);
    }

    /// <summary>Fits a linear head to its end, whatever the budget of the federated runs; null for a model that trains in steps.</summary>
    internal (float[] Weights, int Steps)? FitRegression(CancellationToken cancellation)
    {
        if (protocol.Plan.Methods.FirstOrDefault(m => m.ChoosesRidge) is { } choosing)
            return RegressionFit.Choose(choosing, hospitals.Select(h => h.Train), cancellation);
        if (protocol.Plan.Regressions.FirstOrDefault()?.Regression is not { } regression)
            return null;

        int? steps = null;
        var models = FoldModels.Fit(protocol, fold =>
        {
            var fit = RegressionFit.Run(protocol, regression, shape, hospitals.Select(h => FoldModels.Without(h.Train, fold)), seed,
                cancellation);
            steps ??= fit.Steps;
            return fit.Weights;
        });
        return (models, steps!.Value);
    }

    /// <summary>Gets the weights of the regression with which the network is averaged; empty for none.</summary>
    private float[] GetAveraged(CancellationToken cancellation) =>
        shape.Regression is null ? [] : Regression ?? RegressionFit.FitAveraged(protocol, hospitals, cancellation);

    /// <param name="checkpointFile">Null for a training that starts again after an interruption.</param>
    private (float[] Weights, int Units, IReadOnlyList<CurvePoint> Curve) Train(SiteExamples patients, DrawSource source,
        string? checkpointFile, ICentralTrainingObserver watch, CancellationToken cancellation)
    {
        var (train, holdout) = patients;
        if (train.Count == 0)
            return (shape.Manifest.InitialWeights(seed), 0, []);
        var schedule = new BatchSchedule(seed, source, train.Count, Batch);
        var (units, stepsPerUnit) = Plan(schedule);
        using var trainer = new LocalTrainer(
            shape, protocol.Task, protocol.Training with { Batch = Batch }, protocol.Baselines.Optimiser ?? protocol.Training.Optimiser,
            LearningOptions.Default, bags);

        var state = (checkpointFile is null ? null : TrainingCheckpoint.Read(checkpointFile))
            ?? new TrainingCheckpoint(0, 0, shape.Manifest.InitialWeights(seed), null, [], []);
        var stopping = protocol.Training.EarlyStopping;
        while (state.Units < units && !Stopped(state, stopping))
        {
            cancellation.ThrowIfCancellationRequested();
            double? holdoutLoss = stopping?.Judges(state.Units + 1) is not true || holdout.Count == 0 ? null
                : trainer.Loss(state.Weights, holdout, cancellation);
            var isBest = holdoutLoss is { } loss && state.Curve.All(p => p.HoldoutLoss is null || loss < p.HoldoutLoss);
            var best = isBest ? state.Weights : state.Best;
            var before = state.Units * stepsPerUnit;
            var result = trainer.Train(
                new TrainingJob
                {
                    Weights = state.Weights,
                    State = state.Optimiser,
                    Examples = train,
                    Schedule = schedule,
                    FirstStep = state.Step,
                    Steps = stepsPerUnit,
                    TotalSteps = (long)units * stepsPerUnit,
                    Correction = LocalCorrection.None,
                    Seed = seed,
                    Draws = source,
                },
                step => watch.OnStep(step, before, units * stepsPerUnit),
                cancellation);
            state = new TrainingCheckpoint(state.Units + 1, state.Step + result.Steps, result.Weights, result.State, best,
                [.. state.Curve, new CurvePoint(state.Units + 1, result.MeanLoss, holdoutLoss)]);
            if (checkpointFile is not null)
                watch.SaveCheckpoint(checkpointFile, state);
            watch.OnUnitFinished(state.Units, units);
        }

        // Each pass evaluated the previous weights; evaluate the last ones here.
        var isLastBest = state.Best.Length == 0 || trainer.Loss(state.Weights, holdout, cancellation) < state.Curve.Min(p => p.HoldoutLoss);
        return (isLastBest ? state.Weights : state.Best, state.Units, state.Curve);
    }

    /// <summary>Plans the passes: those of the baselines, or as many steps as a site takes in the federated arms.</summary>
    private (int Units, int Steps) Plan(BatchSchedule schedule) =>
        protocol.Baselines.Epochs > 0 ? (protocol.Baselines.Epochs, protocol.Training.StepsOf(1, schedule))
        : protocol.Training.RoundSteps > 0 ? (protocol.Training.Rounds, protocol.Training.RoundSteps)
        : (protocol.Training.Rounds, protocol.Training.StepsOf(protocol.Training.RoundEpochs, schedule));

    private static bool Stopped(TrainingCheckpoint state, EarlyStopping? stopping)
    {
        if (stopping is null || state.Curve.Count == 0)
            return false;
        var best = state.Curve.MinBy(p => p.HoldoutLoss ?? double.PositiveInfinity)!;
        return best.HoldoutLoss is not null && stopping.StopsAfter(state.Units, best.Unit);
    }

    /// <summary>Reports the steps of one fold as a part of all.</summary>
    private sealed class FoldObserver(ICentralTrainingObserver whole, int first, int all) : ICentralTrainingObserver
    {
        public void OnStep(StepProgress step, int before, int total) => whole.OnStep(step, first + before, all);

        public void SaveCheckpoint(string file, TrainingCheckpoint checkpoint) => whole.SaveCheckpoint(file, checkpoint);
    }
}
