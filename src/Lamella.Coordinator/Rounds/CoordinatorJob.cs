namespace Lamella.Coordinator;

/// <summary>Represents slow work on files. A repeated job has the same result; equal jobs run once.</summary>
internal closed record CoordinatorJob
{
    private protected CoordinatorJob()
    {
    }

    public abstract RunId Run { get; init; }
}

/// <summary>Creates the initial model and server state.</summary>
internal sealed record PrepareRun(RunId Run) : CoordinatorJob
{
    public override RunId Run { get; init; } = Run;

    /// <summary>Gets the files of the run's <see cref="AveragedRegression"/>; null for none.</summary>
    public StartSpec? Regression { get; init; }
}

/// <summary>Checks an update.</summary>
internal sealed record JudgeUpdate(RunId Run, int Round, SiteId Site, string Update) : CoordinatorJob
{
    public override RunId Run { get; init; } = Run;
}

/// <summary>Creates the next model of a closed round.</summary>
internal sealed record AggregateRound(RunId Run, int Round) : CoordinatorJob
{
    public override RunId Run { get; init; } = Run;
}

internal abstract record CoordinatorJobResult
{
    private protected CoordinatorJobResult()
    {
    }
}

/// <summary>Contains the initial or next model.</summary>
/// <param name="Model">Blob of the model.</param>
/// <param name="ServerState">Blobs of the server state.</param>
/// <param name="Aggregates">Blob of a preparation round's totals; null otherwise.</param>
internal sealed record ModelCreated(string Model, ImmutableArray<string> ServerState, string? Aggregates = null) : CoordinatorJobResult
{
    /// <summary>Gets what else the sum of a round tells; null for the initial model.</summary>
    public MaskedTotals? Totals { get; init; }
}

/// <summary>Reports a file that has the hash and the length of its round's masked files.</summary>
internal sealed record UpdateValid : CoordinatorJobResult;

/// <summary>Reports an invalid update.</summary>
/// <param name="Code">Stable code.</param>
/// <param name="Reason">Why the update is invalid.</param>
internal sealed record UpdateInvalid(string Code, string Reason) : CoordinatorJobResult;

/// <summary>Reports a failed job.</summary>
/// <param name="Code">Stable code.</param>
/// <param name="Reason">Why the job failed.</param>
internal sealed record JobFailed(string Code, string Reason) : CoordinatorJobResult;
