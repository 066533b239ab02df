using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>Finds the differences that are clearly below 0, by the method of Holm (1979).</summary>
internal static class HolmRule
{
    /// <summary>The chance of any false finding, as at one end of a 95 % interval.</summary>
    private const double Level = 0.025;

    /// <param name="differences">Each after <see cref="Estimate.WidenForFewPatients"/>.</param>
    /// <returns>Their places.</returns>
    public static IEnumerable<int> FindNegative(IReadOnlyList<Estimate> differences)
    {
        var ordered = differences.Index().OrderBy(one => GetChance(one.Item));
        return ordered.TakeWhile((one, rank) => GetChance(one.Item) <= Level / (differences.Count - rank)).Select(one => one.Index);
    }

    /// <summary>Gets the one-sided p-value. A difference without any variance says nothing about chance.</summary>
    private static double GetChance(Estimate difference)
    {
        if (!(difference.StandardError > 0))
            return 1;

        // The widening holds only at the 97.5 % point. Holm's limits lie further out, where Student's tails are heavier still.
        var statistic = difference.Value / difference.StandardError * difference.GetWidening();
        return double.IsFinite(difference.Freedom) ? StudentT.CDF(0, 1, difference.Freedom, statistic) : Normal.CDF(0, 1, statistic);
    }
}
