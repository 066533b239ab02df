namespace Lamella.Federation;

/// <summary>The exact numbers of patients in neighbouring ranges. It joins them until an outcome may be tied to each.</summary>
internal sealed class RangeCounts
{
    private readonly int[] below;

    public RangeCounts(IEnumerable<double> counts)
    {
        List<int> sums = [0];
        foreach (var count in counts)
            sums.Add(sums[^1] + (int)count);
        below = [.. sums];
    }

    public int Ranges => below.Length - 1;

    public int Patients => below[^1];

    /// <summary>Finds the joined range that contains a narrow one.</summary>
    public static int FindJoined(ImmutableArray<int> borders, int range) => borders.Count(border => border <= range) - 1;

    public int CountBelow(int border) => below[border];

    public int CountBetween(int start, int end) => below[end] - below[start];

    /// <summary>Chooses the borders of joined ranges, with the two outer ones. Each range reaches the smallest cell.</summary>
    /// <param name="preferred">Borders that are kept wherever the smallest cell permits, the most important first.</param>
    /// <param name="wanted">The patients that any other border needs on both sides.</param>
    public ImmutableArray<int> Join(IEnumerable<int> preferred, int smallestCell, int wanted)
    {
        SortedSet<int> kept = [0, Ranges];
        foreach (var border in preferred)
            KeepIfApart(border, smallestCell);
        for (var border = 1; border < Ranges; border++)
            KeepIfApart(border, Math.Max(smallestCell, wanted));
        return [.. kept];

        void KeepIfApart(int border, int patients)
        {
            if (kept.All(other => Math.Abs(CountBetween(other, border)) >= patients))
                kept.Add(border);
        }
    }

    /// <summary>Finds the place of a kept border that divides the patients exactly as another border does; null for none.</summary>
    public int? FindEqual(ImmutableArray<int> borders, int border)
    {
        var place = borders.Select(CountBelow).ToList().IndexOf(below[border]);
        return place < 0 ? null : place;
    }
}
