using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>A study is proposed to the sites its protocol names.</summary>
/// <param name="Study">Hash of the protocol; names the study.</param>
/// <param name="Protocol">The protocol, its canonical text.</param>
/// <param name="Purpose">The purpose of the results; sites approve it with the protocol.</param>
/// <param name="Metrics">Figures about its patients that a site is asked for, from <see cref="SiteMetrics"/>.</param>
/// <param name="ProposedBy">The person who proposes it.</param>
internal sealed record StudyProposed(string Study, string Protocol, string Purpose, ImmutableArray<string> Metrics, string ProposedBy)
    : LedgerEvent
{
    /// <summary>Gets the hash of the proposal of which this is a corrected version; null for a first version.</summary>
    [JsonInclude]
    internal string? Replaces { get; init; }
}

/// <summary>A study was cancelled; its open runs end.</summary>
/// <param name="CancelledBy">The person who cancelled it.</param>
internal sealed record StudyCancelled(string Study, string CancelledBy, string Reason) : LedgerEvent;
