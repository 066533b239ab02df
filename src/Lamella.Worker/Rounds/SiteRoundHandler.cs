namespace Lamella.Worker;

/// <summary>
/// Does a round at the hospital. The marks R3 to R5 also appear in the coordinator's half, RoundRunner.
/// <list type="number">
/// <item>R3 publish model: the site receives the model and the strategy's control, and checks their hashes.</item>
/// <item>R4 train at site: it trains a fixed number of steps from its committed state.</item>
/// <item>R5 receive and validate updates: it commits update and state together, then reports the update.</item>
/// </list>
/// A retry sends the committed update again, unless the number of patients has changed.
/// </summary>
/// <param name="plan">The site's settings for the run.</param>
/// <param name="trainer">The trainer for the plan's model; one round uses it at a time.</param>
/// <param name="store">The run's committed rounds.</param>
public sealed class SiteRoundHandler(SiteRunPlan plan, LocalTrainer trainer, SiteStateStore store)
{
    private readonly ParameterManifest shared = plan.Manifest.Shared();
    private readonly VectorFormat format = new(plan.Manifest.Shared(), UpdateLayout.Parts(plan.Strategy), plan.Training.UpdatePrecision);

    /// <summary>Executes an order. A repeated order returns the same update, unless the number of patients has changed.</summary>
    /// <param name="progress">Receives progress after every step.</param>
    /// <returns>The description of the update and the path of its file.</returns>
    public (UpdateMade Update, string Path) Handle(RoundOrder order, RoundInputs inputs, Action<StepProgress>? progress,
        CancellationToken cancellation)
    {
        // R3 publish model
        if (!inputs.AreChecked)
        {
            RequireHash(inputs.Model, order.ModelSha256);
            RequireHash(inputs.ServerControl, order.ControlSha256);
            RequireHash(inputs.Aggregates, order.AggregatesSha256);
        }

        // R4 train at site
        var patients = order.Kind != RoundKind.Training ? null : plan.Patients(Totals(inputs));
        if (patients is not null && order.Attempt is { } attempt)
            patients = plan.Summands!.Hide(patients, attempt);
        if (order.Attempt is { KeepsState: false })
        {
            var sum = SumMasked(order, inputs, patients, cancellation);
            return WithReportedCounts(store.Put(order, sum.Write, sum.Report with { BytesReceived = inputs.Bytes }));
        }

        var samples = patients?.Train.Count ?? Sums(order).Count.DefaultIfEmpty(0).Max();
        if (store.FindAnswer(order) is { } answered && answered.Update.Samples == samples)
            return WithReportedCounts((Approved(answered.Update, order), answered.Path));
        var (state, made) = patients is null ? Sum(order, samples) : Train(order, inputs, patients, progress, cancellation);

        // R5 receive and validate updates
        return WithReportedCounts(store.Commit(order, state, made.Write,
            (bytes, sha256) => made.Report with { Update = sha256, Bytes = bytes, BytesReceived = inputs.Bytes }));
    }

    /// <summary>Combines the federated model's shared parameters with the site's own ones from its last committed round.</summary>
    /// <param name="sharedWeights">Shared weights [P].</param>
    /// <param name="initial">Initial weights of the whole model, used if the site has not trained yet.</param>
    public float[] WithLocalWeights(ReadOnlySpan<float> sharedWeights, ReadOnlySpan<float> initial)
    {
        var local = store.StateBefore(int.MaxValue)?.LocalWeights;
        float[] weights = [.. sharedWeights, .. local ?? initial[sharedWeights.Length..]];
        return weights;
    }

    /// <summary>Removes losses that were approved when the update was made, and no longer are.</summary>
    private static UpdateMade Approved(UpdateMade update, RoundOrder order) => update with
    {
        Loss = order.Metrics.Contains(SiteMetrics.TrainingLoss) ? update.Loss : null,
        HoldoutLoss = order.Metrics.Contains(SiteMetrics.HoldoutLoss) ? update.HoldoutLoss : null,
        HoldoutSamples = order.Metrics.Contains(SiteMetrics.HoldoutLoss) ? update.HoldoutSamples : 0,
    };

    /// <summary>Replaces the actual number of patients with the number that the site reports.</summary>
    private (UpdateMade Update, string Path) WithReportedCounts((UpdateMade Update, string Path) made) =>
        plan.ReportedCounts is not { } told ? made
        : (made.Update with { Samples = told.Train, HoldoutSamples = made.Update.HoldoutSamples > 0 ? told.Validation : 0 }, made.Path);

    private static void RequireHash(Stream? file, string? expected)
    {
        if (file is null && expected is null)
            return;
        var found = file is null ? "none" : Convert.ToHexStringLower(SHA256.HashData(file));
        if (found != expected)
            throw new LamellaException(ErrorCodes.BlobCorrupt, $"A file of the round is corrupt: its hash is {found}; the ledger "
                + $"requires {expected ?? "none"}.", "No action needed: the site downloads the file again.");
        file!.Position = 0;
    }

    private ColumnSums? Totals(RoundInputs inputs) =>
        inputs.Aggregates is null ? null : ColumnSums.Read(inputs.Aggregates, plan.Sums!.Count.Length, plan.MinimumCell, "The totals");

    private ColumnSums Sums(RoundOrder order)
    {
        var sums = plan.Sums ?? throw new LamellaException(ErrorCodes.NotApproved, $"Round {order.Round} requests sums, but the study's "
            + "protocol has no preparation round.", "Report this to the coordinator.");
        if (sums.Count.Any(n => n > 0 && n < plan.MinimumCell))
            throw new LamellaException(ErrorCodes.NotApproved, "A sum would include fewer than "
                + $"{plan.MinimumCell} patients.", "This site has too few patients for the study.");
        return sums;
    }

    private (SiteTrainingState State, CreatedUpdate Made) Sum(RoundOrder order, long samples) =>
        (store.StateBefore(order.Round) ?? FirstState(),
            new CreatedUpdate(Sums(order).Write, new UpdateMade("", 0, samples, 0, 0, null, null, 0, 0)));

    /// <summary>Sums over the patients for a masked round that needs no state of the site.</summary>
    private CreatedUpdate SumMasked(RoundOrder order, RoundInputs inputs, SiteExamples? patients, CancellationToken cancellation)
    {
        var (summands, report) = (plan.Summands!, new UpdateMade("", 0, 0, 0, 0, null, null, 0, 0));
        CreatedUpdate Create(float[] values) => new(stream => summands.Layout.FormatOf(order.Kind).Write(stream, values), report);
        if (patients is null)
            return order.Kind == RoundKind.Counting ? Create(summands.Count(order.Attempt!)) : new(Sums(order).Write, report);

        // A blurred fit may end in any round, so each reports the validation loss.
        var state = summands.Layout.Fits!.Read(inputs.ServerControl!);
        var model = state.Weights[..shared.TotalCount];
        var isJudged = patients.Validation.Count > 0 && order.Metrics.Contains(SiteMetrics.HoldoutLoss);
        report = report with
        {
            FirstStep = order.Round - 1,
            Steps = 1,
            Loss = order.Metrics.Contains(SiteMetrics.TrainingLoss)
                ? trainer.Gradient(model, patients.Train, plan.Ridge / patients.Train.Count).Loss : null,
            HoldoutLoss = isJudged ? trainer.Loss(model, patients.Validation, cancellation) : null,
            HoldoutSamples = isJudged ? patients.Validation.Count : 0,
        };
        return Create(summands.SumGradients(order, state, patients.Train, trainer, cancellation));
    }

    private (SiteTrainingState State, CreatedUpdate Made) Train(RoundOrder order, RoundInputs inputs, SiteExamples patients,
        Action<StepProgress>? progress, CancellationToken cancellation)
    {
        var published = Safetensors.Read(inputs.Model, shared, "The published model");
        var serverControl = inputs.ServerControl is null ? [] : Safetensors.Read(inputs.ServerControl, shared, "The server's control");
        var draws = plan.Draws ?? plan.Site;
        if (order.Attempt is { Number: > 1 } attempt)
            draws = draws.Named($"{plan.Site}:{attempt.Number}");
        var schedule = plan.Schedule ?? new BatchSchedule(plan.Run.Seed, draws, patients.Train.Count, plan.Training.Batch);

        // The number of steps is also reported, so withdrawals must not change it.
        var whole = plan.ReportedCounts is { } told && told.Train != patients.Train.Count
            ? new BatchSchedule(plan.Run.Seed, draws, told.Train, plan.Training.Batch) : schedule;
        var steps = plan.Training.RoundSteps > 0 ? plan.Training.RoundSteps : plan.Training.StepsOf(plan.Training.RoundEpochs, whole);
        var before = store.StateBefore(order.Round) ?? FirstState();
        double? holdoutLoss = patients.Validation.Count > 0 && IsJudged(order)
            ? trainer.Loss([.. published, .. before.LocalWeights], patients.Validation, cancellation) : null;
        var judged = holdoutLoss is null ? 0 : patients.Validation.Count;
        if (plan.Strategy.SendsGradient)
        {
            var (mean, gradient) = trainer.Gradient(published, patients.Train, plan.Ridge / patients.Train.Count);
            return (before with { Step = before.Step + 1 }, new CreatedUpdate(
                stream => format.Write(stream, Array.ConvertAll(gradient, g => (float)-g)),
                new UpdateMade("", 0, patients.Train.Count, before.Step, 1,
                    order.Metrics.Contains(SiteMetrics.TrainingLoss) ? mean : null,
                    holdoutLoss, judged, 0)));
        }

        var result = trainer.Train(
            new TrainingJob
            {
                Weights = (float[])[.. published, .. before.LocalWeights],
                State = before.Optimiser,
                Examples = patients.Train,
                Schedule = schedule,
                FirstStep = before.Step,
                Steps = steps,
                TotalSteps = (long)steps * order.VisitsPerSite,
                Correction = plan.Strategy.Correct(published, serverControl, before.Control),
                Seed = plan.Run.Seed,
                Draws = draws,
            },
            progress,
            cancellation);

        var delta = new float[published.Length];
        for (var i = 0; i < delta.Length; i++)
            delta[i] = result.Weights[i] - published[i];
        var control = (float[])before.Control.Clone();
        var change = new float[control.Length];
        if (plan.Strategy.HasControl)
            plan.Strategy.UpdateControl(delta, serverControl, control, change, result.Steps, plan.Optimiser.LearningRate);

        var state = new SiteTrainingState(before.Step + result.Steps, result.Weights[published.Length..], control,
            plan.Optimiser.KeepState ? result.State : null);
        double? loss = order.Metrics.Contains(SiteMetrics.TrainingLoss) ? result.MeanLoss : null;
        var says = new UpdateMade("", 0, patients.Train.Count, before.Step, result.Steps, loss, holdoutLoss, judged, 0);
        float[] update = plan.Strategy.HasControl ? [.. delta, .. change] : delta;
        if (plan.Training.UpdatePrecision == UpdatePrecision.Bfloat16)
        {
            state = state with { Lost = before.Lost.Length > 0 ? before.Lost : new float[update.Length] };
            Bfloat16.RoundWithFeedback(update, state.Lost);
        }

        return (state, new CreatedUpdate(stream => format.Write(stream, update), says));
    }

    /// <summary>
    /// Gets whether a round reports the validation loss: each one for early stopping, else only the last, to choose a model.
    /// </summary>
    private bool IsJudged(RoundOrder order) => order.Metrics.Contains(SiteMetrics.HoldoutLoss)
        && (plan.Training.EarlyStopping is { } stopping ? !plan.Strategy.SendsGradient && stopping.Judges(order.Round)
            : order.Round == order.VisitsPerSite);

    private SiteTrainingState FirstState()
    {
        var initial = plan.Manifest.InitialWeights(plan.Run.Seed);
        return new SiteTrainingState(0, initial[plan.Manifest.SharedCount..],
            plan.Strategy.HasControl ? new float[plan.Manifest.SharedCount] : [], null);
    }

    private sealed record CreatedUpdate(Action<Stream> Write, UpdateMade Report);
}
