namespace Lamella.Site.Console;

/// <summary>Chooses the earlier matching from which each part of a <see cref="MapForm"/> starts.</summary>
/// <param name="subject">The hash of the question or study that the table is matched to.</param>
/// <param name="all">All matchings, the newest first.</param>
internal sealed class EarlierAnswers(string subject, string table, IReadOnlyList<string> columns, IEnumerable<PastMatching> all)
{
    private readonly List<PastMatching> ranked =
        [.. all.OrderByDescending(past => past.Table.File == table).ThenByDescending(past => past.Subject == subject)];

    public static EarlierAnswers None { get; } = new("", "", [], []);

    public SplitColumn? Split =>
        ranked.Select(past => past.Map.Split).OfType<SplitColumn>().FirstOrDefault(split => columns.Contains(split.Column));

    /// <summary>Finds the map that says how a variable is read from this table; null for none.</summary>
    public SiteMap? FindMap(Variable variable)
    {
        foreach (var past in ranked.Where(past => past.Has(variable)))
        {
            // That a variable has no column, or that odd values are right, says nothing about another table.
            var map = past.Table.File == table ? past.Map : past.Map with { Absent = [], Always = null, Confirmed = [] };
            if (map.HasNoColumnFor(variable.Name) || columns.Contains(map.Columns.GetValueOrDefault(variable.Name, variable.Name)))
                return map;
        }

        return null;
    }

    /// <summary>Finds the further lines of the last matching of the same variables to such a table; null for none.</summary>
    public string? FindMoreLines(ImmutableArray<Variable> dictionary)
    {
        var same = ranked.Find(past => past.Dictionary.Length == dictionary.Length && dictionary.All(past.Has)
            && past.Map.Columns.Values.Append(past.Table.Patient).All(columns.Contains));
        return string.IsNullOrWhiteSpace(same?.MoreLines) ? null : same.MoreLines;
    }
}
