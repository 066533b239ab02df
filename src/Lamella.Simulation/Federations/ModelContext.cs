namespace Lamella.Simulation;

/// <summary>What a simulated model needs from the other models of its study. They train in turn, each with a ledger of its own.</summary>
internal sealed record ModelContext
{
    /// <summary>Gets whether it is the primary model, which alone gets exact tables of outcomes.</summary>
    public bool IsPrimary { get; init; } = true;

    /// <summary>Gets the function that reads its <see cref="AveragedRegression"/> under a seed; null without one.</summary>
    public Func<ulong, float[]>? ReadRegression { get; init; }

    /// <inheritdoc cref="StudyHandlers.ReadClinical"/>
    public Func<ulong, PredictionTable>? ReadClinical { get; init; }
}
