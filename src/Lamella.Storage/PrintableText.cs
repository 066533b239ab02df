namespace Lamella.Storage;

/// <summary>Makes text from files and libraries safe for messages: one line, no control characters, limited length.</summary>
internal static class PrintableText
{
    private const int MaxLength = 300;

    public static string Of(string text)
    {
        var line = ToLine(text);
        return line.Length <= MaxLength ? line : line[..MaxLength] + "...";
    }

    /// <summary>Keeps the end of a text that is too long.</summary>
    public static string OfEnd(string text)
    {
        var line = ToLine(text);
        return line.Length <= MaxLength ? line : "..." + line[^MaxLength..];
    }

    private static string ToLine(string text) => string.Concat(text.ReplaceLineEndings(" ").Select(
        c => char.IsControl(c) || char.GetUnicodeCategory(c) == UnicodeCategory.Format ? '?' : c)).Trim();
}
