namespace Lamella.Federation;

/// <summary>A site's update with its weight. Rules get them in site-id order; a site's late update comes before its current one.</summary>
/// <param name="Samples">Its training patients, at least 1.</param>
/// <param name="Factor">1, or less for a late update; scales its weight before all weights are normalised to 1.</param>
internal readonly record struct Contribution(SiteId Site, long Samples, double Factor = 1);

/// <summary>The sites that could have contributed: the denominators of rules that count absent sites.</summary>
/// <param name="Sites">Training sites of the study.</param>
/// <param name="Samples">Training patients at all of them.</param>
internal readonly record struct Population(int Sites, long Samples);
