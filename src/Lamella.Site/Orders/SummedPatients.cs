namespace Lamella.Site;

/// <summary>The patients of a preparation round.</summary>
/// <param name="Map">The map of their cohort.</param>
/// <param name="Patients">Their pseudonyms.</param>
/// <param name="Trained">The number of training patients that the site reports.</param>
internal sealed record SummedPatients(SiteMap Map, IReadOnlyList<string> Patients, long Trained)
{
    /// <summary>Gets the hash of their bags' contract, under which noisy sums are stored.</summary>
    internal string? Contract { get; init; }
}
