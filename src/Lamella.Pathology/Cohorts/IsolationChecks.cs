namespace Lamella.Pathology;

/// <summary>Refuses the maps, tables and slides in which one patient could change how another is read.</summary>
internal static class IsolationChecks
{
    public const string Reason = "With differential privacy, no patient's data may decide how another patient is read.";

    private const int MaxShown = 5;

    public static void CheckTables(IReadOnlyList<DelimitedTable> tables, CohortProblems problems)
    {
        foreach (var table in tables)
        {
            foreach (var guess in table.ListGuesses())
                problems.Add(ErrorCodes.TableUnreadable, $"In {table.Map.File}, {guess.Subject}. {Reason}", guess.Remedy);
            if (table != tables[0])
                CheckIds(tables[0], table, problems);
        }
    }

    public static void CheckLimit(SiteMap map, CohortProblems problems)
    {
        if (map.Limit is null)
            return;
        problems.Add(ErrorCodes.MapInvalid, $"The map's limit lets one patient displace another. {Reason}",
            "Remove 'limit' from the site's map. To use fewer patients, select them under 'where'.");
    }

    /// <summary>Choosing the longer of two ids, or the format with most patients, would let one row decide about another.</summary>
    public static void CheckOwners(ListedSlides listed, CohortProblems problems)
    {
        foreach (var doubt in listed.ListRivalries().Concat(listed.ListDoubts()).Where(doubt => doubt.IsStop))
        {
            var remedy = (doubt with { Check = null }).DescribeRemedy(hasMap: true);
            problems.Add(ErrorCodes.InventoryDoubtful, $"{doubt.Words} {Reason}", remedy);
        }
    }

    /// <summary>Leaving out a copy would change another patient, and keeping it could count one person twice.</summary>
    public static void CheckCopies(List<StudySlide> slides, JoinedTables joined, CohortProblems problems)
    {
        var table = joined.Tables[0];
        var shared = SlideCopies.Find(slides.FindAll(slide => slide.IsUsed), slide => slide);

        // Of identical files, a store lists only the first.
        foreach (var slide in slides.Where(slide => slide is { IsOfTwoPatients: true, KeptDespite: "" }))
            shared.Add([slide]);
        if (shared.Count == 0)
            return;
        var lines = shared.Select(same => string.Join(" and ", same.Select(slide => joined.AllRowsOf(table, slide.Patient)[0].Line)));
        problems.Add(ErrorCodes.PatientContradicts,
            $"Different patients of {table.Map.File} have identical copies of a slide: lines {string.Join("; ", lines.Distinct())}. "
                + Reason,
            "Keep each person under one id, and each slide under one patient. For a store, then repeat its extraction.");
    }

    /// <summary>An id such as 7 is matched with 007 only while no third patient is 07.</summary>
    private static void CheckIds(DelimitedTable first, DelimitedTable other, CohortProblems problems)
    {
        var own = GroupIds(first);
        var others = GroupIds(other);
        var unclear = first.Rows.Where(row => IsUnclear(first.Cell(row, first.Map.Patient))).Select(row => row.Line).ToList();
        if (unclear.Count == 0)
            return;
        problems.Add(ErrorCodes.PatientContradicts,
            $"Ids of {first.Map.File} have no clear match in {other.Map.File}, because several differ only in zeros or letter case; "
                + $"first in lines {string.Join(", ", unclear.Take(MaxShown))}. {Reason}",
            "Give these patients a row in both tables, with exactly the same id.");

        bool IsUnclear(string id)
        {
            var key = CodeNormaliser.KeyOfId(id);
            var isUnmatched = others.Contains(key) && !others[key].Contains(id, ComposedText.Comparer);
            return isUnmatched && (own[key].Count() > 1 || others[key].Count() > 1);
        }
    }

    private static ILookup<string, string> GroupIds(DelimitedTable table) =>
        table.DistinctCells(table.Map.Patient).Distinct(ComposedText.Comparer).ToLookup(CodeNormaliser.KeyOfId);
}
