namespace Lamella.Federation;

/// <summary>Sorts rows by a key and finds runs of equal keys.</summary>
internal static class TieGroups
{
    /// <summary>Sorts the rows; <paramref name="starts"/> has the first position of each group and, last, the number of rows.</summary>
    public static int[] Sort(ReadOnlySpan<float> keys, out int[] starts)
    {
        var sorted = keys.ToArray();
        var order = new int[sorted.Length];
        for (var i = 0; i < order.Length; i++)
            order[i] = i;
        Array.Sort(sorted, order);
        var found = new List<int>(sorted.Length + 1);
        for (var i = 0; i < sorted.Length; i++)
        {
            if (i == 0 || sorted[i] != sorted[i - 1])
                found.Add(i);
        }

        found.Add(sorted.Length);
        starts = [.. found];
        return order;
    }
}
