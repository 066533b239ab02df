namespace Lamella.Federation;

/// <summary>
/// Combines the sites' deltas: either as a weighted sum, whose weights may depend on a first pass over all deltas, or coordinate by
/// coordinate. The host reads the files.
/// </summary>
internal interface IAggregationRule
{
    /// <summary>Gets the measurements of the first pass; without any, there is only one pass.</summary>
    UpdateMeasures RequiredMeasures => UpdateMeasures.None;

    /// <summary>
    /// Gets whether <see cref="Combine"/> computes the delta from a slice of every site at once; otherwise it is a weighted sum, one slice
    /// at a time.
    /// </summary>
    bool IsPerCoordinate => false;

    /// <summary>Gets whether every delta is one vote, whatever its weight. Then each site has one, and late updates have none.</summary>
    bool IsOneVotePerSite => IsPerCoordinate || RequiredMeasures == UpdateMeasures.Distances;

    /// <summary>Gets the weights of the sum of deltas.</summary>
    /// <param name="weights">The strategy's weights [n]; they sum to 1.</param>
    /// <param name="geometry">The measurements of the first pass.</param>
    double[] Weights(double[] weights, UpdateGeometry geometry) => weights;

    /// <summary>Computes the delta of a slice. Called only if <see cref="IsPerCoordinate"/>.</summary>
    /// <param name="values">A slice of every site's delta [n], each at least [count] long.</param>
    /// <param name="delta">Receives the delta [count].</param>
    void Combine(float[][] values, Span<double> delta) => throw new NotSupportedException("The rule is a weighted sum.");
}
