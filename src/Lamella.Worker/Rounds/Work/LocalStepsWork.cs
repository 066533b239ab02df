namespace Lamella.Worker;

/// <summary>Trains a fixed number of steps from the site's committed state, and sends the change of the weights.</summary>
internal sealed class LocalStepsWork : IRoundWork
{
    public CreatedUpdate Run(SiteRound round)
    {
        var plan = round.Plan;
        var before = round.Before;

        // 1. Train from the published weights.
        var published = round.ReadModel();
        var serverControl = round.ReadServerControl();
        var correction = plan.Strategy.Correct(published, serverControl, before.Control);
        var result = Train(round, round.Patients.Train, published, before.Optimiser, correction);

        // 2. The update is the change of the weights, followed by that of Scaffold's control variate.
        var update = new float[published.Length];
        for (var i = 0; i < update.Length; i++)
            update[i] = result.Weights[i] - published[i];
        var control = result.GetNextControl(before.Control);
        update = [.. update, .. control.Zip(before.Control, (next, last) => next - last)];

        // 3. Keep what the next round needs.
        var optimiser = plan.Optimiser.KeepState ? result.State : null;
        var state = new SiteTrainingState(before.Step + result.Steps, control, optimiser);

        // 4. Report. Early stopping needs the validation loss of each round; a choice between models needs only the last.
        var isValidated = plan.Training.EarlyStopping?.Judges(round.Order.Round) ?? round.IsLast;
        var report = round.Report(before.Step, result.Steps, () => result.MeanLoss, isValidated ? published : null);
        return new CreatedUpdate(stream => round.WriteUpdate(stream, update), report, state);
    }

    /// <summary>Takes the steps of a round on some of the site's patients.</summary>
    /// <param name="fold">The fold whose network is trained; null without folds.</param>
    /// <param name="progress">Replaces the round's.</param>
    public static TrainingResult Train(SiteRound round, IReadOnlyList<Example> patients, float[] weights, OptimiserState? optimiser,
        LocalCorrection correction, int? fold = null, Action<StepProgress>? progress = null)
    {
        var plan = round.Plan;
        var draws = plan.Draws ?? plan.Site;
        if (round.Order.Attempt.Number > 1)
            draws = draws.Named($"{plan.Site}:{round.Order.Attempt.Number}");
        if (fold is not null)
            draws = draws.Below($"fold-{fold}");
        var schedule = plan.Schedule ?? new BatchSchedule(plan.Run.Seed, draws, patients.Count, plan.Training.Batch);

        var steps = CountSteps(round, patients.Count);
        var job = new TrainingJob
        {
            Weights = weights,
            State = optimiser,
            Examples = patients,
            Schedule = schedule,
            FirstStep = round.Before.Step,
            Steps = steps,
            TotalSteps = (long)steps * round.Order.VisitsPerSite,
            Correction = correction,
            Seed = plan.Run.Seed,
            Draws = draws,
        };
        return round.Trainer.Train(job, progress ?? round.Progress, round.Cancellation);
    }

    /// <summary>Counts the steps of a round. Their number is also reported, so withdrawals must not change it.</summary>
    public static int CountSteps(SiteRound round, int patients)
    {
        var plan = round.Plan;
        if (plan.Training.RoundSteps > 0)
            return plan.Training.RoundSteps;

        var reported = plan.ReportedCounts?.Train ?? patients;
        var schedule = plan.Schedule;
        if (schedule is null || reported != patients)
            schedule = new BatchSchedule(plan.Run.Seed, plan.Site, reported, plan.Training.Batch);
        return plan.Training.StepsOf(plan.Training.RoundEpochs, schedule);
    }
}
