namespace Lamella.Protocols;

/// <summary>A column of a table as a person sees it when she chooses the predictors.</summary>
/// <param name="Type">"number", "code" or "text".</param>
/// <param name="Examples">Some of its values.</param>
/// <param name="MissingShare">The share of the included patients who have no value.</param>
internal sealed record ColumnOffer(string Name, string Type, ImmutableArray<string> Examples, double MissingShare)
{
    /// <summary>Gets why it is no candidate, as a clause; null for a candidate.</summary>
    public string? Objection { get; init; }

    /// <summary>Gets the option that names some columns, as a shell reads it.</summary>
    public static string ToOption(IEnumerable<string> names) =>
        $"--predictors {string.Join(' ', names.Select(ShellWord.Quote).DefaultIfEmpty("none"))}";

    /// <summary>Lists the columns that are no candidates, with one line for each reason.</summary>
    public static IEnumerable<string> ListObjections(IEnumerable<ColumnOffer> offers)
    {
        var byReason = offers.Where(offer => offer.Objection is not null).GroupBy(offer => offer.Objection, offer => offer.Name).ToList();
        if (byReason.Count > 0)
            yield return "Not offered:";
        foreach (var names in byReason)
            yield return $"  {string.Join(", ", names.Select(YamlText.Of))}: {names.Key}";
    }

    /// <summary>Tells the author of a script how to choose; null if there is no candidate.</summary>
    public static string? DescribeCandidates(IEnumerable<ColumnOffer> offers)
    {
        var candidates = offers.Where(offer => offer.Objection is null).Select(offer => offer.Name).ToList();
        if (candidates.Count == 0)
            return null;
        return $"Of these columns, delete all that were not known before the outcome, and add the rest:\n  {ToOption(candidates)}";
    }
}
