namespace Lamella.Protocols;

/// <summary>The value of an option that is written as COLUMN or COLUMN=VALUES.</summary>
/// <param name="Values">Null if it names only the column.</param>
internal sealed record ColumnOption(string Column, string? Values)
{
    /// <summary>Reads a list of columns, or "none". A comma separates names, unless it is a part of one.</summary>
    public static List<string> ListNames(IEnumerable<string> written, IEnumerable<DraftColumn> columns)
    {
        const StringSplitOptions Tidy = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        var names = columns.Select(column => column.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return [.. written.SelectMany(text => names.Contains(text) ? [text] : text.Split(',', Tidy)).Where(name => name != "none")];
    }

    /// <summary>A column's name may contain the sign too, so the longest name that the table has counts.</summary>
    public static ColumnOption Parse(string text, IEnumerable<DraftColumn> columns)
    {
        var names = columns.Select(column => column.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var signs = Enumerable.Range(0, text.Length).Where(place => text[place] == '=').ToList();
        if (signs.Count == 0 || names.Contains(text))
            return new ColumnOption(text, Values: null);

        var sign = signs.LastOrDefault(place => names.Contains(text[..place].Trim()), signs[0]);
        return new ColumnOption(text[..sign].Trim(), text[(sign + 1)..].Trim());
    }
}
