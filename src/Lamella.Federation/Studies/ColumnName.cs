using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Reads the name of a table's column, however its words are joined.</summary>
internal static partial class ColumnName
{
    /// <summary>Gets the words in lower case, with one space between them: <c>daysTo.Relapse</c> gives <c>days to relapse</c>.</summary>
    public static string ToWords(string name) => Boundary().Replace(name, " ").Trim().ToLowerInvariant();

    /// <summary>Gets whether a column names hospitals. A "site" may be a place in the body, and a "cohort" a period.</summary>
    internal static bool IsOfHospital(string name) => Hospital().IsMatch(ToWords(name));

    [GeneratedRegex(@"^(study |treating )?(hospital|clinic|cent(er|re)|institut(e|ion)|klinik|zentrum|krankenhaus|ziekenhuis)"
        + @"( (id|name|code))?\z")]
    private static partial Regex Hospital();

    // A single small letter belongs to the capitals after it, as in pCR.
    [GeneratedRegex(@"[^\p{L}\p{N}]+|(?<=\p{Ll}{2})(?=\p{Lu})")]
    private static partial Regex Boundary();
}
