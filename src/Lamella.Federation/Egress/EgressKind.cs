namespace Lamella.Federation;

/// <summary>A kind of message that may leave a site. Messages not in <see cref="EgressKinds"/> never leave.</summary>
/// <param name="Fields">All its fields; a test compares them with the wire contract.</param>
/// <param name="MaxBytes">Maximum size in bytes; the limit for updates follows from the study's model.</param>
/// <param name="IsSummarised">Whether the log combines many of them into one line per round.</param>
internal sealed record EgressKind(string Name, ImmutableArray<EgressField> Fields, long MaxBytes, bool IsSummarised);
