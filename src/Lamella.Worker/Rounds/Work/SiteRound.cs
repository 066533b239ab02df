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
    public SiteExamples Patients => field ??= HideDroppedColumns();

    /// <summary>Gets the patients with all columns, for a model that stays at the hospital.</summary>
    public SiteExamples Unhidden => field ??= plan.Patients(ReadTotals());

    /// <summary>Gets the site's state after its last committed round before this one.</summary>
    public SiteTrainingState Before => field ??= store.StateBefore(order.Round) ?? CreateFirstState();

    /// <summary>Gets whether this is the last planned round of training.</summary>
    public bool IsLast => order.Round == order.VisitsPerSite;

    /// <summary>Reads the published weights that the hospitals train.</summary>
    public float[] ReadModel() => Safetensors.Read(inputs.Model, plan.Published, "The published model")[..plan.Manifest.TotalCount];

    /// <summary>Reads the coordinator's control variate; empty if the strategy has none.</summary>
    public float[] ReadServerControl() =>
        inputs.ServerControl is { } file ? Safetensors.Read(file, plan.Manifest, "The server's control") : [];

    /// <summary>Writes an update in the strategy's format.</summary>
    public void WriteUpdate(Stream stream, float[] update) =>
        new VectorFormat(plan.Manifest, UpdateLayout.Parts(plan.Strategy)).Write(stream, update);

    /// <summary>Describes a training update with the losses that the order asks for; its file is not known yet.</summary>
    /// <param name="validated">The weights whose loss on validation patients is reported; null for none.</param>
    public UpdateMade Report(long firstStep, long steps, Func<double?> getLoss, float[]? validated)
    {
        var report = CreatedUpdate.OfSums(Patients.Train.Count) with { FirstStep = firstStep, Steps = steps };
        if (order.Metrics.Contains(SiteMetrics.TrainingLoss))
            report = report with { Loss = getLoss() };

        var validation = Patients.Validation;
        if (validated is null || validation.Count == 0 || !order.Metrics.Contains(SiteMetrics.HoldoutLoss))
            return report;
        return report with { HoldoutLoss = trainer.Loss(validated, validation, Cancellation), HoldoutSamples = validation.Count };
    }

    private SiteExamples HideDroppedColumns()
    {
        if (order.Attempt.Dropped.IsEmpty)
            return Unhidden;
        return plan.Statistics!.Hide(Unhidden, order.Attempt.Dropped);
    }

    private SiteTrainingState CreateFirstState()
    {
        var control = plan.Strategy.HasControl ? new float[plan.Manifest.TotalCount] : [];
        return new SiteTrainingState(Step: 0, control, Optimiser: null);
    }

    private ColumnSums? ReadTotals()
    {
        if (inputs.Aggregates is null)
            return null;

        // A hospital that only tests has no sums of its own that would tell their number.
        return plan.Sums is null
            ? ColumnSums.Read(inputs.Aggregates, plan.Statistics!.Method.Model, "The totals")
            : ColumnSums.Read(inputs.Aggregates, plan.Sums.Count.Length, plan.MinimumCell, "The totals");
    }
}
