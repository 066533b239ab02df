using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>How a round ended. A round below its quorum does not end: its run waits, or fails.</summary>
internal enum RoundResult
{
    /// <summary>Every selected site contributed.</summary>
    Complete,

    /// <summary>The quorum was reached without every site.</summary>
    Degraded,
}

/// <summary>A finished round.</summary>
/// <param name="Round">Round, from 1.</param>
/// <param name="Result">How it ended.</param>
/// <param name="ModelSha256">Its final model; the base model after a preparation round.</param>
/// <param name="Sites">Every training site, in site-id order.</param>
/// <param name="Loss">Mean training loss, weighted by samples; null if no site reported one.</param>
/// <param name="HoldoutLoss">Validation loss of the base model, weighted by patients; null without early stopping.</param>
internal sealed record RoundOutcome(
    int Round, RoundResult Result, string BaseModelSha256, string ModelSha256, ImmutableArray<Participation> Sites, double? Loss,
    double? HoldoutLoss)
{
    /// <summary>Gets whether all fits of a perturbed regression had ended; null for other models.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsConverged { get; init; }

    /// <summary>Gets the attempt of the round; null in the results of a retired study without masks.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Attempt { get; init; }

    /// <summary>Gets the clinical columns that the round did not use; null where <see cref="Attempt"/> is.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? Dropped { get; init; }

    /// <summary>Adds a round to those of its run, in place of the rounds that an earlier attempt has lost.</summary>
    public void AddTo(List<RoundOutcome> rounds)
    {
        rounds.RemoveAll(earlier => earlier.Round == Round || (Round > 0 && earlier.Round > Round));
        rounds.Insert(rounds.FindLastIndex(earlier => earlier.Round < Round) + 1, this);
    }
}
