namespace Lamella.Worker;

/// <summary>Reads the tables of a draft: one for each hospital, with the sheets and files that add columns for its patients.</summary>
/// <param name="data">The folder to which paths in the maps are relative.</param>
/// <param name="onNote">Receives how each table was read.</param>
internal sealed class DraftTables(StudyDraftRequest request, string data, Action<string> onNote)
{
    /// <exception cref="LamellaException">A table is missing or invalid, or one to join has other patients.</exception>
    public List<DraftTable> Read()
    {
        var tables = SitesOf(request.Tables).Select((site, i) => ReadWithSheets(i) with { Site = site }).ToList();

        // Several files of the same patients are one table.
        if (tables.Count > 1 && request.Bags.Count <= 1 && request.Patients.Count <= 1
            && tables.Skip(1).All(other => TableJoin.TryAdd(tables[0], other, PatientOf(0), isNamed: false) is not null))
            tables = [tables.Aggregate((first, other) => Join(first, other, PatientOf(0), isNamed: true)!)];
        return [.. tables.Select((table, i) => request.Join.Where((_, j) => request.Join.Count != tables.Count || j == i)
            .Aggregate(table, (first, name) => JoinNamed(first, name, PatientOf(i))))];
    }

    public static string Relative(string folder, string path) => Path.GetRelativePath(folder, Path.GetFullPath(path)).Replace('\\', '/');

    /// <summary>Gets the column of ids that a request names for one of its tables; empty for none.</summary>
    public static string PatientOf(StudyDraftRequest request, int table) =>
        request.Patients.ElementAtOrDefault(request.Patients.Count > 1 ? table : 0) ?? "";

    /// <summary>Lists a table and its further sheets as a map names them, with paths in full.</summary>
    public static ImmutableArray<TableMap> ToMaps(DraftTable table, string patient, string data)
    {
        var sheets = table.Joined.Prepend(new JoinedTable(table, patient));
        return [.. sheets.Select(sheet => new TableMap(Path.GetFullPath(sheet.Table.File, data), sheet.Patient)
        {
            Sheet = sheet.Table.Sheet,
            HeaderRow = sheet.Table.HeaderRow,
        })];
    }

    /// <summary>Lists the first paths in a folder, which show the ids that its files are named after; none if it is missing.</summary>
    public static ImmutableArray<string> SampleNames(string? folder)
    {
        const int MaxNames = 50;
        if (!Directory.Exists(folder))
            return [];

        var files = Directory.EnumerateFiles(folder, "*", new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 2 });
        return [.. files.Take(MaxNames).Select(file => Path.GetRelativePath(folder, file))];
    }

    private string PatientOf(int table) => PatientOf(request, table);

    private DraftTable ReadWithSheets(int place)
    {
        var patient = PatientOf(place);
        var map = new TableMap(Relative(data, request.Tables[place]), patient) { Sheet = request.Sheet, HeaderRow = request.HeaderRow };
        var read = DelimitedTable.Read(data, map);
        var table = ColumnsOf(read) with { FileNames = SampleNames(request.Bags.ElementAtOrDefault(place)) };
        foreach (var note in read.Notes.Where(note => note != read.SheetsNote))
            onNote(note);
        foreach (var sheet in read.OtherSheets)
        {
            if (ReadIfTable(new TableMap(map.File, "") { Sheet = sheet }) is { } other
                && Join(table, ColumnsOf(other), patient, isNamed: false) is { } joined)
                table = WithNotes(joined, other);
        }

        if (read.OtherSheets.Except(table.Joined.Select(j => j.Table.Sheet)).Except(request.Join).ToList() is [_, ..] skipped)
            onNote($"Sheet '{read.Sheet}' of {map.File} is read, not {string.Join(", ", skipped.Select(s => $"'{s}'"))}. To add the "
                + "columns "
                + "of one for the same patients: --join SHEET");
        return table;
    }

    private DraftTable JoinNamed(DraftTable first, string name, string patient)
    {
        var isSheet = first.Sheet.Length > 0 && !File.Exists(name);
        var other = DelimitedTable.Read(data, isSheet ? new TableMap(first.File, "") { Sheet = name }
            : new TableMap(Relative(data, name), ""));
        return first.Joined.Any(j => j.Table.File == other.Map.File && j.Table.Sheet == other.Sheet) ? first
            : WithNotes(Join(first, ColumnsOf(other), patient, isNamed: true) ?? throw new LamellaException(ErrorCodes.UsageWrong,
                $"No column of '{name}' has the ids of the patients in {TableJoin.NameOf(first)}.",
                "Name the first table's column of ids with --id COLUMN. A table of another hospital belongs behind --table."), other);
    }

    private DraftTable? Join(DraftTable first, DraftTable other, string patient, bool isNamed)
    {
        if (TableJoin.TryAdd(first, other, patient, isNamed) is not { } joined)
            return null;
        var twice = other.Columns.Select(c => c.Name).Where(name => name != joined.Joined[^1].Patient)
            .Intersect(first.Joined.Select(j => j.Table).Append(first).SelectMany(t => t.Columns.Select(c => c.Name)),
            StringComparer.OrdinalIgnoreCase).ToList();
        onNote($"Joined by patient ({joined.Joined[^1].Patient}): {TableJoin.NameOf(other)} adds its columns to {TableJoin.NameOf(first)}."
            + (twice.Count > 0 ? $" The first of them supplies: {string.Join(", ", twice)}." : ""));
        return joined with { Joined = joined.Joined.AddRange(other.Joined) };
    }

    private DraftTable WithNotes(DraftTable joined, DelimitedTable added)
    {
        foreach (var note in added.Notes)
            onNote(note);
        return joined;
    }

    /// <summary>Reads a further sheet; null if it is no table, such as a legend.</summary>
    private DelimitedTable? ReadIfTable(TableMap map)
    {
        try
        {
            return DelimitedTable.Read(data, map);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.TableUnreadable)
        {
            return null;
        }
    }

    public static DraftTable ColumnsOf(DelimitedTable table) => new(table.Map.File,
        [.. table.Columns.Select(c =>
            new DraftColumn(ComposedText.Of(c), [.. table.Rows.Select(row => ComposedText.Of(table.Cell(row, c)))]))])
    {
        Sheet = table.Sheet,
        Separator = table.Separator,
        EncodingAdvice = table.EncodingAdvice,
        HeaderRow = table.HeaderRow,
    };

    /// <summary>Derives hospital names from the tables' file names, or from their folders if the file names are the same.</summary>
    private static IEnumerable<string> SitesOf(IReadOnlyList<string> tables)
    {
        var files = tables.Select(t => ComposedText.Of(Path.GetFileNameWithoutExtension(t))).ToList();
        return files.Distinct().Count() == files.Count ? files
            : tables.Select(t => ComposedText.Of(Path.GetFileName(Path.GetDirectoryName(Path.GetFullPath(t))) ?? ""));
    }
}
