namespace Lamella.Federation;

/// <summary>
/// A sign that a column means something else than the study's variable. It stops every new study and validation until a person has
/// corrected or confirmed the column.
/// </summary>
/// <param name="Variable">The variable.</param>
/// <param name="Words">The sign, as sentences.</param>
/// <param name="Key">The key of a map that would correct the column; empty if only the table can be corrected.</param>
/// <param name="Change">What stands behind the variable under that key.</param>
internal sealed record DataDoubt(string Variable, string Words, string Key, string Change)
{
    /// <summary>The key that lists the variables which a hospital has not recorded.</summary>
    public const string Absent = "absent";

    /// <summary>The change that swaps the codes of an event.</summary>
    public const string Reversal = "{1: 0, 0: 1}";

    /// <summary>Gets the conversion that the change makes; null if the doubt is not about a unit.</summary>
    public UnitConversion? Conversion { get; init; }

    /// <summary>Gets the question to which "yes" confirms the column.</summary>
    internal string Question { get; init; } = $"Is '{Variable}' read rightly?";

    /// <summary>Gets the value of <c>--event</c> that would correct it; null for none.</summary>
    internal string? Event { get; init; }

    /// <summary>Gets the values of <c>--time</c> that would correct it.</summary>
    internal ImmutableArray<string> Times { get; init; } = [];

    /// <summary>Gets the values of <c>--match</c> that would correct it.</summary>
    internal ImmutableArray<string> Matches { get; init; } = [];

    /// <summary>Creates the doubt that some cells stand for an unknown value.</summary>
    public static DataDoubt OfUnknownCells(string variable, string words, IReadOnlyCollection<string> cells) =>
        new(variable, words, "missingIn", $"[{string.Join(", ", cells.Select(Quote))}]")
        {
            Matches = [.. cells.Select(cell => $"{variable}:{cell}=none")],
        };

    /// <summary>Creates the doubt that some cells stand for other values than they are read as.</summary>
    public static DataDoubt OfCodes(string variable, string words, List<(string Cell, string Code)> meant)
    {
        var pairs = meant.Select(pair => $"{Quote(pair.Cell)}: {Quote(pair.Code)}");
        return new DataDoubt(variable, words, "codes", $"{{{string.Join(", ", pairs)}}}")
        {
            Matches = [.. meant.Select(pair => $"{variable}:{pair.Cell}={pair.Code}")],
        };
    }

    /// <summary>Describes the two ways to settle doubts, with lines that can be pasted into a map.</summary>
    public static string DescribeRemedy(IReadOnlyCollection<DataDoubt> doubts) =>
        $"{DescribeChanges(doubts)}\nFor a column that is right as it is, add instead:\n"
        + $"confirmed: [{string.Join(", ", doubts.Select(d => Quote(d.Variable)))}]";

    /// <summary>Describes the correction alone.</summary>
    internal static string DescribeChanges(IReadOnlyCollection<DataDoubt> doubts)
    {
        var lines = ListChanges(doubts).ToList();
        if (lines.Count == 0)
            return "Correct the table.";
        return $"If so, add to the site's map, or to the same key if it has that:\n{string.Join('\n', lines)}";
    }

    /// <summary>Gets the lines of a map that make the changes.</summary>
    internal static IEnumerable<string> ListChanges(IEnumerable<DataDoubt> doubts)
    {
        foreach (var same in doubts.Where(doubt => doubt.Key.Length > 0).GroupBy(doubt => doubt.Key))
        {
            if (same.Key == Absent)
                yield return $"{Absent}: [{string.Join(", ", same.Select(doubt => Quote(doubt.Variable)))}]";
            else
                yield return $"{same.Key}: {{{string.Join(", ", same.Select(doubt => $"{Quote(doubt.Variable)}: {doubt.Change}"))}}}";
        }
    }

    /// <summary>Gets the error that refuses a cohort.</summary>
    internal static LamellaException ToException(IReadOnlyCollection<DataDoubt> doubts) => new(ErrorCodes.DataDoubtful,
        string.Join("\n", doubts.Select(d => d.Words)), $"{DescribeRemedy(doubts)}\nAt a site, then add the cohort again.");

    /// <summary>Writes a name so that it can be pasted into a map.</summary>
    internal static string Quote(string name) => name.All(c => char.IsAsciiLetterOrDigit(c) || c == '_') ? name
        : $"\"{name.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"";
}
