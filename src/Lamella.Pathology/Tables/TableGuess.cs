namespace Lamella.Pathology;

/// <summary>Something that was decided about a table, and that one more patient's row could reverse.</summary>
/// <param name="Subject">What is unclear, as a clause.</param>
/// <param name="Remedy">How the hospital settles it.</param>
internal sealed record TableGuess(string Subject, string Remedy);
