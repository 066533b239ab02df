namespace Lamella.Federation;

/// <summary>Makes noisy counts add up before they are printed.</summary>
internal static class WholeCounts
{
    /// <summary>
    /// Gets the whole, non-negative numbers with a given sum that are nearest to some counts, by least squares. All counts are shifted
    /// equally and cut at 0 (the projection onto a simplex), and then rounded by largest remainders.
    /// </summary>
    public static int[] Fit(IReadOnlyList<double> counts, int sum)
    {
        var shift = FindShift(counts, sum);
        double[] shifted = [.. counts.Select(count => Math.Max(0, count + shift))];
        var whole = Array.ConvertAll(shifted, count => (int)count);
        var byRemainder = Enumerable.Range(0, whole.Length).OrderByDescending(i => shifted[i] - whole[i]).ToList();
        foreach (var i in byRemainder.Take(sum - whole.Sum()))
            whole[i]++;
        return whole;
    }

    /// <summary>If the k largest counts stay above 0, the shift is <c>(sum - their sum) / k</c>. The right k gives the smallest.</summary>
    private static double FindShift(IReadOnlyList<double> counts, int sum)
    {
        var shift = double.PositiveInfinity;
        var sumOfLargest = 0.0;
        foreach (var (rank, count) in counts.OrderDescending().Index())
        {
            sumOfLargest += count;
            shift = Math.Min(shift, (sum - sumOfLargest) / (rank + 1));
        }

        return shift;
    }
}
