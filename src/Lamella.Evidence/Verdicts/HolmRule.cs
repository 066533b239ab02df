using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>Finds the differences that are clearly below 0, by the method of Holm (1979).</summary>
internal static class HolmRule
{
    /// <summary>The chance of any false finding, as at one end of a 95 % interval.</summary>
    private const double Level = 0.025;

    /// <returns>Their places.</returns>
    public static IEnumerable<int> FindNegative(IReadOnlyList<Estimate> differences)
    {
        var ordered = differences.Index().OrderBy(one => GetChance(one.Item));
        return ordered.TakeWhile((one, rank) => GetChance(one.Item) <= Level / (differences.Count - rank)).Select(one => one.Index);
    }

    /// <summary>Gets the one-sided p-value. A difference without any variance says nothing about chance.</summary>
    private static double GetChance(Estimate difference) =>
        difference.StandardError > 0 ? Normal.CDF(0, difference.StandardError, difference.Value) : 1;
}
