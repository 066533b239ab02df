namespace Lamella.Pathology;

/// <summary>Takes the inventory of a table and a folder outside a study: a row is used if its patient has a slide.</summary>
internal static class TableInventory
{
    /// <param name="links">The table; null for none.</param>
    /// <param name="withdrawn">The patients who have withdrawn consent.</param>
    public static Inventory Take(SlidePatients? links, ImmutableArray<FoundFile> files, IReadOnlySet<string> withdrawn)
    {
        files = [.. files.Select(file => withdrawn.Contains(file.Patient) ? file with { Reason = InventoryReasons.Withdrawn } : file)];
        if (links is null)
            return new Inventory([], files);

        var table = links.Table;
        var withSlide = files.Where(file => file.IsUsed).Select(file => file.Patient).ToHashSet(ComposedText.Comparer);
        var rows = ListRows(table, row => Judge(table.Cell(row, links.PatientColumn)));
        return new Inventory([.. rows], files)
        {
            IdColumns = [links.PatientColumn],
            SlideColumn = links.SlideColumn ?? "",
            Doubts = [.. FileDoubts.ListRivalries(files), .. FileDoubts.ListMissing(links, files)],
        };

        (string Patient, string Reason) Judge(string patient)
        {
            if (patient.Length == 0)
                return (patient, InventoryReasons.NoId);
            if (withdrawn.Contains(patient))
                return (patient, InventoryReasons.Withdrawn);
            return (patient, withSlide.Contains(patient) ? "" : ExclusionReasons.NoSlide);
        }
    }

    /// <summary>Lists every line of a table but its column names, in their order.</summary>
    /// <param name="judge">Gets a row's patient, and why the row is left out.</param>
    public static IEnumerable<FoundRow> ListRows(DelimitedTable table, Func<TableRow, (string Patient, string Reason)> judge)
    {
        var file = Path.IsPathRooted(table.Map.File) ? Path.GetFileName(table.Map.File) : table.Map.File;
        var name = table.Sheet.Length > 0 ? $"{file}, sheet {table.Sheet}" : file;
        var rows = table.SkippedLines.Select(skipped => new FoundRow(name, skipped.Line, Patient: "", $"skipped {skipped.Why}")).ToList();
        foreach (var row in table.Rows)
        {
            var (patient, reason) = judge(row);
            rows.Add(new FoundRow(name, row.Line, patient, reason));
        }

        return rows.OrderBy(row => row.Line);
    }
}
