namespace Lamella.Evidence;

/// <summary>Tiles that blinded readers have named.</summary>
/// <param name="Readers">The answers of each reader; at least one.</param>
internal sealed record TileReading(TileKey Key, ImmutableArray<TileAnswers> Readers)
{
    /// <summary>Gets the kinds of tissue that the encoder recognises, with what happens to results without them.</summary>
    public ImmutableArray<TestedTissue> Tissues { get; init; } = [];

    /// <summary>Gets the pseudonyms of excluded patients. Nothing counts them.</summary>
    public ImmutableHashSet<string> Without { get; init; } = [];

    /// <summary>Gets how far the readers agree; null with one reader.</summary>
    public ReaderAgreement? Agreement =>
        ReaderAgreement.Of([.. Readers.Select(r => r.Answers.Where((_, tile) => !IsWithout(tile)).ToImmutableArray())],
            [.. Key.Tiles.Where((_, tile) => !IsWithout(tile)).Select(t => t.Patient)]);

    /// <summary>Gets the tiles that a reader has named, each once.</summary>
    public IReadOnlyList<ReadTile> Tiles =>
        [.. Key.Tiles.Zip(ChooseCategories(), (tile, category) => (tile, Category: category)).Where(t => t.Category is not null)
            .Select(t => new ReadTile(t.tile.Patient, t.tile.Kind, t.Category!.Value))];

    /// <summary>Counts the tiles by category.</summary>
    /// <param name="minimumCell">The fewest patients that a count may rest on.</param>
    /// <returns>Null if there are too few patients for any count.</returns>
    public TileCounts? Count(int minimumCell)
    {
        if (TileCounts.Of(Tiles, Key.Categories, Readers.Length, Agreement?.Kappa, minimumCell) is not { } counts)
            return null;
        var needs = GetNeeds(counts, Math.Max(2, minimumCell));
        var proposals = Readers.SelectMany(reader => reader.Proposals ?? []).Distinct(StringComparer.OrdinalIgnoreCase).ToList();
        return counts with
        {
            Needs = needs.IsEmpty ? null : needs,
            Proposals = proposals.Count == 0 ? null : [.. proposals.Take(TissueKinds.MaxCount)],
            IsAutomatic = Readers.All(reader => reader.IsAutomatic) ? true : null,
            IsAveraged = Readers.Length > 1 ? true : null,
        };
    }

    /// <summary>
    /// Gives each tile one of its readers' answers, so that each count is the mean of the readers' own, rounded to whole tiles. A majority
    /// would keep only the clear tiles, and so show a larger excess than any reader saw.
    /// </summary>
    /// <returns>The category of each tile; null without an answer.</returns>
    public int?[] ChooseCategories()
    {
        var chosen = new int?[Key.Tiles.Length];

        // How far each count is behind the readers' mean. A tile goes to the answer that is furthest behind.
        var owed = new Dictionary<(TileKind Kind, int Category), double>();
        foreach (var (place, tile) in Key.Tiles.Index())
        {
            var answers = Readers.Select(reader => reader.Answers[place]).OfType<int>().Order().ToList();
            if (answers.Count == 0 || IsWithout(place))
                continue;

            foreach (var answer in answers)
                owed[(tile.Kind, answer)] = owed.GetValueOrDefault((tile.Kind, answer)) + (1.0 / answers.Count);
            var category = answers.MaxBy(answer => owed[(tile.Kind, answer)]);
            owed[(tile.Kind, category)]--;
            chosen[place] = category;
        }

        return chosen;
    }

    private bool IsWithout(int tile) =>
        Key.Patients.ElementAtOrDefault(Key.Tiles[tile].Patient) is { } patient && Without.Contains(patient);

    /// <summary>Averages what happens without a kind of tissue, if the counts name it and enough patients have it.</summary>
    private ImmutableArray<TissueNeed> GetNeeds(TileCounts counts, int minimumCell) =>
    [
        .. from tissue in Tissues
           let name = Key.Categories[tissue.Category]
           where counts.Categories.Any(c => c.Name == name)
           from patients in tissue.Patients.Where(p => !Without.Contains(p.Patient)).GroupBy(p => p.IsHigh)
           where patients.Count() >= minimumCell
           orderby tissue.Category, patients.Key descending
           select TissueNeed.Of(name, patients.Key, tissue.Found, tissue.Mistaken, [.. patients.Select(p => p.Changes)],
               minimumCell),
    ];
}
