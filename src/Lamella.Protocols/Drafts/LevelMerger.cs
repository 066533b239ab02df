namespace Lamella.Protocols;

/// <summary>
/// Merges the codes of an established factor until each level can have a ratio. A step of a scale joins the nearest step, and other codes
/// join the smallest other one. A code that stands for no value, like TX, never absorbs one that does.
/// </summary>
/// <param name="count">Counts the patients with some codes, given by their indices.</param>
/// <param name="isLarge">Gets whether they are enough for a ratio.</param>
internal sealed class LevelMerger(Variable variable, Func<List<int>, double> count, Func<List<int>, bool> isLarge)
{
    private readonly double?[] places = [.. variable.Codes.Select(CodeOrder.FindPlace)];
    private readonly List<List<int>> levels = [.. variable.Codes.Select((_, code) => new List<int> { code })];

    /// <summary>Gets whether most codes are steps. "Small" and "large" among other types of tumour are no scale.</summary>
    private bool IsScale => 2 * places.Count(place => place is not null) > places.Length;

    private List<List<int>> Known => levels.FindAll(IsKnown);

    /// <summary>Merges the rare levels, and then the smallest ones down to some terms. Two known levels always stay.</summary>
    public CodeLevels Merge(int maxTerms)
    {
        while (levels.Where(level => !isLarge(level) && CanJoin(level)).MinBy(count) is { } rare)
            Join(rare);
        while (levels.Count - 1 > maxTerms && Known.Count > 2)
            Join(Known.MinBy(count)!);

        var merged = levels.Where(level => level.Count > 1).Select(level => level.Order().Select(code => variable.Codes[code]));
        return new CodeLevels(variable, merged.Select(codes => new CodeMerger { Variable = variable.Name, Codes = [.. codes] }));
    }

    private bool IsKnown(List<int> level) =>
        level.Exists(code => IsScale ? places[code] is not null : variable.Codes[code] != Variable.NotKnown);

    private bool CanJoin(List<int> level) => IsKnown(level) ? Known.Count > 2 : levels.Count > 1;

    private void Join(List<int> level)
    {
        levels.Remove(level);
        FindNeighbour(level).AddRange(level);
    }

    private List<int> FindNeighbour(List<int> level)
    {
        // A few patients without a value change the largest level least.
        if (!IsKnown(level))
            return levels.Find(other => !IsKnown(other)) ?? levels.MaxBy(count)!;

        var smallestFirst = Known.OrderBy(count);
        return IsScale ? smallestFirst.MinBy(other => GetDistance(level, other))! : smallestFirst.First();
    }

    private double? GetDistance(List<int> level, List<int> other) =>
        level.SelectMany(code => other.Select(next => places[code] - places[next])).OfType<double>().Min(Math.Abs);
}
