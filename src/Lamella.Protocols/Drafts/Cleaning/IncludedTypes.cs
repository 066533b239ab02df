namespace Lamella.Protocols;

/// <summary>
/// Lets the included patients decide a column's type. Two diagnoses are codes, however many others the excluded patients have, whose cells
/// no study reads.
/// </summary>
internal static class IncludedTypes
{
    /// <summary>Empties the cells of excluded patients in each column whose type they would change.</summary>
    /// <param name="written">The tables as they were read.</param>
    /// <param name="cleaned">The same tables, cleaned on all their rows.</param>
    /// <param name="ids">Each table's column with the patient's id.</param>
    /// <returns>Null if they change no type.</returns>
    public static List<DraftTable>? Narrow(List<DraftTable> written, List<DraftTable> cleaned, List<string> ids, DraftOptions options)
    {
        var common = new CommonColumns(cleaned);
        var criteria = new DraftCriteria(CodeSpellings.Respell(options, cleaned).Include, cleaned, common);
        var isIncluded = written.Select((table, i) => MarkIncluded(table, cleaned[i], ids[i], criteria)).ToList();
        if (isIncluded.TrueForAll(rows => !rows.Contains(false)))
            return null;

        // These columns select the rows, or the study calculates with them.
        string[] kept = [.. ids, options.Site, options.Time, options.Event, options.Start, .. options.FurtherTimes];
        var judged = common.All.Where(column => !criteria.Reads(column) && !kept.Contains(column.Name, StringComparer.OrdinalIgnoreCase));
        var changed = judged.Where(HasOtherType).Select(column => column.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        if (changed.Count == 0)
            return null;

        return [.. written.Select((table, i) => table with
        {
            Columns = [.. table.Columns.Select(own => changed.Contains(own.Name) ? Empty(own, isIncluded[i]) : own)],
        })];

        bool HasOtherType(DraftColumn column)
        {
            var cells = written.SelectMany((table, i) => Empty(CommonColumns.Named(table, column.Name)!, isIncluded[i]).Cells);
            var included = new DraftColumn(column.Name, [.. cells]);
            var odd = OddCells.Find(included, isOutcome: false);
            var type = DraftGuess.TypeOf(TableCleaner.Rewrite(included, cell => odd.GetValueOrDefault(cell, cell))).Type;
            return type != "text" && type != DraftGuess.TypeOf(column).Type;
        }
    }

    private static DraftColumn Empty(DraftColumn column, bool[] isIncluded) =>
        column with { Cells = [.. column.Cells.Select((cell, row) => isIncluded[row] ? cell : "")] };

    /// <summary>Marks the written rows of the patients who meet the criteria and keep a slide.</summary>
    private static bool[] MarkIncluded(DraftTable written, DraftTable cleaned, string id, DraftCriteria criteria)
    {
        var ids = CommonColumns.Named(cleaned, id)!.Cells;
        var included = ids.Where((_, row) => criteria.Includes(cleaned, row)).ToHashSet();
        return [.. CommonColumns.Named(written, id)!.Cells.Select(included.Contains)];
    }
}
