namespace Lamella.Federation;

/// <summary>How far readers agree beyond chance.</summary>
/// <param name="Kappa">1: always; 0: as often as by chance.</param>
/// <param name="Interval">The 95 % interval.</param>
internal readonly record struct ReaderAgreement(double Kappa, Interval Interval)
{
    /// <summary>
    /// Gets Cohen's kappa (1960) of two readers; of more readers, its mean over all pairs (Light 1971). The interval has the variance of
    /// Fleiss, Cohen and Everitt 1969, written as the sum over items of their squared influence, so that pairs with a common reader do not
    /// count as independent.
    /// </summary>
    /// <param name="readers">Each reader's category of each item; null where the reader gave none.</param>
    /// <param name="patients">Each item's patient. The interval is wider where those of one patient are alike.</param>
    /// <returns>Null if no two readers have items in common, or all their answers are the same category.</returns>
    public static ReaderAgreement? Of(IReadOnlyList<IReadOnlyList<int?>> readers, IReadOnlyList<int>? patients = null)
    {
        var influence = new double[readers.Count == 0 ? 0 : readers[0].Count];
        var kappas = new List<double>();
        for (var i = 0; i < readers.Count; i++)
        {
            for (var j = i + 1; j < readers.Count; j++)
            {
                if (Compare(readers[i], readers[j], influence) is { } kappa)
                    kappas.Add(kappa);
            }
        }

        if (kappas.Count == 0)
            return null;
        var variance = influence.Sum(u => u * u);
        if (patients?.Zip(influence).GroupBy(i => i.First, i => i.Second).Select(own => own.Sum()).ToList() is { Count: > 1 } sums)
            variance = Math.Max(variance, sums.Sum(u => u * u) * sums.Count / (sums.Count - 1));
        var (mean, half) = (kappas.Average(), Interval.Z95 * Math.Sqrt(variance) / kappas.Count);
        return new ReaderAgreement(mean, new Interval(Math.Max(-1, mean - half), Math.Min(1, mean + half)));
    }

    private static double? Compare(IReadOnlyList<int?> one, IReadOnlyList<int?> other, double[] influence)
    {
        List<(int Item, int One, int Other)> both = [.. Enumerable.Range(0, one.Count)
            .Where(i => one[i] is not null && other[i] is not null).Select(i => (i, one[i]!.Value, other[i]!.Value))];
        double n = both.Count;
        var (ones, others) = (both.CountBy(b => b.One).ToDictionary(), both.CountBy(b => b.Other).ToDictionary());
        var agreed = both.Count(b => b.One == b.Other) / n;
        var expected = ones.Sum(c => c.Value * (double)others.GetValueOrDefault(c.Key)) / (n * n);
        if (both.Count == 0 || expected == 1)
            return null;
        foreach (var (item, a, b) in both)
        {
            var chance = (others.GetValueOrDefault(a) / n) + (ones.GetValueOrDefault(b) / n) - (2 * expected);
            influence[item] += ((((a == b ? 1 : 0) - agreed) * (1 - expected)) - ((1 - agreed) * chance))
                / ((1 - expected) * (1 - expected) * n);
        }

        return (agreed - expected) / (1 - expected);
    }
}
