namespace Lamella.Evidence;

/// <summary>
/// Finds the tissues that a model relies on. More of one tissue means less of the others, so only an excess among decisive tiles counts,
/// and tissues are named one at a time: the strongest first, and a further one only if it also stands out among the tiles that remain.
/// </summary>
internal static class TissueRanking
{
    /// <returns>The named effects in the order of their naming, and then the stronger direction of each other tissue.</returns>
    public static ImmutableArray<TissueEffect> Rank(ImmutableArray<string> kinds, IReadOnlyList<SiteTiles> hospitals)
    {
        var named = new List<TissueEffect>();
        while (true)
        {
            var setAside = named.ConvertAll(effect => effect.Tissue);
            var open = kinds.Except(setAside).SelectMany(tissue => Measure(tissue, kinds.Length, hospitals, setAside))
                .OrderByDescending(effect => effect.Excess.Mean).ToList();
            if (open.Find(effect => effect.IsShown) is not { } strongest)
                return [.. named, .. open.DistinctBy(effect => effect.Tissue)];

            // A tissue can decide in both directions, as tumour does where its look tells the subtype.
            named.AddRange(open.Where(effect => effect.IsShown && effect.Tissue == strongest.Tissue));
        }
    }

    private static IEnumerable<TissueEffect> Measure(string tissue, int kinds, IReadOnlyList<SiteTiles> hospitals, List<string> setAside)
    {
        // Counts without a minimum cell also have rows for tissue that no tile shows.
        if (!hospitals.SelectMany(hospital => hospital.Counts.Categories).Any(kind => kind.Name == tissue && kind.Total > 0))
            yield break;

        bool[] directions = [true, false];
        var comparisons = directions.Length * kinds;
        foreach (var raises in directions)
        {
            if (Pool(tissue, raises, hospitals, setAside: [], comparisons) is not { } amongAll)
                continue;

            // The smaller excess counts. Where few tiles remain, they are mostly wrong answers and rounded counts.
            var amongRemaining = Pool(tissue, raises, hospitals, setAside, comparisons);
            yield return amongRemaining?.Excess.Mean < amongAll.Excess.Mean ? amongRemaining : amongAll;
        }
    }

    private static TissueEffect? Pool(string tissue, bool raises, IReadOnlyList<SiteTiles> hospitals, List<string> setAside,
        int comparisons)
    {
        var each = hospitals.Select(hospital => TissueExcess.Of(hospital.Counts, tissue, raises, setAside)).ToList();
        var known = each.OfType<TissueExcess>().ToList();
        var hasDirection = hospitals.Any(hospital => hospital.Counts.Categories.Any(kind => (raises ? kind.For : kind.Against) > 0));
        if (known.Count == 0 || !hasDirection)
            return null;
        return new TissueEffect(tissue, raises, TissueExcess.Pool(known).ToInterval(comparisons))
        {
            Hospitals = [.. hospitals.Zip(each, (hospital, own) => new HospitalExcess(hospital.Site, own?.ToInterval(comparisons: 1)))],
            IsHeterogeneous = TissueExcess.AreHeterogeneous(known),
        };
    }
}

/// <summary>How strongly a tissue is overrepresented among decisive tiles.</summary>
/// <param name="Raises">Whether these are the tiles that raise predictions, or those that lower them.</param>
/// <param name="Excess">The <see cref="TissueExcess"/> over hospitals, with an interval that allows for all comparisons.</param>
internal sealed record TissueEffect(string Tissue, bool Raises, MeanInterval Excess)
{
    public bool IsShown => Excess.Low > 0;

    public required ImmutableArray<HospitalExcess> Hospitals { get; init; }

    /// <summary>Gets whether the hospitals differ by more than chance.</summary>
    public required bool IsHeterogeneous { get; init; }
}

/// <param name="Excess">Its own excess with a 95 % interval; null if it counts the tissue as other.</param>
internal sealed record HospitalExcess(SiteId Site, MeanInterval? Excess);
