using System.Text.Json.Serialization;

namespace Lamella.Coordinator;

/// <summary>Proposes a study and queues its runs.</summary>
/// <param name="Protocol">The protocol's canonical JSON.</param>
/// <param name="Purpose">What the study is for; sites approve this text.</param>
/// <param name="By">Who proposes the study.</param>
internal sealed record ProposalRequest(string Protocol, string Purpose, string By)
{
    /// <summary>Gets the open study of which this is a corrected version, by name or hash; null for a first version.</summary>
    [JsonInclude]
    internal string? Replaces { get; init; }
}
