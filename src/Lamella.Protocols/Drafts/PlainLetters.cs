namespace Lamella.Protocols;

/// <summary>Removes accents, so that a list of words needs only one spelling of each.</summary>
internal static class PlainLetters
{
    private static readonly (char Plain, string Accented)[] Letters =
    [
        ('a', "\u00e0\u00e1\u00e2\u00e3\u00e4\u00e5\u0105"),
        ('c', "\u00e7\u0107\u010d"),
        ('e', "\u00e8\u00e9\u00ea\u00eb\u0119\u011b"),
        ('i', "\u00ec\u00ed\u00ee\u00ef\u0131"),
        ('n', "\u00f1\u0144"),
        ('o', "\u00f2\u00f3\u00f4\u00f5\u00f6\u00f8"),
        ('u', "\u00f9\u00fa\u00fb\u00fc"),
        ('z', "\u017a\u017c\u017e"),
    ];

    private static readonly Dictionary<char, char> PlainOf =
        Letters.SelectMany(letter => letter.Accented, (letter, accented) => (accented, letter.Plain)).ToDictionary();

    /// <param name="text">A text in lower case, with composed accents.</param>
    public static string Of(string text) => string.Concat(text.Select(letter => PlainOf.GetValueOrDefault(letter, letter)));
}
