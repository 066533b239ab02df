namespace Lamella.Pathology;

/// <summary>
/// A name, cut into its runs of letters and its runs of digits. Their key ignores letter case, the form of accents, the signs between
/// the runs, and leading zeros: <c>br_007</c> and <c>BR-7</c> have the same.
/// </summary>
internal sealed class NameParts
{
    private const char Separator = '-';

    /// <summary>Lower case outside Turkey turns the capital I with a dot into an i and this mark.</summary>
    private const char DotAbove = '\u0307';

    /// <summary>Where each part starts and ends, in the text and in the key.</summary>
    private readonly List<(int Start, int End, int KeyStart, int KeyEnd)> parts = [];

    public NameParts(string name)
    {
        Text = ComposedText.Of(name);
        var key = new StringBuilder(Text.Length);
        var start = 0;
        while (start < Text.Length)
        {
            var kind = KindOf(Text[start]);
            var end = start + 1;
            while (end < Text.Length && KindOf(Text[end]) == kind)
                end++;
            if (kind != CharacterKind.Sign)
                AddPart(start, end, key);
            start = end;
        }

        Key = key.ToString();
    }

    private enum CharacterKind
    {
        Sign,
        Digit,
        Letter,

        /// <summary>A character of a script that has no spaces between words, such as Chinese.</summary>
        Ideograph,
    }

    /// <summary>Gets the name with composed accents.</summary>
    public string Text { get; }

    public string Key { get; }

    public int Count => parts.Count;

    /// <summary>Gets the key of the parts from <paramref name="first"/> up to, but without, <paramref name="end"/>.</summary>
    public ReadOnlySpan<char> GetKey(int first, int end) => Key.AsSpan(parts[first].KeyStart..parts[end - 1].KeyEnd);

    /// <summary>Gets some parts as the name spells them, with the signs between them.</summary>
    public string GetText(int first, int end) => Text[parts[first].Start..parts[end - 1].End];

    /// <summary>Gets whether a word starts at a part, or ends before it.</summary>
    public bool HasBreakAt(int part)
    {
        if (part == 0 || part == Count || parts[part - 1].End < parts[part].Start)
            return true;

        var start = parts[part].Start;
        return KindOf(Text[start - 1]) == CharacterKind.Ideograph || KindOf(Text[start]) == CharacterKind.Ideograph;
    }

    /// <summary>Gets whether a part is a number that stands as a word of its own.</summary>
    public bool IsNumber(int part) => char.IsDigit(Text[parts[part].Start]) && HasBreakAt(part) && HasBreakAt(part + 1);

    private static CharacterKind KindOf(char character) => char.GetUnicodeCategory(character) switch
    {
        UnicodeCategory.DecimalDigitNumber => CharacterKind.Digit,
        UnicodeCategory.OtherLetter or UnicodeCategory.ModifierLetter or UnicodeCategory.Surrogate => CharacterKind.Ideograph,
        UnicodeCategory.UppercaseLetter or UnicodeCategory.LowercaseLetter or UnicodeCategory.NonSpacingMark => CharacterKind.Letter,
        _ => CharacterKind.Sign,
    };

    /// <summary>Gets a letter in upper case. The wide forms of East Asian keyboards lie at a fixed distance from ASCII.</summary>
    private static char Fold(char character)
    {
        const int WideOffset = 0xFEE0;

        // Turkish has an i with a dot and one without, whose cases a computer in another language mixes up.
        if (character is '\u0130' or '\u0131')
            return 'I';

        var narrow = character is >= '\uFF01' and <= '\uFF5E' ? (char)(character - WideOffset) : character;
        return char.ToUpperInvariant(narrow);
    }

    private void AddPart(int start, int end, StringBuilder key)
    {
        if (key.Length > 0)
            key.Append(Separator);
        var keyStart = key.Length;
        var first = start;
        while (first < end - 1 && Fold(Text[first]) == '0')
            first++;
        foreach (var character in Text.AsSpan(first..end))
        {
            // The capital of the German sharp s is written SS.
            if (character is '\u00DF' or '\u1E9E')
                key.Append("SS");
            else if (character != DotAbove)
                key.Append(Fold(character));
        }

        parts.Add((start, end, keyStart, key.Length));
    }
}
