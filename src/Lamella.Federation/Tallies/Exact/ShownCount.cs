namespace Lamella.Federation;

/// <summary>An exact count as a report may publish it: itself, or a range that hides a count below the smallest cell.</summary>
internal readonly record struct ShownCount(int Low, int High)
{
    /// <summary>Gets the count; null if it is hidden.</summary>
    public int? Value => Low == High ? Low : null;

    public static bool IsSmall(double count, int smallestCell) => count > 0 && count < smallestCell;

    /// <summary>Gets the range that stands for any small count. It has at least two values.</summary>
    public static ShownCount Small(int smallestCell) => new(1, Math.Max(2, smallestCell - 1));

    /// <summary>Shows counts whose sum is known. The small ones would follow from the rest, so the largest becomes a range too.</summary>
    public static ShownCount[] Hide(IReadOnlyList<int> counts, int smallestCell) => Hide(counts, smallestCell, Small(smallestCell));

    /// <summary>Shows the patients of each outcome. Here 0 is small too, because it tells the outcome of all the others.</summary>
    public static ShownCount[] HideOutcomes(IReadOnlyList<int> counts, int smallestCell) =>
        smallestCell <= 1 ? Hide(counts, smallestCell) : Hide(counts, smallestCell, Small(smallestCell) with { Low = 0 });

    private static ShownCount[] Hide(IReadOnlyList<int> counts, int smallestCell, ShownCount range)
    {
        bool IsHidden(int count) => count >= range.Low && count < smallestCell;
        var shown = counts.Select(count => IsHidden(count) ? range : new ShownCount(count, count)).ToArray();
        var (place, largest) = counts.Index().MaxBy(one => one.Item);
        if (largest < smallestCell)
            return shown;

        var small = counts.Where(IsHidden).ToList();
        var together = largest + small.Sum();
        shown[place] = new ShownCount(Math.Max(0, together - (small.Count * range.High)), together - (small.Count * range.Low));
        return shown;
    }

    public override string ToString() => Low == High ? $"{Low:#,0}" : $"{Low:#,0} to {High:#,0}";
}
