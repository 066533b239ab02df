using System.Text.RegularExpressions;

namespace Lamella.Worker;

/// <summary>The patients of a pilot's table who only test its models. Each value of the column is a cohort.</summary>
internal sealed partial record HeldOutRows(string Column, ImmutableArray<string> Values)
{
    /// <summary>Reads the words of <c>--external</c>: COLUMN=VALUE, with further values after commas or in further words.</summary>
    /// <param name="columns">The columns of all sheets.</param>
    /// <exception cref="LamellaException">The column or a value does not exist.</exception>
    public static HeldOutRows Parse(IReadOnlyList<string> words, List<DraftColumn> columns)
    {
        var parts = words.Select(word => ColumnOption.Parse(word, columns)).ToList();
        var name = parts[0].Column;
        if (parts[0].Values is null || parts.Exists(part => part.Values is not null && part.Column != name))
        {
            throw new LamellaException(ErrorCodes.UsageWrong, "--external names one column, with the values of the external patients.",
                "Write it like this: --external cohort=external");
        }

        var column = columns.Find(one => one.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? throw new LamellaException(ErrorCodes.ColumnUnknown, $"The table has no column '{name}'.",
                $"Name one of these behind --external: {string.Join(", ", columns.Select(one => one.Name))}.");

        // A hospital's name may contain a comma.
        var lists = parts.Select(part => part.Values ?? part.Column);
        var written = lists.SelectMany(list => Find(column, list) is null ? list.Split(',') : [list]);
        var values = written.Select(value => Find(column, value) ?? throw CreateUnknown(column, value));
        return new HeldOutRows(column.Name, [.. values.Distinct()]);
    }

    /// <summary>Finds a column that marks only some of the patients as external; null if no column does.</summary>
    public static HeldOutRows? Guess(List<DraftColumn> columns)
    {
        foreach (var column in columns.Where(column => CohortName().IsMatch(ColumnName.ToWords(column.Name))))
        {
            var values = column.Cells.DistinctBy(CodeNormaliser.KeyOf).ToList();
            var external = values.FindAll(value => ExternalValue().IsMatch(value));
            if (external.Count > 0 && external.Count < values.Count)
                return new HeldOutRows(column.Name, [.. external]);
        }

        return null;
    }

    /// <summary>A criterion is drafted from the training patients, and so would exclude every external one.</summary>
    /// <exception cref="LamellaException">One of the criteria reads this column.</exception>
    public void RequireUnfiltered(IEnumerable<string> criteria)
    {
        if (criteria.Any(criterion => criterion.StartsWith($"{Column}=", StringComparison.OrdinalIgnoreCase)))
        {
            throw new LamellaException(ErrorCodes.UsageWrong, $"--include and --external cannot both read the column '{Column}'.",
                "Leave it out of --include. If some patients shall take no part, remove their rows from a copy of the table.");
        }
    }

    /// <param name="patient">The table's column of ids.</param>
    public HashSet<string> ListIds(DraftTable table, string patient)
    {
        var joined = TableJoin.Apply(table, patient, Column);
        var marks = CommonColumns.Named(joined, Column)!.Cells;
        return [.. CommonColumns.Named(joined, patient)!.Cells.Where((_, row) => IsExternal(marks[row]))];
    }

    /// <summary>Gets a table without these patients, so that nothing of a draft depends on them.</summary>
    /// <param name="patient">The table's column of ids.</param>
    /// <param name="namesHospitals">Whether the column also divides the other patients into hospitals. Otherwise it is dropped.</param>
    /// <exception cref="LamellaException">No other patient remains.</exception>
    public DraftTable RemoveFrom(DraftTable table, string patient, bool namesHospitals)
    {
        var marks = CommonColumns.Named(TableJoin.Apply(table, patient, Column), Column)!.Cells;
        var external = ListIds(table, patient);
        var ownMarks = CommonColumns.Find(table, Column)?.Cells;

        // Each cohort may number its patients from 1, so a row's own mark counts first.
        bool IsKept((int Row, string Id) own) => ownMarks?[own.Row] is [_, ..] mark ? !IsExternal(mark) : !external.Contains(own.Id);
        var kept = CommonColumns.Named(table, patient)!.Cells.Index().Where(IsKept).Select(id => id.Index);
        var first = new JoinedTable(table, patient);
        var rest = table.WithRows([.. kept]) with { Joined = [.. table.Joined.Select(sheet => RemoveFrom(sheet, first))] };
        if (rest.Columns[0].Cells.IsEmpty)
            throw new LamellaException(ErrorCodes.CohortEmpty, "All patients are external, so nobody trains.", "Correct --external.");
        if (namesHospitals)
            return rest;

        return WithoutColumn(rest) with
        {
            Joined = [.. rest.Joined.Select(sheet => sheet with { Table = WithoutColumn(sheet.Table) })],
            Filter = KeyValuePair.Create(Column, marks.Where(mark => !IsExternal(mark)).Distinct().Order(StringComparer.Ordinal).ToList()),
        };
    }

    private static string? Find(DraftColumn column, string value) =>
        column.Cells.FirstOrDefault(cell => cell.Length > 0 && CodeNormaliser.KeyOf(cell) == CodeNormaliser.KeyOf(value.Trim()));

    private static LamellaException CreateUnknown(DraftColumn column, string value)
    {
        const int MaxNamed = 10;
        var known = column.Cells.Where(cell => cell.Length > 0).CountBy(cell => cell).OrderByDescending(count => count.Value);
        var frequent = string.Join("; ", known.Take(MaxNamed).Select(count => count.Key));
        return new LamellaException(ErrorCodes.UsageWrong, $"No patient has '{value}' in column '{column.Name}'.",
            $"Name values of that column behind --external. The most frequent are: {frequent}.");
    }

    /// <summary>Removes the rows of external patients who have the ids of those who train.</summary>
    private JoinedTable RemoveFrom(JoinedTable sheet, JoinedTable first)
    {
        if (!TableJoin.AreJoinedBy(first, sheet, Column))
            return sheet;

        var kept = CommonColumns.Named(sheet.Table, Column)!.Cells.Index().Where(mark => !IsExternal(mark.Item));
        return sheet with { Table = sheet.Table.WithRows([.. kept.Select(mark => mark.Index)]) };
    }

    private bool IsExternal(string cell) => Values.Any(value => CodeNormaliser.KeyOf(value) == CodeNormaliser.KeyOf(cell));

    private DraftTable WithoutColumn(DraftTable table) => table with { Columns = table.Columns.RemoveAll(one => one.Name == Column) };

    /// <summary>Other columns say "external" of a radiotherapy, or of where a biopsy was taken.</summary>
    [GeneratedRegex(@"^(study |patient )?(cohort|kohorte|cohorte|set|data ?set|split|group)\z")]
    private static partial Regex CohortName();

    [GeneratedRegex(@"^extern(al|e)?([ _-]?(validation|test|cohort|set))*\z", RegexOptions.IgnoreCase)]
    private static partial Regex ExternalValue();
}
