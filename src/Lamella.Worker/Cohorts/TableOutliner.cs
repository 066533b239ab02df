namespace Lamella.Worker;

/// <summary>Lists a table's columns and codes, without a row.</summary>
internal static class TableOutliner
{
    /// <summary>Maximum number of a column's codes, and of the words among its numbers.</summary>
    private const int MaxCodes = 60, MaxWords = 12;

    /// <exception cref="LamellaException">The table is missing or unreadable.</exception>
    public static TableOutline Outline(TableJob job)
    {
        var table = DelimitedTable.Read("/", new TableMap(job.Table, Patient: ""));
        return new TableOutline(table.Rows.Count, [.. table.Columns.Select(name =>
        {
            var cells = table.Rows.Select(row => table.Cell(row, name)).Where(cell => cell.Length > 0).ToList();
            var different = cells.Distinct().Order(StringComparer.Ordinal).ToList();
            var words = different.FindAll(cell => double.IsNaN(NumberCell.Parse(cell, '.')) && double.IsNaN(NumberCell.Parse(cell, ',')));
            var isNumeric = words.Count <= MaxWords && 2 * words.Count < different.Count;
            return new ColumnOutline(name, different.Count == table.Rows.Count,
                different.Count <= Math.Min(MaxCodes, cells.Count / 2) ? [.. different] : [], isNumeric ? [.. words] : []);
        })]);
    }
}
