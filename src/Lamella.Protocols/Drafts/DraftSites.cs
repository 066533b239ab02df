using AnyAscii;

namespace Lamella.Protocols;

/// <summary>Finds the hospitals of a draft, and gives each a short id of its own.</summary>
internal static class DraftSites
{
    private const int MaxHospitals = 200, MaxIdLength = 36;

    /// <param name="column">The column that names the hospital; null if each table is one hospital.</param>
    public static List<(string Id, string Cell, DraftTable Table)> List(IReadOnlyList<DraftTable> tables, DraftColumn? column)
    {
        if (column is not null)
            return WithIds(ListNames(column).Select(cell => (cell, cell, tables[0])));
        if (tables.Count > 1)
            return WithIds(tables.Select(table => (table.Site, "", table)));
        return [("site-1", "", tables[0])];
    }

    private static List<string> ListNames(DraftColumn column)
    {
        var names = column.Cells.Where(cell => cell.Length > 0).Except(DraftGuess.Missing(column)).Order(StringComparer.Ordinal).ToList();
        if (names.Count > MaxHospitals)
            throw new LamellaException(ErrorCodes.UsageWrong, $"Column '{column.Name}' has {names.Count} different values: too many to "
                + "be hospitals.", "Name the column of the hospital with --site.");
        return names;
    }

    private static List<(string Id, string Cell, DraftTable Table)> WithIds(IEnumerable<(string Name, string Cell, DraftTable Table)> named)
    {
        var sites = new List<(string Id, string Cell, DraftTable Table)>();
        foreach (var (name, cell, table) in named)
        {
            var id = IdOf(name);
            if (sites.Exists(site => site.Id == id))
                id += $"-{sites.Count + 1}";
            sites.Add((id, cell, table));
        }

        return sites;
    }

    /// <summary>Keeps letters, digits and underscores, drops apostrophes, and writes one hyphen for each run of other characters.</summary>
    public static string IdOf(string name)
    {
        var id = new StringBuilder();
        foreach (var c in name.Transliterate().ToLowerInvariant().Where(c => c is not ('\'' or '`')))
        {
            if (char.IsAsciiLetterOrDigit(c) || c == '_')
                id.Append(c);
            else if (id.Length == 0 || id[^1] != '-')
                id.Append('-');
        }

        var text = id.ToString().Trim('-', '_');
        return text.Length == 0 ? "site" : text[..Math.Min(text.Length, MaxIdLength)];
    }
}
