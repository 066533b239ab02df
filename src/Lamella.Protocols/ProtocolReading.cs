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

    /// <summary>Gets the protocol with the scaling and the totals that the file asks for, which its protection may rule out.</summary>
    internal StudyProtocol? Asked { get; init; }

    /// <summary>Gets the warnings about settings of the file that the protocol replaces.</summary>
    internal IEnumerable<string> Warnings
    {
        get
        {
            if (Asked is null)
                return [];
            return RemovedMasks.FindWarning(Asked) is { } unmasked ? [unmasked] : PrivateInputs.ListWarnings(Asked);
        }
    }
}
