using System.Text.RegularExpressions;

namespace Lamella.Simulation;

/// <summary>Words what reading the hospitals' tables found, each kind of note once.</summary>
internal static partial class SiteNotes
{
    /// <summary>Of more notes that differ only in numbers and files, one is written; and more hospitals are only counted.</summary>
    private const int MaxListed = 4;

    /// <summary>Gets the lines. A note that few hospitals have is the more unusual one, and comes first.</summary>
    public static IEnumerable<string> Describe(IEnumerable<(SiteId Site, string Text)> notes, bool isVerbose = false)
    {
        foreach (var similar in notes.Distinct().GroupBy(n => Particular().Replace(n.Text.Replace($"'{n.Site}'", ""), ""))
            .OrderBy(g => g.Count()))
        {
            var same = similar.GroupBy(n => n.Text, n => n.Site).ToList();
            var shown = isVerbose || same.Count <= MaxListed ? same.Count : 1;
            foreach (var sites in same[..shown])
                yield return $"{Name([.. sites], isVerbose)}: {sites.Key}"
                    + (shown < same.Count ? $" Likewise: {Name([.. same[shown..].SelectMany(others => others).Distinct()])}." : "");
        }
    }

    public static string Name(List<SiteId> sites, bool isVerbose = false) =>
        isVerbose || sites.Count <= MaxListed ? string.Join(", ", sites) : $"{sites.Count} hospitals";

    [GeneratedRegex(@"[^\s']+\.(csv|tsv|txt|xlsx?|h5|pt)\b|[0-9]|s\b|\b(ha(s|ve)|once|times)\b| ")]
    private static partial Regex Particular();
}
