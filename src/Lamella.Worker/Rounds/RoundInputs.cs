namespace Lamella.Worker;

/// <summary>The files that a site receives for a round.</summary>
/// <param name="Model">The federated model, seekable.</param>
/// <param name="ServerControl">The strategy's control variate; null if it has none.</param>
/// <param name="Aggregates">Totals of the preparation round; null without one.</param>
internal sealed record RoundInputs(Stream Model, Stream? ServerControl = null, Stream? Aggregates = null)
{
    /// <summary>Gets whether the caller has checked the files' hashes.</summary>
    public bool AreChecked { get; init; }

    /// <summary>Gets the number of bytes received.</summary>
    public long Bytes => Model.Length + (ServerControl?.Length ?? 0) + (Aggregates?.Length ?? 0) + EarlierBytes;

    /// <summary>Gets the bytes of an update's earlier model, which <see cref="UpdateScoring"/> reads.</summary>
    internal long EarlierBytes { get; init; }
}
