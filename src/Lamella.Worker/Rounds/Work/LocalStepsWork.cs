namespace Lamella.Worker;

/// <summary>Trains a fixed number of steps from the site's committed state, and sends the change of the shared weights.</summary>
internal sealed class LocalStepsWork(ParameterManifest shared, VectorFormat format) : IRoundWork
{
    public CreatedUpdate Run(SiteRound round)
    {
        var (plan, order, before) = (round.Plan, round.Order, round.Before);
        var published = Safetensors.Read(round.Inputs.Model, shared, "The published model");
        var serverControl = round.Inputs.ServerControl is { } file ? Safetensors.Read(file, shared, "The server's control") : [];
        float[] weights = [.. published, .. before.LocalWeights];
        var result = Train(round, round.Patients.Train, weights, before.Optimiser,
            plan.Strategy.Correct(published, serverControl, before.Control));

        var delta = new float[published.Length];
        for (var i = 0; i < delta.Length; i++)
            delta[i] = result.Weights[i] - published[i];
        var (control, change) = ((float[])before.Control.Clone(), new float[before.Control.Length]);
        if (plan.Strategy.HasControl)
            plan.Strategy.UpdateControl(delta, serverControl, control, change, result.Steps, plan.Optimiser.LearningRate);

        var state = new SiteTrainingState(before.Step + result.Steps, result.Weights[published.Length..], control,
            plan.Optimiser.KeepState ? result.State : null);
        float[] update = plan.Strategy.HasControl ? [.. delta, .. change] : delta;
        if (plan.Training.UpdatePrecision == UpdatePrecision.Bfloat16)
        {
            state = state with { Lost = before.Lost.Length > 0 ? before.Lost : new float[update.Length] };
            Bfloat16.RoundWithFeedback(update, state.Lost);
        }

        // Early stopping needs the validation loss of each round; a choice between models needs only the last.
        var isValidated = plan.Training.EarlyStopping?.Judges(order.Round) ?? order.Round == order.VisitsPerSite;
        return new CreatedUpdate(stream => format.Write(stream, update),
            round.Report(before.Step, result.Steps, () => result.MeanLoss, isValidated ? weights : null), state);
    }

    /// <summary>Takes the steps of a round on some of the site's patients.</summary>
    /// <param name="fold">The fold whose network is trained; null without folds.</param>
    /// <param name="progress">Replaces the round's.</param>
    public static TrainingResult Train(SiteRound round, IReadOnlyList<Example> patients, float[] weights, OptimiserState? optimiser,
        LocalCorrection correction, int? fold = null, Action<StepProgress>? progress = null)
    {
        var plan = round.Plan;
        var draws = plan.Draws ?? plan.Site;
        if (round.Order.Attempt is { Number: > 1 } attempt)
            draws = draws.Named($"{plan.Site}:{attempt.Number}");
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
    public static int CountSteps(SiteRound round, int patients) => round.Plan is var plan && plan.Training.RoundSteps > 0
        ? plan.Training.RoundSteps
        : plan.Training.StepsOf(plan.Training.RoundEpochs, plan.Schedule is { } given
        && (plan.ReportedCounts?.Train ?? patients) == patients
            ? given : new BatchSchedule(plan.Run.Seed, plan.Site, plan.ReportedCounts?.Train ?? patients, plan.Training.Batch));
}
