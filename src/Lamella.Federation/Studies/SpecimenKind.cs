using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>A kind of tissue that a study should not join unasked with the tissue on which the diagnosis was made.</summary>
/// <param name="Name">What messages call it.</param>
/// <param name="Words">Matches the words that state it, as <see cref="ColumnName.ToWords"/> writes them.</param>
internal sealed partial record SpecimenKind(string Name, Regex Words)
{
    /// <summary>The name under which a map says that all slides are of one kind.</summary>
    public const string Column = "specimen";

    public static SpecimenKind Normal { get; } = new("normal tissue", NormalWords());

    public static SpecimenKind Frozen { get; } = new("frozen or cytological preparations", FrozenWords());

    public static SpecimenKind Treated { get; } = new("tissue from after the treatment", TreatedWords());

    public static SpecimenKind Resection { get; } = new("resections", ResectionWords());

    /// <summary>Gets all kinds. Resections come last, because a study of resections leaves out the other kinds too.</summary>
    public static ImmutableArray<SpecimenKind> All { get; } =
    [
        Normal,
        Frozen,
        new("lymph nodes, metastases or recurrences", SpreadWords()),
        Treated,
        Resection,
    ];

    public bool IsStatedBy(string text) => Words.IsMatch(ColumnName.ToWords(text));

    [GeneratedRegex(@"\b(normal|adjacent|healthy|non ?(tumou?r\w*|neoplastic))(\b|[0-9])")]
    private static partial Regex NormalWords();

    [GeneratedRegex("frozen|cytolog")]
    private static partial Regex FrozenWords();

    [GeneratedRegex(@"metasta|recurren|relapse|autops|lymph ?node|\b(ln|node|mets?)[0-9]*\b")]
    private static partial Regex SpreadWords();

    [GeneratedRegex(@"\b(after|nach|on treatment|tumou?r bed|post ?(treatment|therapy|chemo\w*|nact?|op\w*)?)[0-9]*\b")]
    private static partial Regex TreatedWords();

    [GeneratedRegex("re[sz]e[ck]t|ectom|ektom|excisi|surgical|surgery")]
    private static partial Regex ResectionWords();
}
