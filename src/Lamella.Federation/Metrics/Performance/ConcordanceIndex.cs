namespace Lamella.Federation;

/// <summary>
/// Harrell's C-index (Harrell et al. 1982, JAMA 247:2543): the share of comparable pairs in which the patient with the earlier event has
/// the higher score; equal scores count half. A pair is comparable if the shorter time ends in an event; at equal times, if exactly one of
/// the two had the event, who then counts as first. Undefined without comparable pairs.
/// </summary>
internal static class ConcordanceIndex
{
    /// <summary>
    /// Computes the C-index; <paramref name="events"/> is 1 for an observed event, a higher score means higher risk. O(n log n).
    /// </summary>
    public static double? Of(ReadOnlySpan<float> times, ReadOnlySpan<float> events, ReadOnlySpan<float> scores)
    {
        var ones = new int[times.Length];
        Array.Fill(ones, 1);
        return Prepare(times.ToArray(), events.ToArray(), scores.ToArray())(ones);
    }

    internal static Statistic Prepare(float[] times, float[] events, float[] scores)
    {
        var byTime = TieGroups.Sort(times, out var starts);
        var rank = Ranks(scores, out var ranks);
        var tree = new long[ranks + 1];
        return counts =>
        {
            // From the longest time down: the tree counts, by rank of score, everyone who outlived the current time.
            Array.Clear(tree);
            long outlived = 0, comparable = 0, twiceConcordant = 0;
            for (var group = starts.Length - 2; group >= 0; group--)
            {
                var rows = byTime.AsSpan(starts[group]..starts[group + 1]);
                foreach (var row in rows)
                {
                    if (events[row] != 1)
                        outlived += Add(tree, rank[row], counts[row]);
                }

                foreach (var row in rows)
                {
                    if (events[row] != 1 || counts[row] == 0)
                        continue;
                    var lower = SumTo(tree, rank[row] - 1);
                    var upTo = SumTo(tree, rank[row]);
                    twiceConcordant += counts[row] * (lower + upTo);
                    comparable += counts[row] * outlived;
                }

                foreach (var row in rows)
                {
                    if (events[row] == 1)
                        outlived += Add(tree, rank[row], counts[row]);
                }
            }

            return comparable == 0 ? null : twiceConcordant / (2.0 * comparable);
        };
    }

    /// <summary>
    /// Gets the derivative by each patient's weight: their concordant pairs beyond what the index expects, over all pairs. The index must
    /// exist.
    /// </summary>
    internal static double[] Slopes(float[] times, float[] events, float[] scores)
    {
        var index = Of(times, events, scores)!.Value;
        var rank = Ranks(scores, out var ranks);
        var byTime = TieGroups.Sort(times, out var starts);

        // In this order, a pair is comparable if the first has an event and they are in different steps.
        var steps = Enumerable.Range(0, starts.Length - 1).SelectMany(g => byTime[starts[g]..starts[g + 1]]
            .GroupBy(row => events[row] != 1).OrderBy(step => step.Key).Select(step => step.ToArray())).ToList();
        var residuals = new double[times.Length];
        var tree = new long[ranks + 1];
        long earlier = 0, later = 0, pairs = 0;
        double Below(int row) => (SumTo(tree, rank[row] - 1) + SumTo(tree, rank[row])) / 2.0;
        foreach (var rows in steps)
        {
            foreach (var row in rows)
            {
                residuals[row] = earlier - Below(row) - (index * earlier);
                pairs += earlier;
            }

            earlier += rows.Where(row => events[row] == 1).Sum(row => Add(tree, rank[row], 1));
        }

        Array.Clear(tree);
        foreach (var rows in Enumerable.Reverse(steps))
        {
            foreach (var row in rows.Where(row => events[row] == 1))
                residuals[row] += Below(row) - (index * later);
            later += rows.Sum(row => Add(tree, rank[row], 1));
        }

        return Array.ConvertAll(residuals, s => s / pairs);
    }

    private static int[] Ranks(float[] scores, out int distinct)
    {
        var order = TieGroups.Sort(scores, out var starts);
        var rank = new int[scores.Length];
        for (var group = 0; group + 1 < starts.Length; group++)
        {
            for (var i = starts[group]; i < starts[group + 1]; i++)
                rank[order[i]] = group + 1;
        }

        distinct = starts.Length - 1;
        return rank;
    }

    // A Fenwick tree (Fenwick 1994), positions from 1.
    private static int Add(long[] tree, int position, int count)
    {
        if (count > 0)
        {
            for (var i = position; i < tree.Length; i += i & -i)
                tree[i] += count;
        }

        return count;
    }

    private static long SumTo(long[] tree, int position)
    {
        long sum = 0;
        for (var i = position; i > 0; i -= i & -i)
            sum += tree[i];
        return sum;
    }
}
