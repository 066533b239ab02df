namespace Lamella.Coordinator;

/// <summary>Contains the parts of a coordinator; its host provides them.</summary>
internal sealed record CoordinatorDependencies
{
    /// <summary>Gets the name of the federation, for a new ledger.</summary>
    public required string Federation { get; init; }

    public required IEventStore Store { get; init; }

    /// <summary>Gets the store of models and updates.</summary>
    public required IBlobStore Blobs { get; init; }

    /// <summary>Gets the coordinator's key.</summary>
    public required ISigner Signer { get; init; }

    public required ISignatureScheme Scheme { get; init; }

    public required IJobRunner Jobs { get; init; }

    public required ISiteConnections Connections { get; init; }

    public required TimeProvider Time { get; init; }

    public IRoundRules Rules { get; init; } = new RoundRules();

    /// <summary>Gets the state before the first entry; tests set another one to show that wrong tables are detected.</summary>
    public FederationState InitialState { get; init; } = FederationState.Empty;

    /// <summary>Gets the action that receives every event with the state after it, including events of earlier starts.</summary>
    public Action<LedgerEvent, FederationState>? OnEventAppended { get; init; }

    /// <summary>Gets a function that lists received blobs without a statement yet; they are not deleted.</summary>
    public Func<IReadOnlyCollection<string>>? GetPendingBlobs { get; init; }
}
