using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Finds signs that 1 in an event column means that the patient was censored. Read so, a study runs reversed.</summary>
internal static partial class EventMeaning
{
    /// <summary>The meaning of an event variable whose name alone does not tell it.</summary>
    public const string Plain = "1 for an event, 0 if censored";

    /// <summary>What stands before the numbers that meant the event in a study's own table.</summary>
    private const string Recorded = "1 for an event, which the study's table wrote as ";

    /// <summary>So many events on the last day of follow-up are no chance.</summary>
    private const int MinAtEnd = 10;

    /// <summary>Gets whether a column is named like censoring. Tables use 1 in such a column for either.</summary>
    public static bool IsNamedLikeCensoring(string name) => CensoringName().IsMatch(ColumnName.ToWords(name));

    /// <summary>Gets whether a column's name leaves open what 1 means, as "vital status" does.</summary>
    public static bool IsNamedLikeStatus(string name) => StatusName().IsMatch(ColumnName.ToWords(name));

    /// <summary>Writes a variable's meaning that records which numbers of the study's table meant the event.</summary>
    public static string Record(IEnumerable<string> numbers) => Recorded + string.Join(" or ", numbers);

    /// <summary>Lists the numbers of <see cref="Record"/>; empty for any other meaning.</summary>
    public static string[] ListRecorded(string meaning) =>
        meaning.StartsWith(Recorded, StringComparison.Ordinal) ? meaning[Recorded.Length..].Split(" or ") : [];

    /// <summary>Gets the sign, as a clause about the column; null without one.</summary>
    public static string? FindSign(string column, IReadOnlyCollection<(double Event, double Time)> patients)
    {
        if (IsNamedLikeCensoring(column))
            return "is named like censoring";
        var end = patients.Select(p => p.Time).DefaultIfEmpty().Max();
        var last = patients.Where(p => p.Time == end).ToList();
        return last.Count >= Math.Max(MinAtEnd, patients.Count / 10) && last.Average(p => p.Event) > 0.9 && patients.Any(p => p.Event == 0)
            ? "is 1 for the many patients who reach the end of follow-up" : null;
    }

    [GeneratedRegex(@"censor|censur|zensi|\b(cens|cnsr)\b")]
    private static partial Regex CensoringName();

    [GeneratedRegex(@"^(?!.*(event|dea[dt]|died|relaps|recur|progress|\b(os|[a-z]+fs|dss|[pd]fi)\b))(.*(status|state)|vital|outcome)\z")]
    private static partial Regex StatusName();
}
