namespace Lamella.Protocols;

/// <summary>What reading a protocol gave: the protocol, or every fault it has.</summary>
/// <param name="Protocol">The protocol; null when there are faults.</param>
/// <param name="Faults">All faults, by line.</param>
internal sealed record ProtocolReading(StudyProtocol? Protocol, ImmutableArray<ProtocolFault> Faults)
{
    /// <summary>
    /// Gets whether the file says that hospitals are to run the study; null if it does not say. Not part of the study's hash.
    /// </summary>
    public bool? IsDeployed { get; init; }

    /// <summary>
    /// Gets the protocol as a study that began before 0.7.0 has it, in which an omitted key was not filled in; null if that is retired.
    /// </summary>
    public ImmutableArray<StudyProtocol> Begun { get; init; } = [];
}
