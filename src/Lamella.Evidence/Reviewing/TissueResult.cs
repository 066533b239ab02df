namespace Lamella.Evidence;

/// <summary>How often tiles that decide a model's results show a kind of tissue, over the hospitals that name it.</summary>
/// <param name="High">The tiles that speak most for a high result.</param>
/// <param name="Low">Those that speak most for a low one.</param>
/// <param name="Random">Share of random tiles with it.</param>
/// <param name="Hospitals">Number of hospitals that name it.</param>
internal sealed record TissueResult(string Category, TissueShare High, TissueShare Low, double Random, int Hospitals)
{
    /// <summary>
    /// Compares each category that a hospital names, without <see cref="TileCounts.Other"/>, which differs from hospital to hospital.
    /// </summary>
    /// <param name="categories">The study's categories.</param>
    public static IReadOnlyList<TissueResult> Of(IEnumerable<string> categories, IReadOnlyList<TileCounts> hospitals) =>
    [
        .. from category in categories
           let named = hospitals.Where(h => h.Categories.Any(c => c.Name == category)).ToList()
           where named.Count > 0
           select new TissueResult(category, new TissueShare(Share(named, category, c => c.For), Odds(named, category, isHigh: true)),
               new TissueShare(Share(named, category, c => c.Against), Odds(named, category, isHigh: false)),
               Share(named, category, c => c.Random), named.Count),
    ];

    private static OddsRatio? Odds(List<TileCounts> hospitals, string category, bool isHigh) =>
        OddsRatio.Of([.. hospitals.Select(h => h.TableOf(category, isHigh)!)]);

    private static double Share(List<TileCounts> hospitals, string category, Func<TileCategory, long> count) =>
        hospitals.SelectMany(h => h.Categories).Where(c => c.Name == category).Sum(count)
            / (double)hospitals.SelectMany(h => h.Categories).Sum(count);
}
