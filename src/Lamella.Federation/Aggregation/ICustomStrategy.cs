namespace Lamella.Federation;

/// <summary>
/// A program's own way to combine the hospitals' updates, for simulations (see <see cref="CustomStrategySpec"/>). Hospitals train as for
/// federated averaging. Several runs may call it at once, so it keeps no state of its own.
/// </summary>
public interface ICustomStrategy
{
    /// <summary>Gets the number of vectors that a run keeps for the strategy between rounds. They start at 0.</summary>
    int StateVectors => 0;

    /// <summary>
    /// Gets the weight of a hospital in the mean of the updates; the weights are then divided by their sum. Each hospital applies its
    /// weight before it masks its update, so equal numbers of patients must give equal weights.
    /// </summary>
    /// <param name="patients">Its training patients.</param>
    double Weigh(long patients) => patients;

    /// <summary>Computes the next model. A large model is passed in slices, so each weight must be computed on its own.</summary>
    /// <param name="model">The weights that the hospitals started from.</param>
    /// <param name="meanChange">The weighted mean of their changes.</param>
    /// <param name="state">The same slice of each kept vector, to be changed in place.</param>
    /// <param name="next">Receives the next weights.</param>
    void Apply(ReadOnlySpan<float> model, ReadOnlySpan<double> meanChange, ReadOnlySpan<Memory<float>> state, Span<float> next);
}
