namespace Lamella.Federation;

/// <summary>
/// Counts what tissue blinded readers saw at a site: in the tiles that decide a model's results, and in random ones. The counts may leave
/// the site.
/// </summary>
/// <param name="Patients">Test patients whose tiles were read.</param>
/// <param name="Readers">Number of readers.</param>
/// <param name="Kappa">
/// How far the readers agree (<see cref="ReaderAgreement"/>), rounded to two decimals; null for one reader, or if it is undefined.
/// </param>
/// <param name="Categories">
/// The study's categories in their order, and <see cref="Other"/> last, which also has those that are too rare to be named.
/// </param>
internal sealed record TileCounts(long Patients, int Readers, double? Kappa, ImmutableArray<TileCategory> Categories)
{
    /// <summary>Gets which of the named categories the model's results need, where that was tested; null: none.</summary>
    public ImmutableArray<TissueNeed>? Needs { get; init; }

    /// <summary>Gets the patterns that readers proposed after they had seen the decisive tiles; null for none.</summary>
    public ImmutableArray<string>? Proposals { get; init; }

    /// <summary>Gets true if a program named the tiles, and no person; otherwise null.</summary>
    public bool? IsAutomatic { get; init; }

    /// <summary>
    /// Gets true if the counts are the mean of several readers'; otherwise null. Up to release 0.6.0, several readers gave a tile their
    /// majority's answer, and ties were left out.
    /// </summary>
    public bool? IsAveraged { get; init; }

    /// <summary>The category of tiles that fit none of the study's.</summary>
    public const string Other = "other";

    /// <summary>Maximum number of readers, and of tiles.</summary>
    public const int MaxReaders = 100, MaxTiles = 100_000;

    /// <summary>
    /// Counts tiles. Rare categories join <see cref="Other"/>, and counts that rest on few patients are rounded
    /// (<see cref="SmallTileCounts"/>). Where that is not possible, further categories join it, from the rarest on.
    /// </summary>
    /// <param name="tiles">Each tile with its category's place in the study's list; beyond the list: other.</param>
    /// <param name="categories">The study's categories.</param>
    /// <returns>Null if there are too few patients for any count.</returns>
    public static TileCounts? Of(IReadOnlyCollection<ReadTile> tiles, ImmutableArray<string> categories, int readers, double? kappa,
        int minimumCell)
    {
        var small = new SmallTileCounts(minimumCell);
        List<int> kept = [.. Enumerable.Range(0, categories.Length).Where(c => small.CanName(tiles, c))
            .OrderByDescending(c => tiles.Count(t => t.Category == c))];
        List<ReadTile>? rounded;
        while ((rounded = small.Round(tiles.Select(t => kept.Contains(t.Category) ? t : t with { Category = categories.Length }))) is null)
        {
            if (kept.Count == 0)
                return null;
            kept.RemoveAt(kept.Count - 1);
        }

        return new TileCounts(tiles.Select(t => t.Patient).Distinct().Count(), readers, kappa is { } k ? Math.Round(k, 2) : null,
            [.. kept.Order().Select(c => TileCategory.Of(categories[c], rounded, t => t.Category == c)),
                TileCategory.Of(Other, rounded, t => !kept.Contains(t.Category))]);
    }

    /// <summary>
    /// Gets whether a study asks for the tiles of a run: that of its primary model or first strategy under the first seed, so that all
    /// hospitals read one model. Where a rule chooses it, each site finds it in its ledger.
    /// </summary>
    public static bool IsAsked(StudyProtocol protocol, RunId run)
    {
        if (protocol.Reporting.TileCategories is null || run.Seed != protocol.Seeds[0])
            return false;
        return protocol.ChoosesPrimary() || run.Strategy == (protocol.Primary ?? protocol.Strategies[0].Name);
    }

    /// <summary>Gets the counts with only some of their proposals.</summary>
    internal TileCounts KeepProposals(IEnumerable<string> chosen)
    {
        ImmutableArray<string> kept = [.. (Proposals ?? []).Intersect(chosen)];
        return this with { Proposals = kept.IsEmpty ? null : kept };
    }

    internal bool Fits(ImmutableArray<string> asked, int minimumCell)
    {
        if (Categories.IsDefaultOrEmpty || !TissueKinds.AreProposals(Proposals))
            return false;
        var names = Categories.Select(c => c.Name).ToList();
        var cell = Math.Max(1, minimumCell);
        return names.SequenceEqual(asked.Append(Other).Where(names.Contains)) && names[^1] == Other
            && Categories.SelectMany(c => new[] { c.For, c.Against, c.Random }).All(n => n == 0 || (n >= cell && n <= MaxTiles))
            && Categories.All(c => c.DesignEffect >= 1)
            && Categories.Sum(c => c.Total) is > 0 and <= MaxTiles and var tiles && Patients >= cell && Patients <= tiles
            && Readers is >= 1 and <= MaxReaders && Kappa is null or (>= -1 and <= 1)
            && (Needs is not { } needs || (needs.DistinctBy(n => (n.Name, n.IsHigh)).Count() == needs.Length
                && needs.All(n => n.Name != Other && names.Contains(n.Name) && n.IsPossible(cell))));
    }

    /// <summary>Gets the tiles with and without a category; null if the site does not name it.</summary>
    /// <param name="isHigh">Whether to compare tiles that speak for a high result with random ones, or those for a low result.</param>
    public TwoByTwo? TableOf(string category, bool isHigh)
    {
        if (Categories.FirstOrDefault(c => c.Name == category) is not { } own)
            return null;
        long Decisive(TileCategory c) => isHigh ? c.For : c.Against;
        var (decisive, random) = (Categories.Sum(Decisive), Categories.Sum(c => c.Random));
        return new TwoByTwo(Decisive(own), decisive - Decisive(own), own.Random, random - own.Random) { DesignEffect = own.DesignEffect };
    }
}
