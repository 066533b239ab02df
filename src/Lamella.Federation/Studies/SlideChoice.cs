namespace Lamella.Federation;

/// <summary>A person's choice of slides by the words in their names. Barcodes, DICOM's codes and the colours count as words too.</summary>
internal sealed record SlideChoice
{
    private const string OnlyOption = "slide-kind=", WithoutOption = "slide-kind!=";

    /// <summary>Gets the words of which a slide needs one; empty if it needs none.</summary>
    public ImmutableArray<string> Only { get; init; } = [];

    /// <summary>Gets the words that leave a slide out.</summary>
    public ImmutableArray<string> Without { get; init; } = [];

    /// <summary>Gets whether a value of <c>--include</c> is such a choice, and no criterion on a column.</summary>
    public static bool IsCriterion(string text) => text.StartsWith(OnlyOption, StringComparison.Ordinal)
        || text.StartsWith(WithoutOption, StringComparison.Ordinal);

    /// <summary>Reads the choice among the values of <c>--include</c>; null if they have none.</summary>
    public static SlideChoice? Read(IReadOnlyList<string> criteria)
    {
        const StringSplitOptions Tidy = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        if (!criteria.Any(IsCriterion))
            return null;
        return new SlideChoice { Only = ListWords(OnlyOption), Without = ListWords(WithoutOption) };

        ImmutableArray<string> ListWords(string option)
        {
            var own = criteria.Where(text => text.StartsWith(option, StringComparison.Ordinal));
            return [.. own.SelectMany(text => text[option.Length..].Split(',', Tidy)).Distinct()];
        }
    }

    public static string WriteOnly(IEnumerable<string> words) => OnlyOption + string.Join(',', words);

    public static string WriteWithout(IEnumerable<string> words) => WithoutOption + string.Join(',', words);

    /// <summary>Writes the line of a map.</summary>
    public string ToYaml()
    {
        (string Key, ImmutableArray<string> Words)[] lists = [("only", Only), ("without", Without)];
        var filled = lists.Where(list => !list.Words.IsEmpty);
        var keys = filled.Select(list => $"{list.Key}: [{string.Join(", ", list.Words.Select(DataDoubt.Quote))}]");
        return $"slideKinds: {{{string.Join(", ", keys)}}}";
    }
}
