namespace Lamella.Protocols;

/// <summary>Joins tables and sheets of the same patients for a draft, as a site's map will.</summary>
/// <remarks>
/// Sheets are joined if they have mostly the same ids and mostly other columns. So are files, unless their ids are small numbers,
/// which two hospitals may share.
/// </remarks>
internal static class TableJoin
{
    /// <summary>Numbers below this may just count the patients of each hospital.</summary>
    private const int MinOwnNumber = 1000;

    /// <summary>Gets a table with the columns of another added; null if that has none of its patients.</summary>
    /// <param name="patient">The first table's column of ids; empty: guessed.</param>
    /// <param name="isNamed">Whether the author says that they are the same patients. If not, ids and columns must show it.</param>
    public static DraftTable? TryAdd(DraftTable first, DraftTable other, string patient, bool isNamed)
    {
        // An empty name asks for a guess, also if a column of row numbers has no name.
        var named = patient.Length > 0 ? CommonColumns.Find(first, patient) : null;
        if ((named ?? IdColumns.List(first).FirstOrDefault()) is not { } ids)
            return null;
        var keys = ids.Cells.Where(id => id.Length > 0).Select(CodeNormaliser.KeyOfId).ToHashSet();
        int CountKnown(DraftColumn column) =>
            column.Cells.Where(id => id.Length > 0).Select(CodeNormaliser.KeyOfId).Distinct().Count(keys.Contains);
        var own = CommonColumns.Find(other, ids.Name) ?? IdColumns.List(other).MaxBy(CountKnown)
            ?? (isNamed ? other.Columns.MaxBy(CountKnown) : null);
        if (own is null || CountKnown(own) == 0)
            return null;
        var isSame = 2 * CountKnown(own) >= Math.Min(keys.Count, own.Cells.Distinct().Count())
            && 2 * other.Columns.Count(c => c != own && CommonColumns.Find(first, c.Name) is null) >= other.Columns.Length
            && (other.File == first.File || !keys.All(id => int.TryParse(id, out var number) && number < MinOwnNumber));
        return isNamed || isSame ? first with { Joined = first.Joined.Add(new JoinedTable(other, own.Name)) } : null;
    }

    /// <summary>Names a table for a message.</summary>
    public static string NameOf(DraftTable table) => table.Sheet.Length > 0 ? $"sheet '{table.Sheet}' of {table.File}" : table.File;

    /// <summary>Makes one table of all. A patient with several rows in any of them has as many.</summary>
    /// <param name="ids">The first table's column of ids.</param>
    internal static DraftTable Apply(DraftTable table, string ids) => table.Joined.Aggregate(table, (first, joined) =>
    {
        var rowsOf = CommonColumns.Named(joined.Table, joined.Patient)!.Cells.Index().Where(id => id.Item.Length > 0)
            .ToLookup(id => CodeNormaliser.KeyOfId(id.Item), id => id.Index);
        var rows = (from patient in CommonColumns.Named(first, ids)!.Cells.Index().GroupBy(id => id.Item, id => id.Index)
                    let own = patient.ToList()
                    let others = patient.Key.Length == 0 ? [] : rowsOf[CodeNormaliser.KeyOfId(patient.Key)].ToList()
                    from i in Enumerable.Range(0, Math.Max(own.Count, others.Count))
                    orderby own[i % own.Count]
                    select (Own: own[i % own.Count], Other: others.Count == 0 ? -1 : others[i % others.Count])).ToList();
        return first with
        {
            Columns =
            [
                .. first.Columns.Select(c => c with { Cells = [.. rows.Select(row => c.Cells[row.Own])] }),
                .. joined.Table.Columns.Where(c => c.Name != joined.Patient && CommonColumns.Find(first, c.Name) is null)
                    .Select(c => c with { Cells = [.. rows.Select(row => row.Other < 0 ? "" : c.Cells[row.Other])] }),
            ],
        };
    });
}
