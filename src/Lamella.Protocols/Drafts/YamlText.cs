using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Texts as YAML scalars.</summary>
internal static partial class YamlText
{
    /// <summary>Plain where that is safe inside a flow list, double-quoted otherwise.</summary>
    public static string Of(string text) => Plain().IsMatch(text) && text is not ("null" or "Null" or "NULL")
        ? text
        : Quote(text);

    /// <summary>Double-quoted, as JSON also reads it.</summary>
    public static string Quote(string text) =>
        $"\"{text.Replace("\\", "\\\\").Replace("\"", "\\\"").Replace("\n", "\\n").Replace("\r", "\\r").Replace("\t", "\\t")}\"";

    /// <summary>A choice as protocols spell it.</summary>
    public static string Of(Enum choice) => JsonNamingPolicy.CamelCase.ConvertName(choice.ToString());

    /// <summary>A flow map of keys with their values; empty ones are left out.</summary>
    public static string MapOf(params string[] keys) => $"{{{string.Join(", ", keys.Where(key => key.Length > 0))}}}";

    /// <summary>Keeps a text within a remark.</summary>
    public static string OneLine(string text) => text.ReplaceLineEndings(" ");

    /// <summary>Moves lines below the key before them; empty ones are left out.</summary>
    public static IEnumerable<string> Indent(IEnumerable<string> lines) => lines.Where(line => line.Length > 0).Select(line => "  " + line);

    /// <summary>A flow list.</summary>
    public static string ListOf(IEnumerable<string> texts) => $"[{string.Join(", ", texts.Select(Of))}]";

    [GeneratedRegex(@"^[A-Za-z0-9_][A-Za-z0-9_.+/-]*\z")]
    private static partial Regex Plain();
}
