using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>
/// The share of decisive tiles that show a tissue, minus the share that the random tiles lead one to expect: a risk difference. Unlike an
/// odds ratio, it does not make a rare tissue look strong.
/// </summary>
/// <remarks>
/// Hospitals are pooled with Mantel and Haenszel's weights. The variance is that of Agresti and Caffo, times the design effect of
/// patients. The interval is about these hospitals, and not about others.
/// </remarks>
/// <param name="Variance">The square of its standard error.</param>
/// <param name="Weight">The weight of Mantel and Haenszel, which depends only on the numbers of tiles.</param>
internal sealed record TissueExcess(double Value, double Variance, double Weight)
{
    /// <summary>Gets the excess at one hospital.</summary>
    /// <param name="raises">Whether the decisive tiles are those that raise high predictions, or those that lower low ones.</param>
    /// <param name="setAside">The tissues that are named already. The expected share is that among the remaining tiles.</param>
    /// <returns>Null if the hospital counts the tissue as other, or has no tiles to compare.</returns>
    public static TissueExcess? Of(TileCounts counts, string tissue, bool raises, IReadOnlyCollection<string> setAside)
    {
        var remaining = counts with { Categories = counts.Categories.RemoveAll(kind => setAside.Contains(kind.Name)) };
        if (remaining.TableOf(tissue, raises) is not { } table)
            return null;
        var all = counts.TableOf(tissue, raises)!;
        var allDecisive = all.With + all.Without;
        var decisive = table.With + table.Without;
        var random = table.OthersWith + table.OthersWithout;
        if (random == 0)
            return null;

        // A hospital at which this direction decides nothing has random tiles in its place, a third of these. It has no excess.
        if (allDecisive == 0)
        {
            var weight = all.Total * (1.0 / 3) * (2.0 / 3);
            return new TissueExcess(Value: 0, GetVarianceOfShare(table.OthersWith, random) * random / weight, weight);
        }

        var expected = decisive * table.OthersWith / random;
        var remainingShare = Math.Max(1, decisive) / allDecisive;
        var ofDifference = GetVarianceOfShare(table.With, decisive) + GetVarianceOfShare(table.OthersWith, random);
        return new TissueExcess(
            Value: (table.With - expected) / allDecisive,
            Variance: remainingShare * remainingShare * ofDifference * table.DesignEffect,
            Weight: allDecisive * (all.Total - allDecisive) / all.Total);
    }

    /// <summary>Gets the weighted mean over hospitals (Greenland and Robins 1985).</summary>
    public static TissueExcess Pool(IReadOnlyList<TissueExcess> hospitals)
    {
        var weight = hospitals.Sum(h => h.Weight);
        var value = hospitals.Sum(h => h.Weight * h.Value) / weight;
        var variance = hospitals.Sum(h => h.Weight * h.Weight * h.Variance) / (weight * weight);
        return new TissueExcess(value, variance, weight);
    }

    /// <summary>Gets whether hospitals differ by more than chance: Cochran's Q at 5 %.</summary>
    public static bool AreHeterogeneous(IReadOnlyList<TissueExcess> hospitals)
    {
        if (hospitals.Count < 2)
            return false;
        var mean = hospitals.Sum(h => h.Value / h.Variance) / hospitals.Sum(h => 1 / h.Variance);
        var q = hospitals.Sum(h => Math.Pow(h.Value - mean, 2) / h.Variance);
        return ChiSquared.CDF(hospitals.Count - 1, q) > 0.95;
    }

    /// <summary>Gets the interval with which a number of comparisons are all right in 95 % of studies (Bonferroni).</summary>
    public MeanInterval ToInterval(int comparisons)
    {
        var half = Normal.InvCDF(0, 1, 1 - (0.025 / comparisons)) * Math.Sqrt(Variance);
        return new MeanInterval(Value, Math.Max(-1, Value - half), Math.Min(1, Value + half));
    }

    /// <summary>Adds one tile with the tissue and one without, so that a count of 0 is uncertain too (Agresti and Caffo 2000).</summary>
    private static double GetVarianceOfShare(double count, double tiles)
    {
        var share = (count + 1) / (tiles + 2);
        return share * (1 - share) / (tiles + 2);
    }
}
