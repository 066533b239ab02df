namespace Lamella.Site;

/// <summary>Counts of decisive tiles for a study.</summary>
/// <param name="IsSent">Whether the site has signed them already.</param>
internal sealed record TileRelease(TileCounts Counts, bool IsSent);
