namespace Lamella.Pathology;

/// <summary>Keeps one copy of cells that repeat, which most do.</summary>
internal sealed class SameCells
{
    private const int MaxKept = 100_000;

    private readonly HashSet<string> kept = new(StringComparer.Ordinal);

    public string Of(string cell)
    {
        if (kept.TryGetValue(cell, out var same))
            return same;
        if (kept.Count < MaxKept)
            kept.Add(cell);
        return cell;
    }
}
