namespace Lamella.Protocols;

/// <summary>The columns that every hospital's table has. Names that differ in upper and lower case alone are one.</summary>
internal sealed class CommonColumns(IReadOnlyList<DraftTable> tables)
{
    private const int MaxShown = 60;

    /// <summary>
    /// Gets them under their names in the first table, each with the cells of all tables, so that codes are those of all.
    /// </summary>
    public ImmutableArray<DraftColumn> All { get; } =
    [
        .. tables[0].Columns
            .Where(c => tables.All(t => Find(t, c.Name) is { } own && Find(tables[0], own.Name) == c))
            .Select(c => c with { Cells = [.. tables.SelectMany(t => Find(t, c.Name)!.Cells)] }),
    ];

    /// <summary>Gets the names of the other columns, and the tables that have them.</summary>
    public IEnumerable<(string Name, string Files)> Others =>
        from table in tables
        let common = All.Select(c => OwnName(table, c)).ToHashSet()
        from column in table.Columns
        where !common.Contains(column.Name)
        group table.File by column.Name into files
        select (files.Key, string.Join(", ", files));

    /// <summary>Lists the columns of a table for a message.</summary>
    public static string Describe(DraftTable table) =>
        $"Columns of '{table.File}': {string.Join(", ", table.Columns.Take(MaxShown).Select(c => c.Name))}"
            + $"{(table.Columns.Length > MaxShown ? $" and {table.Columns.Length - MaxShown} more" : "")}.{table.EncodingAdvice}";

    /// <summary>Gets the column of a table that the author names; null where the author names none.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ColumnUnknown"/>: the table lacks it.</exception>
    public static DraftColumn? Named(DraftTable table, string name) =>
        name.Length == 0 ? null : Find(table, name) ?? throw Unknown(table, name);

    /// <summary>Gets the column of all tables that the author names; null where the author names none.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ColumnUnknown"/>: a table lacks it.</exception>
    public DraftColumn? Named(string name)
    {
        var own = tables.Select(t => Named(t, name)).ToList()[0];
        return own is null ? null : All.FirstOrDefault(c => c.Name == own.Name) ?? throw Unknown(tables[^1], name);
    }

    public static string OwnName(DraftTable table, DraftColumn common) => Find(table, common.Name)!.Name;

    /// <summary>Finds a column of a table; null if it has none of that name.</summary>
    public static DraftColumn? Find(DraftTable table, string name) =>
        table.Columns.FirstOrDefault(c => ComposedText.Comparer.Equals(c.Name, name))
        ?? (table.Columns.Where(c => string.Equals(c.Name, name, StringComparison.OrdinalIgnoreCase)).ToList() is [var one] ? one : null);

    private static LamellaException Unknown(DraftTable table, string name) =>
        new(ErrorCodes.ColumnUnknown, $"'{table.File}' has no column '{name}'.{Spelling.Suggest(name, table.Columns.Select(c => c.Name))}",
            $"{Describe(table)}\nIf another file or sheet has the column for the same patients, add: --join FILE_OR_SHEET");
}
