using System.Text.RegularExpressions;

namespace Lamella.Evidence;

/// <summary>Writes text with names from a study's tables into Markdown.</summary>
internal static partial class MarkdownText
{
    /// <summary>Keeps a text on one line, within its cell of a table, and free of tags, links and emphasis.</summary>
    public static string Escape(string text) => Markup().Replace(text.ReplaceLineEndings(" ").Trim(), @"\$0").Replace("<", "&lt;");

    /// <summary>An underscore within a word, and an ampersand that starts no entity, are plain text.</summary>
    [GeneratedRegex(@"[\\`*\[\]|~$]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|&(?=#?\w+;)")]
    private static partial Regex Markup();
}
