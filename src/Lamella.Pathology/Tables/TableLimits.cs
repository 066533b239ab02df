namespace Lamella.Pathology;

/// <summary>
/// The sizes of tables that are read (docs/reference/tables.md). They are far above what hospitals bring, and protect the memory.
/// </summary>
internal static class TableLimits
{
    public const int MaxRows = 2_000_000, MaxColumns = 100_000, MaxCellLength = 100_000;

    /// <summary>A table takes up to this many times its size in memory.</summary>
    private const int MemoryPerByte = 16;

    /// <summary>Gets the largest size of a table as text.</summary>
    public static long MaxBytes => Math.Min(500_000_000, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / MemoryPerByte);

    /// <exception cref="LamellaException">The table is too large.</exception>
    public static void RequireSize(TableMap map, long bytes)
    {
        if (bytes > MaxBytes)
            throw TooLarge(map, $"it has {Readable.Bytes(bytes)}, and with this much memory at most {Readable.Bytes(MaxBytes)} are read");
    }

    /// <summary>Checks a sheet before it is read, since the library fills every row up to the last column.</summary>
    /// <exception cref="LamellaException">The sheet is too large.</exception>
    public static void RequireExtent(TableMap map, CellPlace end)
    {
        if (end.Row > MaxRows)
            throw TooLarge(map, $"it has more than {MaxRows:N0} lines");
        if ((long)end.Row * end.Column > MaxBytes)
            throw TooLarge(map, $"a sheet has values up to cell {end}; delete those that lie far from the table");
    }

    /// <exception cref="LamellaException">The row is past a limit.</exception>
    public static TableRow Require(TableMap map, int line, string[] cells)
    {
        if (line > MaxRows)
            throw TooLarge(map, $"it has more than {MaxRows:N0} lines");
        if (cells.Length > MaxColumns)
            throw TooLarge(map, $"line {line} has more than {MaxColumns:N0} cells");
        var longCell = Array.FindIndex(cells, cell => cell.Length > MaxCellLength);
        if (longCell >= 0)
            throw TooLarge(map, $"cell {longCell + 1} in line {line} has more than {MaxCellLength:N0} characters");
        return new TableRow(line, cells);
    }

    private static LamellaException TooLarge(TableMap map, string reason) => new(ErrorCodes.TableUnreadable,
        $"The table '{map.File}' is too large: {reason}.", "Export only the columns and patients that the study needs.");
}
