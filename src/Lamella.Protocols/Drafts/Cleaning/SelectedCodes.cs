namespace Lamella.Protocols;

/// <summary>
/// Makes a column with many codes, of which <c>--include</c> selects some, into one of these and <c>other</c>. The protocol, which goes to
/// everybody, so lists no rare value.
/// </summary>
internal static class SelectedCodes
{
    public const string Other = "other", NotIncluded = "not included";

    private const int MaxShown = 12;

    /// <summary>Reduces the columns of the criteria, as far as all tables have them.</summary>
    /// <param name="ids">Each table's column with the patient's id.</param>
    public static List<DraftTable> Apply(List<DraftTable> tables, List<string> ids, DraftOptions options) =>
        ReduceEach(tables, ids, options, Find);

    /// <summary>Merges the codes that a criterion excludes and that only a few patients have, also in a short list of codes.</summary>
    /// <param name="ids">Each table's column with the patient's id.</param>
    public static List<DraftTable> MergeRare(List<DraftTable> tables, List<string> ids, DraftOptions options)
    {
        var owners = tables.SelectMany((table, i) => CommonColumns.Named(table, ids[i])!.Cells.Select(id => $"{i} {id}"));
        return ReduceEach(tables, ids, options, (column, values) => FindWithoutRare(column, values, owners));
    }

    /// <summary>Merges the codes that only a few included patients have, unless the author has named them.</summary>
    /// <returns>Null if there are none.</returns>
    public static List<DraftTable>? MergeRare(DraftPlan plan, IEnumerable<string> named)
    {
        var keys = named.SelectMany(text => text.Split(',').Append(text)).Select(CodeNormaliser.KeyOf).ToHashSet();
        List<DraftTable>? tables = null;
        foreach (var column in plan.Variables.Where(column => !plan.Criteria.Reads(column)))
        {
            var rare = plan.Codes.ListRare(column).FindAll(code => column != plan.Outcome || !keys.Contains(CodeNormaliser.KeyOf(code)));
            var kept = DraftGuess.TypeOf(column).Codes.Except(rare).ToList();
            if (rare.Count == 0 || (column == plan.Outcome && kept.Count < 2))
                continue;

            var other = kept.Find(code => CodeNormaliser.KeyOf(code) == Other) ?? Other;
            string[] codes = [.. kept.Except([other]), other];
            tables = [.. (tables ?? plan.Tables).Select(table => Reduce(table, column.Name, codes))];
        }

        return tables;
    }

    /// <summary>Names the code that stands for all but some codes.</summary>
    public static string NameOthers(IEnumerable<string> codes) =>
        codes.Contains(Other, StringComparer.OrdinalIgnoreCase) ? NotIncluded : Other;

    private static List<DraftTable> ReduceEach(List<DraftTable> tables, List<string> ids, DraftOptions options,
        Func<DraftColumn, string, string[]?> findCodes)
    {
        foreach (var (name, values) in options.Include.Select(text => DraftCriteria.Split(text, tables[0].Columns)))
        {
            if (tables.Exists(table => CommonColumns.Find(table, name) is null))
                continue;
            var common = new CommonColumns(tables);
            var column = common.Named(name)!;
            if (column == common.Named(options.Site) || ids.Contains(column.Name) || findCodes(column, values) is not { } codes)
                continue;
            tables = tables.ConvertAll(table => Reduce(table, name, codes));
        }

        return tables;
    }

    /// <summary>Gets the selected codes as the column spells them, and last the code for all others; null if it needs no change.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.UsageWrong"/>: no cell has a value.</exception>
    private static string[]? Find(DraftColumn column, string values)
    {
        var (type, spellings) = (DraftGuess.TypeOf(column).Type, DraftGuess.Spellings(column));
        string? CodeOf(string text) => spellings.GetValueOrDefault(CodeNormaliser.KeyOf(text)) is { } cell ? CodeNormaliser.Of(cell) : null;
        string[] written = CodeOf(values) is null ? values.Split(',', StringSplitOptions.TrimEntries) : [values];
        if (type == "code" || (type == "number" && (written.Length == 1 || values.Contains("..", StringComparison.Ordinal))))
            return null;
        if (Array.Find(written, text => CodeOf(text) is null) is { } unknown)
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"Invalid value: --include {column.Name}={values}. No cell of the column is "
                    + $"'{unknown}'.{Spelling.Suggest(unknown, spellings.Values)}",
                "Its most frequent values are: " + string.Join(", ", column.Cells.Where(cell => cell.Length > 0).CountBy(cell => cell)
                    .OrderByDescending(c => c.Value).Take(MaxShown).Select(c => c.Key)) + ".");
        string[] codes = [.. written.Select(text => CodeOf(text)!).Distinct()];
        return [.. codes, NameOthers(codes)];
    }

    /// <summary>Gets the selected and the frequent codes, and last the code for all others; null if there are no others.</summary>
    /// <param name="owners">The patient of each cell.</param>
    private static string[]? FindWithoutRare(DraftColumn column, string values, IEnumerable<string> owners)
    {
        var codes = DraftGuess.TypeOf(column).Codes;
        var selected = values.Split(',').Append(values).Select(CodeNormaliser.KeyOf).ToHashSet();
        var patients = column.Cells.Select(CodeNormaliser.KeyOf).Zip(owners).Distinct().CountBy(cell => cell.First).ToDictionary();

        // The error about a misspelt criterion lists the codes as the table has them.
        if (!selected.Overlaps(patients.Keys))
            return null;

        var rare = GeneralKnowledge.ListUnusual([.. codes]).Where(code => IsRareAndExcluded(CodeNormaliser.KeyOf(code))).ToList();
        var kept = codes.Except(rare).ToList();
        return rare.Count == 0 ? null : [.. kept, NameOthers(kept)];

        bool IsRareAndExcluded(string key) => !selected.Contains(key) && patients.GetValueOrDefault(key) < Variable.MinPatientsOfCode;
    }

    private static DraftTable Reduce(DraftTable table, string name, string[] codes)
    {
        var own = CommonColumns.Named(table, name)!;
        return table with { Columns = table.Columns.Replace(own, Reduce(table, own, codes)) };
    }

    private static DraftColumn Reduce(DraftTable table, DraftColumn column, string[] codes) => TableCleaner.Rewrite(column, cell =>
    {
        if (cell.Length == 0 || DraftGuess.Missing(column).Contains(cell)
            || Array.Exists(codes, code => CodeNormaliser.KeyOf(code) == CodeNormaliser.KeyOf(cell)))
            return cell;
        table.Decisions.Translate(column.Name, cell, codes[^1]);
        return codes[^1];
    }) with
    { Codes = codes };
}
