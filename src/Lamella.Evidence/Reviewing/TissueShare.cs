namespace Lamella.Evidence;

/// <summary>How often tiles of one kind show a tissue.</summary>
/// <param name="Share">Their share; not a number without any tile.</param>
/// <param name="Odds">These tiles against random ones, over hospitals (<see cref="OddsRatio.Of"/>); null if undefined.</param>
internal sealed record TissueShare(double Share, OddsRatio? Odds);
