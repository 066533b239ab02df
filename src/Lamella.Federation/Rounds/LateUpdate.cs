namespace Lamella.Federation;

/// <summary>A late update that is aggregated in the next round that closes.</summary>
/// <param name="Update">The site's statement.</param>
/// <param name="Norm">Euclidean norm of its delta.</param>
internal sealed record LateUpdate(UpdateSubmitted Update, double Norm);
