namespace Lamella.Federation;

/// <summary>Pathologists at a site have read, blinded, the tiles that decide a model's results there. Only counts leave the site.</summary>
/// <param name="Number">Number of the statement.</param>
/// <param name="Seen">Last head that the site saw.</param>
/// <param name="Run">The finished run whose model it is.</param>
/// <param name="Counts">Tiles by tissue.</param>
internal sealed record TilesReviewed(SiteId Site, long Number, Head Seen, RunId Run, TileCounts Counts)
    : SiteStatement(Site, Number, Seen), IRunEvent;
