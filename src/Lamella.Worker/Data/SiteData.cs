namespace Lamella.Worker;

/// <summary>A site's patients for one seed, ready for training.</summary>
/// <param name="Draws">The source of random draws for batches and dropout.</param>
/// <param name="Notes">What was skipped, and why.</param>
/// <param name="Sums">The site's sums for the preparation round; null if the study needs none or the site does not train.</param>
/// <param name="WithTotals">Gets the patients, scaled by the totals of the preparation round; pass null in a study without one.</param>
internal sealed record SiteData(SiteSpec Site, DrawSource Draws, PatientCounts ReportedCounts, ImmutableArray<string> Notes,
    ColumnSums? Sums, Func<ColumnSums?, SiteExamples> WithTotals)
{
    /// <summary>Gets the patients as they were read; null for data that were made in memory.</summary>
    public Cohort? Cohort { get; init; }

    /// <summary>Gets whether the site has enough patients to train a model of its own.</summary>
    internal bool HasOwnModel { get; init; } = true;

    /// <summary>Gets the patients scaled by the site's own sums, for trials without other sites.</summary>
    internal SiteExamples WithOwnSums() => WithTotals(Sums);
}
