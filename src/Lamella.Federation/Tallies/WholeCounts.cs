namespace Lamella.Federation;

/// <summary>Makes noisy counts add up before they are printed.</summary>
internal static class WholeCounts
{
    /// <summary>
    /// Gets the whole, non-negative numbers with a given sum that are nearest to some counts, by least squares. The squared error is
    /// convex in each number, so it is enough to give one unit at a time to the number that lacks most.
    /// </summary>
    public static int[] Fit(IReadOnlyList<double> counts, int sum)
    {
        var whole = new int[counts.Count];
        var byExcess = new PriorityQueue<int, double>(counts.Select((count, i) => (i, -count)));
        for (var unit = 0; unit < sum; unit++)
        {
            var next = byExcess.Dequeue();
            whole[next]++;
            byExcess.Enqueue(next, whole[next] - counts[next]);
        }

        return whole;
    }
}
