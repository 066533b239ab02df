using System.Runtime.InteropServices;

namespace Lamella.Federation;

/// <summary>
/// Draws a hospital's secret weights and noise for one attempt. They also depend on who its patients are, so that two sums never differ by
/// one patient alone. Weights and this noise are measured heuristics; only the noise of differential privacy gives a guarantee.
/// </summary>
internal sealed class Blur
{
    private readonly DrawSource draws;
    private readonly Dictionary<string, double> weights;

    /// <param name="patients">The ids of all of the hospital's patients in the study.</param>
    public Blur(DrawSource source, SiteId site, int attempt, IEnumerable<string> patients)
    {
        var ids = patients.Distinct().Order(StringComparer.Ordinal).ToList();
        draws = source.Named($"{site}:{attempt}:{Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(ids)))}");
        var stream = draws.Open(0, Purposes.SecretWeights);
        weights = ids.ToDictionary(id => id, _ => PerturbedGradient.MinWeight + stream.NextDouble());
    }

    /// <summary>Gets a patient's weight, the same in all fits and counts of the attempt.</summary>
    public double WeightOf(string patient) => weights[patient];

    /// <summary>Adds the noise of the counts, which is the same for all runs: asking again must not average it away.</summary>
    public float[] AddToCounts(double[] counts, int sites) =>
        Add(counts, RareCodes.Noise / Math.Sqrt(sites), draws.Open(0, Purposes.CountNoise));

    /// <summary>Adds fresh Gaussian noise to the gradients of a round.</summary>
    public float[] AddToGradients(double[] sums, double deviation, RunId run, int round) =>
        Add(sums, deviation, draws.Open(run.Seed, $"{Purposes.GradientNoise}:{run.Strategy}", (ulong)round));

    /// <summary>
    /// Opens the draws for the noise of an order. They depend on all that its sum depends on: equal noise on two different sums would
    /// cancel in their difference.
    /// </summary>
    internal RandomStream OpenNoise(RoundOrder order) => draws.Open(order.Run.Seed,
        $"{Purposes.GradientNoise}:{order.Run.Strategy}:{order.ModelSha256}:{order.ControlSha256}:{order.AggregatesSha256}:"
            + $"{order.Attempt.Sites}:{JsonSerializer.Serialize(order.Attempt.Dropped)}", (ulong)order.Round);

    /// <summary>
    /// Adds the noise of a tally. Equal cells about the same subject get equal noise, so that asking again averages nothing away, and any
    /// others get noise of their own, so that none cancels in a difference.
    /// </summary>
    internal float[] AddToTally(double[] cells, double deviation, string subject) => Add(cells, deviation, draws.Open(0,
        $"{Purposes.TallyNoise}:{subject}:{Convert.ToHexStringLower(SHA256.HashData(MemoryMarshal.AsBytes(cells.AsSpan())))}"));

    private static float[] Add(double[] values, double deviation, RandomStream stream) =>
        Array.ConvertAll(values, value => (float)(value + (deviation * stream.NextGaussian())));
}
