namespace Lamella.Site;

/// <summary>
/// Records which patients of a cohort were drawn for training and test under one seed, before exclusions. The record remains valid when the
/// table changes.
/// </summary>
/// <param name="Train">Pseudonyms of the training patients, from <see cref="SiteCohort.NameOf"/>.</param>
/// <param name="Test">Pseudonyms of the test patients.</param>
internal sealed record DrawnPatients(string Fingerprint, ulong Seed, ImmutableHashSet<string> Train, ImmutableHashSet<string> Test);
