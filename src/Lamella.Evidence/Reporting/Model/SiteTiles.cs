namespace Lamella.Evidence;

/// <summary>What tissue a hospital's pathologists saw in the tiles that decide the model's results.</summary>
internal sealed record SiteTiles(SiteId Site, TileCounts Counts);
