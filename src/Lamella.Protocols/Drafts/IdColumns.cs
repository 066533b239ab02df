namespace Lamella.Protocols;

/// <summary>Finds the columns that could be the patient's id, by their names. Values cannot tell it: an age may look like an id.</summary>
internal static class IdColumns
{
    /// <summary>A person has fewer cases than this on average. A column with still fewer values names something else.</summary>
    private const int MaxCases = 10;

    /// <summary>Lists one column for each way to divide the rows into patients. With several, a person must choose.</summary>
    public static List<DraftColumn> List(DraftTable table)
    {
        var usual = table.Columns.Where(column => PatientColumnName.IsUsual(column.Name)).ToList();
        var others = table.Columns.Where(column => PatientColumnName.IsOfParticipant(column.Name))
            .Where(column => !DraftGuess.HasFewPatients(column) || usual.Exists(ids => DivideAlike(ids, column)));
        List<DraftColumn> named = [.. usual, .. others.Except(usual)];

        // The extraction of a store has settled the column already.
        int CountLinked(DraftColumn column) => column.Cells.Distinct().Count(table.LinkedPatients.Contains);
        if (named.Concat(table.Columns).MaxBy(CountLinked) is { } linked && CountLinked(linked) > 0)
            return [linked];

        // A column named "case" may only tell cases from controls.
        var most = named.Select(CountIds).DefaultIfEmpty().Max();
        named.RemoveAll(column => CountIds(column) < most && CountIds(column) <= Math.Max(2, most / MaxCases));
        if (named.Count < 2)
            return named;

        // Of columns that divide the rows alike, the one stays whose ids are in the files' names.
        var names = $" {string.Join(' ', table.FileNames.Select(ColumnName.ToWords))} ";
        var found = new List<DraftColumn>();
        foreach (var column in named.OrderByDescending(own => ListIds(own).Count(id => names.Contains($" {ColumnName.ToWords(id)} "))))
        {
            if (!found.Exists(earlier => DivideAlike(earlier, column)))
                found.Add(column);
        }

        return found;
    }

    /// <returns>Null if no column is named like an id.</returns>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.UsageWrong"/>: several columns could be the id.</exception>
    public static DraftColumn? FindOnly(DraftTable table)
    {
        var found = List(table);
        if (found.Count < 2)
            return found.FirstOrDefault();

        throw new LamellaException(ErrorCodes.UsageWrong, DescribeChoice(table, found), string.Join('\n', found.Select(DescribeOption)));
    }

    /// <summary>Gets whether each id of one column goes with only one of the other, wherever a row has both.</summary>
    public static bool DivideAlike(DraftColumn one, DraftColumn other)
    {
        var pairs = one.Cells.Zip(other.Cells).Where(pair => IsId(one, pair.First) && IsId(other, pair.Second)).Distinct().ToList();
        return pairs.DistinctBy(pair => pair.First).Count() == pairs.Count && pairs.DistinctBy(pair => pair.Second).Count() == pairs.Count;
    }

    public static string DescribeChoice(DraftTable table, List<DraftColumn> columns)
    {
        var counts = columns.Select(column => $"'{column.Name}' has {Readable.Counted(CountIds(column), "id")}");
        return $"Several columns of '{table.File}' could be the patient's id: {string.Join(", and ", counts)}.";
    }

    public static string DescribeOption(DraftColumn column) =>
        $"If ids such as {ListIds(column).First()} name the people, use: --id {ShellWord.Quote(column.Name)}";

    private static bool IsId(DraftColumn column, string cell) => cell.Length > 0 && !DraftGuess.Missing(column).Contains(cell);

    private static IEnumerable<string> ListIds(DraftColumn column) => column.Cells.Distinct().Where(cell => IsId(column, cell));

    private static int CountIds(DraftColumn column) => ListIds(column).Count();
}
