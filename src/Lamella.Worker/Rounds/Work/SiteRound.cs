namespace Lamella.Worker;

/// <summary>One order at a site, with what its work may need.</summary>
internal sealed class SiteRound(SiteRunPlan plan, LocalTrainer trainer, SiteStateStore store, RoundOrder order, RoundInputs inputs)
{
    public SiteRunPlan Plan => plan;

    public LocalTrainer Trainer => trainer;

    public RoundOrder Order => order;

    public RoundInputs Inputs => inputs;

    public Action<StepProgress>? Progress { get; init; }

    public CancellationToken Cancellation { get; init; }

    /// <summary>Gets the patients, scaled by the totals, and without the columns that the attempt has dropped.</summary>
    public SiteExamples Patients => field ??= order.Attempt?.Dropped is [_, ..] dropped ? plan.Statistics!.Hide(Unhidden, dropped)
        : Unhidden;

    /// <summary>Gets the patients with all columns, for a model that stays at the hospital.</summary>
    public SiteExamples Unhidden => field ??= plan.Patients(ReadTotals());

    /// <summary>Gets the site's state after its last committed round before this one.</summary>
    public SiteTrainingState Before => field ??= store.StateBefore(order.Round) ?? new SiteTrainingState(0,
        plan.Manifest.InitialWeights(plan.Run.Seed)[plan.Manifest.SharedCount..],
        plan.Strategy.HasControl ? new float[plan.Manifest.SharedCount] : [], null);

    /// <summary>Describes a training update with the losses that the order asks for; its file is not known yet.</summary>
    /// <param name="validated">The weights whose loss on validation patients is reported; null for none.</param>
    public UpdateMade Report(long firstStep, long steps, Func<double?> getLoss, float[]? validated)
    {
        var isValidated = validated is not null && Patients.Validation.Count > 0 && order.Metrics.Contains(SiteMetrics.HoldoutLoss);
        return new UpdateMade("", 0, Patients.Train.Count, firstStep, steps,
            order.Metrics.Contains(SiteMetrics.TrainingLoss) ? getLoss() : null,
            isValidated ? trainer.Loss(validated, Patients.Validation, Cancellation) : null,
            isValidated ? Patients.Validation.Count : 0, 0);
    }

    private ColumnSums? ReadTotals() =>
        inputs.Aggregates is null ? null : ColumnSums.Read(inputs.Aggregates, plan.Sums!.Count.Length, plan.MinimumCell, "The totals");
}
