namespace Lamella.Pathology;

/// <summary>A table of tiles with their patients and positions.</summary>
internal sealed class TileIndex
{
    /// <summary>The optional columns with a tile's left and upper edge, in level-0 pixels.</summary>
    private const string XColumn = "x", YColumn = "y";

    private TileIndex(IReadOnlyList<PatientTiles> patients, TileIndexOptions options, int leftOut, IReadOnlyList<string> notes) =>
        (Patients, Options, RowsLeftOut, Notes) = (patients, options, leftOut, notes);

    /// <summary>Patients in ordinal order.</summary>
    public IReadOnlyList<PatientTiles> Patients { get; }

    /// <summary>How it was read.</summary>
    public TileIndexOptions Options { get; }

    /// <summary>Gets the number of rows skipped by the filter.</summary>
    public int RowsLeftOut { get; }

    /// <summary>Gets sentences that name the sheets and lines which were not read.</summary>
    public IReadOnlyList<string> Notes { get; }

    /// <summary>Reads an index, as <see cref="DelimitedTable"/> reads any table.</summary>
    /// <exception cref="LamellaException">The file is missing or invalid, or no row remains after the filter.</exception>
    public static TileIndex Read(string path, TileIndexOptions? options = null)
    {
        options ??= new TileIndexOptions();
        var table = ReadTable(path, options);
        var columns = new Columns(table, options);
        var patients = new SortedDictionary<string, (List<TileRecord> Tiles, string[] Carried)>(StringComparer.Ordinal);
        var leftOut = 0;
        foreach (var row in table.Rows)
        {
            if (options.Where.Any(filter => table.Cell(row, filter.Key) != filter.Value))
            {
                leftOut++;
                continue;
            }

            var patient = columns.GetText(row, options.PatientColumn);
            string[] carried = [.. options.Carry.Select(column => table.Cell(row, column))];
            if (!patients.TryGetValue(patient, out var entry))
                patients[patient] = entry = ([], carried);
            else if (!entry.Carried.SequenceEqual(carried))
                throw new LamellaException(ErrorCodes.PatientContradicts, $"'{path}' line {row.Line}: patient {patient} has "
                    + $"'{string.Join(", ", carried)}' here and "
                    + $"'{string.Join(", ", entry.Carried)}' in an earlier line.", "Correct the index, or remove the column from --carry.");
            entry.Tiles.Add(columns.GetTile(row));
        }

        if (patients.Count == 0)
            throw new LamellaException(ErrorCodes.CohortEmpty, $"'{path}' contains no "
                + $"tiles{(leftOut > 0 ? $": the filter skipped all {leftOut} rows" : "")}.", "Check the file and the filter.");
        return new TileIndex([.. patients.Select(patient => new PatientTiles(patient.Key, patient.Value.Tiles, patient.Value.Carried))],
            options, leftOut, [.. table.Notes, .. columns.Notes]);
    }

    private static DelimitedTable ReadTable(string path, TileIndexOptions options) => File.Exists(path)
        ? DelimitedTable.Read("", new TableMap(path, options.PatientColumn))
        : throw new LamellaException(ErrorCodes.FileMissing, $"The table '{path}' does not exist.", "Check the path.");

    /// <summary>The columns that the options name.</summary>
    private sealed class Columns
    {
        private readonly DelimitedTable table;
        private readonly TileIndexOptions options;

        /// <summary>x and y come together or not at all.</summary>
        private readonly bool hasPlaces;

        /// <summary>The decimal mark of the positions; null if they contradict each other.</summary>
        private readonly char? mark;

        public Columns(DelimitedTable table, TileIndexOptions options)
        {
            (this.table, this.options) = (table, options);
            hasPlaces = table.Has(XColumn) || table.Has(YColumn);
            string?[] needed =
            [
                options.FileColumn, options.LabelColumn, .. hasPlaces ? [XColumn, YColumn] : Array.Empty<string>(),
                options.PatientColumn, .. options.Carry, .. options.Where.Select(pair => pair.Key),
            ];
            if (needed.OfType<string>().FirstOrDefault(column => !table.Has(column)) is { } absent)
                throw table.GetNameFault(absent) ?? new LamellaException(ErrorCodes.ColumnUnknown,
                    $"'{table.Map.File}' has no column '{absent}'.", $"Use one of: {string.Join(", ", table.Columns)}.");

            // Positions are whole numbers, unless a cell shows otherwise or the comma separates the cells.
            string[] places = hasPlaces ? [.. table.DistinctCells(XColumn).Union(table.DistinctCells(YColumn))] : [];
            mark = NumberCell.FindMark(places, [], table.Separator != ',' && places.Any(cell => cell.Contains('.')) ? ',' : '.');
            Notes = Array.Find(places, NumberCell.IsAmbiguous) is { } doubtful && NumberCell.Parse(doubtful, mark) is >= 1000 and var read
                ? [$"In {table.Map.File}, a position such as {doubtful} is read as {read}."] : [];
        }

        public string[] Notes { get; }

        public string GetText(TableRow row, string column) =>
            table.Cell(row, column) is { Length: > 0 } text ? text : throw Fault(row, $"has no value in '{column}'");

        public TileRecord GetTile(TableRow row) => new(GetText(row, options.FileColumn).Replace('\\', '/'),
            hasPlaces ? GetPixel(row, XColumn) : null,
            hasPlaces ? GetPixel(row, YColumn) : null,
            options.LabelColumn is { } label ? GetTruth(row, label) : null);

        private int GetPixel(TableRow row, string column) =>
            NumberCell.Parse(table.Cell(row, column), mark) is var value && Math.Abs(value) <= int.MaxValue ? (int)Math.Round(value)
                : throw Fault(row, $"has '{table.Cell(row, column)}' in '{column}', which is not a pixel position");

        private byte GetTruth(TableRow row, string column) =>
            NumberCell.Parse(table.Cell(row, column), '.') is >= 0 and <= byte.MaxValue and var value && double.IsInteger(value)
                ? (byte)value
                : throw Fault(row, $"has '{table.Cell(row, column)}' in '{column}', which is not a whole number from 0 to 255");

        private LamellaException Fault(TableRow row, string what) =>
            new(ErrorCodes.TableUnreadable, $"'{table.Map.File}' line {row.Line} {what}.", "Correct the line.");
    }
}
