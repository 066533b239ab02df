namespace Lamella.Site;

/// <summary>Contains a cohort as it was added or changed, and what the worker found in its data.</summary>
/// <param name="Fingerprint">The data's fingerprint; null when they are invalid.</param>
/// <param name="Problem">Why the data are invalid; empty when they are valid.</param>
internal sealed record AddedCohort(SiteCohort Cohort, string? Fingerprint, string Problem);
