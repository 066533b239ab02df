namespace Lamella.Cli;

/// <summary>Writes what reading the sites' tables found, each kind of note once.</summary>
internal static class CohortNotes
{
    /// <summary>Of more notes that differ only in their numbers, one is written.</summary>
    private const int MaxSimilar = 4;

    public static void Write(IReadOnlyList<Cohort> cohorts, bool isVerbose, TextWriter output)
    {
        foreach (var note in CohortOverlap.Describe([.. cohorts]))
            output.WriteLine(note);

        // Missing values are in the table of predictors. A note that few sites have is the more unusual one, and comes first.
        var notes = cohorts.SelectMany(c => c.Notes.Except(c.Gaps), (c, text) => (c.Site, Text: text));
        foreach (var similar in notes.GroupBy(n => string.Concat(n.Text.Where(c => !char.IsDigit(c)))).OrderBy(g => g.Count()))
        {
            var same = similar.GroupBy(n => n.Text, n => n.Site).ToList();
            var shown = isVerbose || same.Count <= MaxSimilar ? same.Count : 1;
            foreach (var sites in same[..shown])
                output.WriteLine($"{string.Join(", ", sites)}: {sites.Key}");
            if (shown < same.Count)
                output.WriteLine($"  Likewise, with other numbers: {string.Join(", ", same[shown..].SelectMany(sites => sites))}.");
        }
    }
}
