namespace Lamella.Evidence;

/// <summary>What tissue a hospital's pathologists saw in the tiles that decide the model's results.</summary>
internal sealed record SiteTiles(SiteId Site, TileCounts Counts);

/// <param name="Question">What the pathologists are asked; null if they are not.</param>
/// <param name="Reviews">The counts of each hospital that has sent them, by its id.</param>
/// <param name="Model">The model that they are about, if it is not the one of this report.</param>
internal sealed record TissueEvidence(TissueQuestion? Question, ImmutableArray<SiteTiles> Reviews, string? Model);
