namespace Lamella.Federation;

/// <summary>
/// A sign that a hospital's column means something else than the study's variable. The hospital settles it in its map, and cannot approve
/// the study until then.
/// </summary>
/// <param name="Variable">The variable.</param>
/// <param name="Words">The sign, as sentences.</param>
/// <param name="Key">The key of a map that would correct the column.</param>
/// <param name="Change">What stands behind the variable under that key.</param>
internal sealed record DataDoubt(string Variable, string Words, string Key, string Change)
{
    /// <summary>Gets the conversion that the change makes; null if the doubt is not about a unit.</summary>
    public UnitConversion? Conversion { get; init; }

    /// <summary>Describes the two ways to settle doubts, with lines that can be pasted into a map.</summary>
    public static string DescribeRemedy(IReadOnlyCollection<DataDoubt> doubts) =>
        "If so, add to the site's map, or to the same key if it has that:\n"
        + string.Concat(ListChanges(doubts).Select(line => $"{line}\n"))
        + $"For a column that is right as it is, add instead:\nconfirmed: [{string.Join(", ", doubts.Select(d => Quote(d.Variable)))}]";

    /// <summary>Gets the lines of a map that make the changes.</summary>
    internal static IEnumerable<string> ListChanges(IEnumerable<DataDoubt> doubts) =>
        doubts.GroupBy(d => d.Key, d => $"{Quote(d.Variable)}: {d.Change}").Select(key => $"{key.Key}: {{{string.Join(", ", key)}}}");

    /// <summary>Gets the error that refuses a cohort.</summary>
    internal static LamellaException ToException(IReadOnlyCollection<DataDoubt> doubts) => new(ErrorCodes.DataDoubtful,
        string.Join("\n", doubts.Select(d => d.Words)), $"{DescribeRemedy(doubts)}\nAt a site, then add the cohort again.");

    /// <summary>Writes a name so that it can be pasted into a map.</summary>
    internal static string Quote(string name) => name.All(c => char.IsAsciiLetterOrDigit(c) || c == '_') ? name
        : $"\"{name.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"";
}
