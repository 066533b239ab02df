namespace Lamella.Worker;

/// <summary>
/// Does a round at the hospital. The marks R3 to R5 also appear in the coordinator's half, RoundRunner.
/// <list type="number">
/// <item>R3 publish model: the site receives the model and the strategy's control, and checks their hashes.</item>
/// <item>R4 train at site: it does the <see cref="IRoundWork"/> that its plan has for this kind of round.</item>
/// <item>R5 receive and validate updates: it commits update and state together, then reports the update.</item>
/// </list>
/// A retry sends the committed update again, unless the number of patients has changed.
/// </summary>
/// <param name="plan">The site's settings for the run.</param>
/// <param name="trainer">The trainer for the plan's model; one round uses it at a time.</param>
/// <param name="store">The run's committed rounds.</param>
internal sealed class SiteRoundHandler(SiteRunPlan plan, LocalTrainer trainer, SiteStateStore store)
{
    private readonly Dictionary<RoundKind, IRoundWork> works = [];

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
        var work = GetWork(order.Kind);
        var round = new SiteRound(plan, trainer, store, order, inputs) { Progress = progress, Cancellation = cancellation };
        var isCommitted = order.Attempt.KeepsState;
        if (isCommitted && store.FindAnswer(order) is { } answered && answered.Update.Samples == work.CountPatients(round))
            return WithReportedCounts((Approved(answered.Update, order), answered.Path));
        var made = work.Run(round);

        // R5 receive and validate updates
        var report = made.Report with { BytesReceived = inputs.Bytes };
        if (!isCommitted)
            return WithReportedCounts(store.Put(order, made.Write, report));
        return WithReportedCounts(store.Commit(order, made.State ?? round.Before, made.Write, report));
    }

    /// <summary>Removes losses that were approved when the update was made, and no longer are.</summary>
    private static UpdateMade Approved(UpdateMade update, RoundOrder order)
    {
        if (!order.Metrics.Contains(SiteMetrics.TrainingLoss))
            update = update with { Loss = null };
        if (!order.Metrics.Contains(SiteMetrics.HoldoutLoss))
            update = update with { HoldoutLoss = null, HoldoutSamples = 0 };
        return update;
    }

    /// <summary>Gets the work of a kind of round. It is kept, since it may remember what all its rounds need.</summary>
    private IRoundWork GetWork(RoundKind kind)
    {
        if (works.TryGetValue(kind, out var known))
            return known;
        works[kind] = plan.CreateWork(kind);
        return works[kind];
    }

    /// <summary>Replaces the actual number of patients with the number that the site reports.</summary>
    private (UpdateMade Update, string Path) WithReportedCounts((UpdateMade Update, string Path) made)
    {
        if (plan.ReportedCounts is not { } counts)
            return made;
        var reported = made.Update with { Samples = counts.Train, HoldoutSamples = CountValidated(made.Update, counts) };
        return (reported, made.Path);
    }

    /// <summary>The folds of a cross-validation validate on training patients, whose number only the masked sum has.</summary>
    private static long CountValidated(UpdateMade update, PatientCounts counts) =>
        update.HoldoutSamples > 0 && counts.Validation > 0 ? counts.Validation : update.HoldoutSamples;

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
}
