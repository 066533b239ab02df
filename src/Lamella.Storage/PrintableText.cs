namespace Lamella.Storage;

/// <summary>Makes text from files and libraries safe for messages: one line, no control characters, limited length.</summary>
internal static class PrintableText
{
    private const int MaxLength = 300;

    public static string Of(string text)
    {
        var line = string.Concat(text.ReplaceLineEndings(" ").Select(
            c => char.IsControl(c) || char.GetUnicodeCategory(c) == UnicodeCategory.Format ? '?' : c)).Trim();
        return line.Length <= MaxLength ? line : line[..MaxLength] + "...";
    }
}
