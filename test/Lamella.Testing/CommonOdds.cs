namespace Lamella.Testing;

/// <summary>Measures tables of tiles in a way that the product does not share.</summary>
internal static class CommonOdds
{
    /// <summary>
    /// Gets the ratio common to several tables, one for each hospital (Mantel and Haenszel 1959): with cells a, b, c, d and n in all, the
    /// sum of ad/n over that of bc/n. Its interval is that of Robins, Breslow and Greenland 1986. For one table both are the usual ad/bc
    /// and Woolf's interval. If a sum is 0, half a member is added to every cell (Haldane 1956, Anscombe 1956).
    /// </summary>
    /// <returns>Null if no table has both groups, and members with and without the property.</returns>
    public static OddsRatio? Measure(params IReadOnlyList<TwoByTwo> tables)
    {
        List<TwoByTwo> used = [.. tables.Where(t => t.With + t.Without > 0 && t.OthersWith + t.OthersWithout > 0
            && t.With + t.OthersWith > 0 && t.Without + t.OthersWithout > 0)];
        if (used.Count == 0)
            return null;
        if (used.TrueForAll(t => t.With * t.OthersWithout == 0) || used.TrueForAll(t => t.Without * t.OthersWith == 0))
        {
            used = used.ConvertAll(t =>
                new TwoByTwo(t.With + 0.5, t.Without + 0.5, t.OthersWith + 0.5, t.OthersWithout + 0.5) { DesignEffect = t.DesignEffect });
        }

        double r = 0, s = 0, pr = 0, mixed = 0, qs = 0;
        foreach (var t in used)
        {
            var ad = t.With * t.OthersWithout / t.Total;
            var bc = t.Without * t.OthersWith / t.Total;
            var p = (t.With + t.OthersWithout) / t.Total;
            var q = (t.Without + t.OthersWith) / t.Total;
            r += ad;
            s += bc;

            // The variance is a sum over tables.
            pr += t.DesignEffect * p * ad;
            mixed += t.DesignEffect * ((p * bc) + (q * ad));
            qs += t.DesignEffect * q * bc;
        }

        var error = Math.Sqrt((pr / (2 * r * r)) + (mixed / (2 * r * s)) + (qs / (2 * s * s)));
        return new OddsRatio(r / s, new Interval(r / s * Math.Exp(-Interval.Z95 * error), r / s * Math.Exp(Interval.Z95 * error)));
    }
}
