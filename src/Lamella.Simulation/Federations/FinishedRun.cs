namespace Lamella.Simulation;

/// <param name="Status">How it ended.</param>
/// <param name="Reason">The reason if it did not complete.</param>
/// <param name="Model">Blob of its model.</param>
/// <param name="Rounds">Its training rounds.</param>
/// <param name="Fits">Blob with the fits of a cross-validation; null without one.</param>
internal sealed record FinishedRun(RunStatus Status, string Reason, string Model, IReadOnlyList<RoundOutcome> Rounds, string? Fits)
{
    public Rescaling? Rescaling { get; init; }
}
