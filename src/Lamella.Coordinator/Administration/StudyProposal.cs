using System.Text.Json.Serialization;

namespace Lamella.Coordinator;

/// <summary>Describes a study's proposal and status.</summary>
/// <param name="Study">Hash of the protocol.</param>
/// <param name="Protocol">The protocol as canonical JSON.</param>
/// <param name="Purpose">What the study is for.</param>
/// <param name="Metrics">Metrics about patients that the study requests.</param>
/// <param name="ProposedBy">Who proposed the study.</param>
internal sealed record StudyProposal(string Study, string Protocol, string Purpose, IReadOnlyList<string> Metrics, string ProposedBy,
    string Federation, StudyStatus Status)
{
    [JsonInclude]
    internal StudyVersion? Version { get; init; }

    internal StudyProtocol ReadProtocol() => ProtocolEncoding.Decode(Encoding.UTF8.GetBytes(Protocol));

    /// <summary>Gets what the dossier for all hospitals describes.</summary>
    /// <exception cref="LamellaException">The study is retired.</exception>
    internal DossierSubject ToDossier(DateTimeOffset now)
    {
        var protocol = ReadProtocol();
        RetiredStudies.RefuseWork(protocol);
        return new DossierSubject
        {
            Protocol = protocol,
            Purpose = Purpose,
            ProposedBy = ProposedBy,
            Metrics = [.. Metrics],
            Status = $"{StatusText.Of(Status)}, in federation {Federation}",
            WrittenAt = now,
        };
    }
}
