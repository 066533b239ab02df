namespace Lamella.Federation;

/// <summary>
/// The federated model minus a hospital's own model, in the study's first metric and on that hospital's test patients. Only the ledgers
/// of retired studies have it.
/// </summary>
/// <param name="PerSeed">
/// The difference under each seed, in the order of seeds; in a cross-validation, the mean over the folds of each complete one.
/// </param>
/// <param name="PatientVariance">
/// Variance of the mean difference that is due to the choice of patients. May be slightly below 0, since it is estimated from pairs of
/// seeds.
/// </param>
/// <param name="IsSmall">Whether fewer than 20 patients of the rarer outcome were tested.</param>
internal sealed record SiteDifference(ImmutableArray<double> PerSeed, double PatientVariance, bool IsSmall)
{
    /// <summary>
    /// Gets whether the training of the hospital's own model had not come to its end under a seed; null (and not written) if it had.
    /// </summary>
    public bool? OwnIsUnfinished { get; init; }

    /// <summary>
    /// Gets whether fewer than 5 patients of an outcome were tested; null (and not written) if not.
    /// </summary>
    public bool? IsTiny { get; init; }
}
