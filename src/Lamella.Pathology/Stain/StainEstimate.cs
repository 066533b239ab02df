namespace Lamella.Pathology;

/// <summary>Stains as measured on tiles.</summary>
/// <param name="Matrix">Stain vectors and largest concentrations.</param>
/// <param name="Pixels">Stained pixels the estimate rests on, after thinning.</param>
internal sealed record StainEstimate(StainMatrix Matrix, int Pixels);
