using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Finds signs that 1 in an event column means that the patient was censored. Read so, a study runs reversed.</summary>
internal static partial class EventMeaning
{
    /// <summary>So many events on the last day of follow-up are no chance.</summary>
    private const int MinAtEnd = 10;

    /// <summary>Gets whether a column is named like censoring. Tables use 1 in such a column for either.</summary>
    public static bool IsNamedLikeCensoring(string name) => CensoringName().IsMatch(ColumnName.ToWords(name));

    /// <summary>Gets the doubt about a hospital's column for a variable; null without one.</summary>
    public static DataDoubt? FindDoubt(string variable, string column, IReadOnlyCollection<(double Event, double Time)> patients) =>
        FindSign(column, patients) is not { } sign ? null : new DataDoubt(variable,
            $"Column '{column}' {sign}, but 1 is read as the event. It may mean that the patient was censored.", "codes", "{1: 0, 0: 1}");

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
}
