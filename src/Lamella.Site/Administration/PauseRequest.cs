namespace Lamella.Site;

/// <summary>Pauses or resumes new work.</summary>
/// <param name="Pause">True to pause, false to resume.</param>
internal sealed record PauseRequest(bool Pause);
