using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>What an order says about its attempt.</summary>
/// <param name="Number">The attempt.</param>
/// <param name="Sites">The number of its training sites.</param>
/// <param name="Dropped">The clinical columns that the attempt has dropped.</param>
/// <param name="KeepsState">Whether the site trains from a state of its own, and does not merely sum over its patients.</param>
internal sealed record AttemptOrder(int Number, int Sites, ImmutableArray<string> Dropped, bool KeepsState)
{
    /// <summary>Gets the totals of the earlier rounds of the tally; null in other kinds of round.</summary>
    public ImmutableArray<TallyTotal>? Tally { get; init; }

    /// <summary>Gets the sites of a round of the tally; null in other rounds, and in a study without held-out groups.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<SiteId>? Members { get; init; }

    /// <summary>Gets what the site has decided about exact totals; null if it does not agree to them.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ExactOrder? Exact { get; init; }

    /// <summary>Gets whether the site has taken no part in the training.</summary>
    internal bool IsForTester { get; init; }

    /// <summary>Gets the <see cref="EarlierModel"/> of an update's tally; the worker gets it among its files.</summary>
    internal StartSpec? Earlier { get; init; }

    /// <summary>Gets the ledger entry that published the round, under which the site masks; the worker does not get it.</summary>
    [JsonIgnore]
    public Head Context { get; init; } = Head.Empty;

    /// <summary>Gets the state of the run, whose last step the site repeats; the worker does not get it.</summary>
    [JsonIgnore]
    public RunState? Run { get; init; }

    /// <summary>Gets the site's view of the federation, from which the order follows; the worker does not get it.</summary>
    internal FederationState? View { get; init; }
}
