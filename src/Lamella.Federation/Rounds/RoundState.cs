namespace Lamella.Federation;

/// <summary>The current round of a run.</summary>
/// <param name="Round">The round: training rounds from 1, preparation rounds up to 0.</param>
/// <param name="Kind">The requested work.</param>
/// <param name="Base">Blob of the base model.</param>
/// <param name="ServerState">Blobs of the server state before the round.</param>
internal sealed record RoundState(int Round, RoundKind Kind, string Base, ImmutableArray<string> ServerState)
{
    /// <summary>Gets the selected sites, in site-id order; empty before R2.</summary>
    public ImmutableSortedDictionary<SiteId, SiteInRound> Sites { get; init; } = ImmutableSortedDictionary<SiteId, SiteInRound>.Empty;

    /// <summary>Gets how the round closed; null before R6.</summary>
    public RoundResult? Result { get; init; }

    /// <summary>Gets the aggregated updates; empty before R6.</summary>
    public ImmutableArray<CountedUpdate> Contributions { get; init; } = [];

    /// <summary>Gets the entry that published the round; its hash is the context of the masks. Null before.</summary>
    public Head? Context { get; init; }

    /// <summary>Gets when the round was published, milliseconds since 1970 UTC.</summary>
    public long PublishedAt { get; init; }

    /// <summary>Gets what the sum of the round tells; null before R7.</summary>
    public MaskedTotals? Totals { get; init; }

    /// <summary>Gets the sites whose update was accepted so far.</summary>
    public IEnumerable<SiteInRound> Accepted => Sites.Values.Where(s => s.Stage == SiteStage.Accepted);

    /// <summary>Gets the finished round.</summary>
    /// <param name="model">Its final model.</param>
    internal RoundOutcome Outcome(string model) =>
        new(Round, Result!.Value, Base, model, [.. Sites.Values.Select(s => s.ToParticipation())], Totals!.Loss, Totals.HoldoutLoss);
}
