namespace Lamella.Federation;

/// <summary>A site's work for a run: train a round, or score a model.</summary>
internal closed record SiteOrder(RunId Run);
