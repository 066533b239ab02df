namespace Lamella.Protocols;

/// <summary>Gives each code one spelling, such as "negative" for "neg", and records the translations for the maps.</summary>
internal static class CodeSpellings
{
    /// <summary>A column with more different cells contains numbers or free text.</summary>
    private const int MaxSpellings = 100;

    /// <summary>A spelling of so many characters is taken for a whole word, unless the column has a longer form of it.</summary>
    private const int MinWordLength = 2;

    /// <param name="ids">Each table's column with the patient's id.</param>
    public static List<DraftTable> Merge(List<DraftTable> tables, List<string> ids, DraftOptions options)
    {
        var common = new CommonColumns(tables);
        foreach (var column in common.All)
        {
            if (ids.Contains(column.Name) || column == common.Named(options.Site) || !MayHaveCodes(column))
                continue;
            var codes = FindCodes(column);
            if (codes.Count > 0)
                tables = tables.ConvertAll(table => Rewrite(table, CommonColumns.Named(table, column.Name)!, codes));
        }

        return tables;
    }

    /// <summary>Replaces the merged spellings in the author's options by their codes.</summary>
    public static DraftOptions Respell(DraftOptions options, IReadOnlyList<DraftTable> tables)
    {
        var outcome = options.Outcome;
        if (outcome.Length == 0 && options.Positive.Count > 0)
            outcome = DraftGuess.Outcomes(new CommonColumns(tables).All).FirstOrDefault()?.Name ?? "";

        return options with
        {
            Positive = [.. options.Positive.Select(values => RespellList(values, outcome, tables))],
            EventValues = [.. options.EventValues.Select(value => RespellList(value, options.Event, tables))],
            Include = [.. options.Include.Select(criterion => RespellCriterion(criterion, tables))],
        };
    }

    /// <summary>Identifiers and the marks of a split are read as they are written.</summary>
    private static bool MayHaveCodes(DraftColumn column)
    {
        if (column.Cells.Distinct().Count() > MaxSpellings)
            return false;
        return !IdentifierGuess.IsIdentifier(column) && !DraftPlan.IsSplit(column);
    }

    /// <summary>Gets the code of each cell whose meaning has several spellings.</summary>
    private static Dictionary<string, string> FindCodes(DraftColumn column)
    {
        var missing = DraftGuess.Missing(column);
        var counts = column.Cells.Where(cell => cell.Length > 0 && !missing.Contains(cell)).CountBy(cell => cell).ToDictionary();

        // In a column named like censoring, tables use 1 for either answer.
        var meanings = new CodeMeanings([.. counts.Keys], isOneYes: !EventMeaning.IsNamedLikeCensoring(column.Name));
        var codes = new Dictionary<string, string>();
        foreach (var same in counts.Keys.GroupBy(meanings.Of))
        {
            var keys = same.Select(CodeNormaliser.KeyOf).Distinct().ToList();
            if (keys.Count == 1)
                continue;

            var best = same.OrderByDescending(cell => IsWholeWord(CodeNormaliser.KeyOf(cell), keys))
                .ThenByDescending(cell => counts[cell])
                .ThenBy(cell => cell, StringComparer.Ordinal)
                .First();
            foreach (var cell in same)
                codes[cell] = CodeNormaliser.Of(best);
        }

        return codes;
    }

    private static bool IsWholeWord(string key, List<string> spellings)
    {
        var isShortened = spellings.Exists(other => other.TrimEnd('.') != key && other.StartsWith(key, StringComparison.Ordinal));
        return key.Length >= MinWordLength && char.IsLetter(key[0]) && !key.EndsWith('.') && !isShortened;
    }

    private static DraftTable Rewrite(DraftTable table, DraftColumn own, Dictionary<string, string> codes)
    {
        // Hospitals read another letter case without a translation.
        foreach (var cell in own.Cells.Distinct().Where(codes.ContainsKey))
        {
            if (CodeNormaliser.KeyOf(cell) != CodeNormaliser.KeyOf(codes[cell]))
                table.Decisions.MergeSpelling(own.Name, cell, codes[cell]);
        }

        var rewritten = TableCleaner.Rewrite(own, cell => codes.GetValueOrDefault(cell, cell));
        return table with { Columns = table.Columns.Replace(own, rewritten) };
    }

    private static string RespellCriterion(string criterion, IReadOnlyList<DraftTable> tables)
    {
        var (column, values) = DraftCriteria.Split(criterion, tables[0].Columns);
        var respelled = RespellList(values, column, tables);
        return respelled == values ? criterion : $"{column}={respelled}";
    }

    /// <param name="values">One code, which may contain a comma, or several with commas between them.</param>
    private static string RespellList(string values, string column, IReadOnlyList<DraftTable> tables)
    {
        if (FindCode(values) is { } code)
            return code;

        var parts = values.Split(',');
        if (parts.All(part => FindCode(part) is null))
            return values;
        return string.Join(',', parts.Select(part => FindCode(part) ?? part).DistinctBy(CodeNormaliser.KeyOf));

        string? FindCode(string spelling) => tables
            .Select(table => table.Decisions.FindMergedCode(CommonColumns.Find(table, column)?.Name ?? column, spelling))
            .FirstOrDefault(found => found is not null);
    }
}
