using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Normalises codes: 1, 1.0 and "1" are the same code, 01 is another.</summary>
internal static partial class CodeNormaliser
{
    /// <summary>Gets the plain form of a code: without quotes and surrounding spaces, whole numbers without decimals.</summary>
    public static string Of(string code)
    {
        var plain = code.Trim().Trim('"').Trim();
        return plain.EndsWith('0') && WholeNumber().Match(plain) is { Success: true } number ? number.Groups[1].Value : plain;
    }

    /// <summary>
    /// Gets the form in which spellings of one code are equal: in lower case, with composed accents, single plain spaces, plain dashes and
    /// narrow letters, and without a full stop after a word.
    /// </summary>
    public static string KeyOf(string code)
    {
        var key = new StringBuilder(code.Length);
        foreach (var c in ComposedText.Of(code))
        {
            if (char.IsWhiteSpace(c))
                key.Append(key.Length > 0 && key[^1] == ' ' ? "" : " ");
            else if (c is not ('\u200B' or '\uFEFF'))
                key.Append(c is >= '\u2010' and <= '\u2015' or '\u2212' ? '-' : c is >= '\uFF01' and <= '\uFF5E' ? (char)(c - 0xFEE0) : c);
        }

        var plain = Of(key.ToString()).ToLowerInvariant();
        return plain is [.., _, _, _, '.'] && plain[^4..^1].All(char.IsLetter) ? plain[..^1] : plain;
    }

    /// <summary>Gets the form in which an id is equal to itself after a spreadsheet has changed it.</summary>
    internal static string KeyOfId(string id) => KeyOf(id).TrimStart('0');

    [GeneratedRegex(@"^([+-]?(?:0|[1-9][0-9]*))[.,]0{1,2}\z")]
    private static partial Regex WholeNumber();
}
