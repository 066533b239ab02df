namespace Lamella.Coordinator;

/// <summary>Cancels a study.</summary>
/// <param name="By">Who cancels it.</param>
internal sealed record CancelRequest(string By, string Reason);
