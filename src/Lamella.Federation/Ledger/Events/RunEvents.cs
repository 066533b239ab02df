namespace Lamella.Federation;

/// <summary>A run of a study was requested; it starts when enough sites have approved.</summary>
/// <param name="QueuedBy">The person who requested it.</param>
internal sealed record RunQueued(RunId Run, string QueuedBy) : LedgerEvent, IRunEvent;

/// <summary>A run started.</summary>
/// <param name="Model">Blob of the initial model.</param>
/// <param name="ServerState">Blobs of the strategy's initial server state.</param>
internal sealed record RunOpened(RunId Run, string Model, ImmutableArray<string> ServerState) : LedgerEvent, IRunEvent;

/// <summary>A run waits: it is below quorum, and no site that could help makes progress.</summary>
/// <param name="Reason">The sites it waits for, and why.</param>
internal sealed record RunWaiting(RunId Run, string Reason) : LedgerEvent, IRunEvent;

/// <summary>A waiting run continues.</summary>
internal sealed record RunContinued(RunId Run) : LedgerEvent, IRunEvent;

/// <param name="Status">Completed, completed-degraded, failed or cancelled.</param>
/// <param name="Model">Blob of its model: the last round's, or with early stopping the one with the lowest validation loss.</param>
/// <param name="Reason">The reason if it did not complete; otherwise empty.</param>
internal sealed record RunEnded(RunId Run, RunStatus Status, string Model, string Reason) : LedgerEvent, IRunEvent;
