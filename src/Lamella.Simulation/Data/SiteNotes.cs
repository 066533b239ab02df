namespace Lamella.Simulation;

/// <summary>Words what reading the hospitals' tables found, each kind of note once.</summary>
internal static class SiteNotes
{
    /// <summary>Of more notes that differ only in their numbers, one is written; and more hospitals are only counted.</summary>
    private const int MaxListed = 4;

    /// <summary>Gets the lines. A note that few hospitals have is the more unusual one, and comes first.</summary>
    public static IEnumerable<string> Describe(IEnumerable<(SiteId Site, string Text)> notes, bool isVerbose = false)
    {
        string Name(List<SiteId> sites) => isVerbose || sites.Count <= MaxListed ? string.Join(", ", sites) : $"{sites.Count} hospitals";
        foreach (var similar in notes.Distinct().GroupBy(n => string.Concat(n.Text.Where(c => !char.IsDigit(c)))).OrderBy(g => g.Count()))
        {
            var same = similar.GroupBy(n => n.Text, n => n.Site).ToList();
            var shown = isVerbose || same.Count <= MaxListed ? same.Count : 1;
            foreach (var sites in same[..shown])
                yield return $"{Name([.. sites])}: {sites.Key}";
            if (shown < same.Count)
                yield return $"  Likewise, with other numbers: {Name([.. same[shown..].SelectMany(sites => sites).Distinct()])}.";
        }
    }
}
