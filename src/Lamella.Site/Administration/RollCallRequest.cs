namespace Lamella.Site;

/// <summary>Requests the roll call, and confirms it if words are given.</summary>
/// <param name="Words">The twelve words that a hospital read aloud; null to only list the members.</param>
/// <param name="By">The person who confirms; null without words.</param>
internal sealed record RollCallRequest(string? Words = null, string? By = null);
