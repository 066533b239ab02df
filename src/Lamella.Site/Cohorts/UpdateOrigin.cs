namespace Lamella.Site;

/// <summary>Records the data behind an update or a scored model.</summary>
/// <param name="What">Hash of the update or of the scored model.</param>
/// <param name="LeftOut">Number of the cohort's exclusions at that time: the first ones in its list.</param>
internal sealed record UpdateOrigin(string What, string Cohort, string Fingerprint, int LeftOut);
