using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Reads the names of columns in an export of REDCap, with raw names or with labels.</summary>
internal static partial class RedcapNames
{
    /// <summary>Stands for an unanswered checkbox among the cells that a map lists as missing.</summary>
    public const string EmptyForm = "empty form";

    /// <summary>Gets whether a column shows that its table comes from REDCap.</summary>
    public static bool IsOfExport(string column) => IsOwn(column) || column is "record_id" or "Record ID" || Checkbox().IsMatch(column);

    /// <summary>Gets whether REDCap adds a column itself, such as that of the event.</summary>
    public static bool IsOwn(string column) => column.StartsWith("redcap_", StringComparison.Ordinal);

    public static bool IsStatus(string column) =>
        column.EndsWith("_complete", StringComparison.Ordinal) || column.StartsWith("Complete?", StringComparison.Ordinal);

    /// <summary>Gets the question of which a checkbox is one choice; null for any other column.</summary>
    public static string? QuestionOf(string column) => Checkbox().Match(column) is { Success: true } box ? box.Groups[1].Value : null;

    /// <summary>Gets whether a checkbox is that of a missing-data code, such as <c>relapse___unk</c>.</summary>
    public static bool IsMissingChoice(string column)
    {
        var choice = Checkbox().Match(column).Groups[2].Value.Replace('_', '-');

        // A choice with a plain number may be the ninth of a list.
        if (choice.All(char.IsDigit))
            return false;
        return OpenOutcomes.FindWithMarks([choice], isEvent: true).Count > 0;
    }

    [GeneratedRegex(@"^(.+?)(?:___| \(choice=)(.+?)\)?\z")]
    private static partial Regex Checkbox();
}
