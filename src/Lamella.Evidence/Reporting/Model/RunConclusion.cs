namespace Lamella.Evidence;

/// <summary>How a federated run ended.</summary>
/// <param name="Status"><c>completed</c>, <c>completed-degraded</c>, <c>failed</c> or <c>cancelled</c>.</param>
/// <param name="Detail">Details for the reader; may be empty.</param>
internal sealed record RunConclusion(string Strategy, ulong Seed, string Status, string Detail = "");
