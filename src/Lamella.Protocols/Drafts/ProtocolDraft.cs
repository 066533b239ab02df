namespace Lamella.Protocols;

/// <summary>A drafted study.</summary>
/// <param name="Protocol">Text of the protocol, commented.</param>
/// <param name="Doubts">Sentences about tables that may have been misunderstood.</param>
internal sealed record ProtocolDraft(string Protocol, ImmutableSortedDictionary<string, string> Maps, ImmutableArray<string> Doubts)
{
    /// <summary>Gets lines that name the outcome, and say how the columns are read.</summary>
    public ImmutableArray<string> ColumnNotes { get; init; } = [];

    /// <summary>Gets lines that list the columns which could predict; empty once a person has chosen.</summary>
    public ImmutableArray<string> CandidateNotes { get; init; } = [];

    /// <summary>Gets sentences that name the hospitals which only test, or are left out.</summary>
    public ImmutableArray<string> SiteNotes { get; init; } = [];

    /// <summary>Gets what the protections are likely to cost and to reveal; null if the draft is too unfinished to tell.</summary>
    internal ProtectionForecast? Forecast { get; init; }

    /// <inheritdoc cref="OrderedCodes.ListAboveCut"/>
    internal ImmutableArray<string> CodesAboveCut { get; init; } = [];

    /// <summary>Gets the protocol that was checked against the starting policy, and then printed.</summary>
    internal StudyProtocol? Checked { get; init; }

    /// <summary>Gets the outcome's codes while the author has yet to say which is the positive one; otherwise empty.</summary>
    internal ImmutableArray<string> OpenCodes { get; init; } = [];
}
