namespace Lamella.Cli;

/// <summary>Shows a table's columns, none of them ticked, and asks which were known before the outcome.</summary>
/// <exception cref="LamellaException">A table or the bags are missing or invalid.</exception>
internal sealed class PredictorQuestion(StudyDraftRequest request, PilotTerminal terminal)
{
    private const int MaxExampleLength = 44;

    private readonly List<ColumnOffer> offers = StudyDrafter.ListColumns(request);

    private List<ColumnOffer> Candidates => field ??= offers.FindAll(offer => offer.Objection is null);

    /// <summary>Asks until each word of the answer is a column.</summary>
    /// <exception cref="LamellaException">Nobody answers.</exception>
    public async Task<List<string>> AskAsync()
    {
        const string Prompt = "Type their numbers or names, such as 1-3,5, or press Enter for none:";
        Show();
        while (Candidates.Count > 0)
        {
            var answer = await terminal.AskAsync(Prompt, "--predictors COLUMN COLUMN");
            var columns = ColumnOption.ListNames([answer], offers.Select(offer => new DraftColumn(offer.Name, []))).ConvertAll(Read);
            if (!columns.Contains(null))
                return [.. columns.SelectMany(names => names!).Distinct()];
        }

        return [];
    }

    private void Show()
    {
        terminal.Say("");
        foreach (var line in ColumnOffer.ListObjections(offers))
            terminal.Say(line);
        if (Candidates.Count == 0)
            return;

        terminal.Say("Which of these columns were known before the outcome? Only those may predict it. (--predictors)");
        var width = Candidates.Max(offer => offer.Name.Length);
        foreach (var (index, offer) in Candidates.Index())
        {
            var examples = string.Join(", ", offer.Examples).ReplaceLineEndings(" ");
            if (examples.Length > MaxExampleLength)
                examples = examples[..MaxExampleLength] + "\u2026";
            var name = offer.Name.PadRight(width);
            terminal.Say($"{index + 1,4}  [ ] {name}  {offer.Type,-6}  {offer.MissingShare,5:0 %} missing  {examples}");
        }
    }

    /// <summary>Reads a name, a number, a range of numbers, or several of these with spaces between them.</summary>
    /// <returns>Null for any other word.</returns>
    private List<string>? Read(string word)
    {
        if (offers.Find(offer => offer.Name.Equals(word, StringComparison.OrdinalIgnoreCase)) is { } named)
            return [named.Name];

        if (word.Contains(' '))
        {
            var parts = word.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Read).ToList();
            return parts.Contains(null) ? null : [.. parts.SelectMany(names => names!)];
        }

        var ends = word.Split('-', 2);
        var isRange = int.TryParse(ends[0], out var first) & int.TryParse(ends[^1], out var last);
        if (isRange && 1 <= first && first <= last && last <= Candidates.Count)
            return Candidates[(first - 1)..last].ConvertAll(offer => offer.Name);

        terminal.Say($"'{word}' is not in the list.");
        return null;
    }
}
