namespace Lamella.Worker;

/// <summary>
/// A column of the training sites, taken apart: what the outcome explains within sites, and what is left of each site's mean and variance.
/// </summary>
internal sealed class HarmonisedColumn
{
    private const int MaxSteps = 1000;
    private const double Tolerance = 1e-10;

    /// <summary>Smallest variance of an outcome, as a share of that of all.</summary>
    private const double LeastShare = 0.01;

    /// <param name="sites">The sums of each site, by outcome.</param>
    /// <param name="column">Index of the column.</param>
    public HarmonisedColumn(IReadOnlyList<ImmutableArray<ColumnSums>> sites, int column)
    {
        double CountOf(int site, int outcome) => sites[site][outcome].Count[column];
        double SumOf(int site, int outcome) => sites[site][outcome].Sum[column];
        int[] places = [.. Enumerable.Range(0, sites.Count)], outcomes = [.. Enumerable.Range(0, sites[0].Length)];
        Patients = [.. places.Select(i => outcomes.Sum(k => CountOf(i, k)))];
        var (all, effects, centres) = (Patients.Sum(), new double[outcomes.Length], new double[places.Length]);
        if (all == 0)
            return;

        // Least squares by turns, then again with each outcome weighted by how little it varies: ill patients often differ more.
        var overall = Math.Sqrt(places.Sum(i => sites[i].Sum(s => s.SumOfSquares[column])) / all);
        double[] weights = [.. outcomes.Select(_ => 1.0)];
        Fit();
        var variance = places.Sum(i => outcomes.Sum(k => RestOf(i, k))) / all;
        double[] variances = [.. outcomes.Select(k => Math.Max(LeastShare * variance,
            places.Sum(i => RestOf(i, k)) / Math.Max(1, places.Sum(i => CountOf(i, k)))))];
        var varies = variance > Tolerance * overall * overall;
        if (varies)
        {
            weights = [.. variances.Select(v => 1 / v)];
            Fit();
        }

        // Sites' means are those that they would have with the outcomes of all patients together.
        double[] shares = [.. outcomes.Select(k => places.Sum(i => CountOf(i, k)) / all)];
        var middle = outcomes.Sum(k => shares[k] * effects[k]);
        Means = [.. centres.Select(c => c + middle)];
        Mean = places.Sum(i => Patients[i] * Means[i]) / all;
        if (!varies)
            return;
        Deviation = Math.Sqrt(variance);
        Spread = Math.Sqrt(outcomes.Sum(k => shares[k] * (variances[k] + Math.Pow(effects[k] - middle, 2))));
        Scales = [.. places.Select(i => Patients[i] == 0 ? 1 : outcomes.Sum(k => RestOf(i, k) / variances[k]) / Patients[i])];

        void Fit()
        {
            for (var (step, change) = (0, double.MaxValue); step < MaxSteps && change > Tolerance * overall; step++)
            {
                foreach (var i in places.Where(i => Patients[i] > 0))
                    centres[i] = outcomes.Sum(k => weights[k] * (SumOf(i, k) - (CountOf(i, k) * effects[k])))
                        / outcomes.Sum(k => weights[k] * CountOf(i, k));
                change = 0;
                foreach (var k in outcomes)
                {
                    var count = places.Sum(i => CountOf(i, k));
                    var effect = count == 0 ? 0 : places.Sum(i => SumOf(i, k) - (CountOf(i, k) * centres[i])) / count;
                    (change, effects[k]) = (Math.Max(change, Math.Abs(effect - effects[k])), effect);
                }
            }
        }

        // What is left of the sum of squares.
        double RestOf(int site, int outcome)
        {
            var expected = centres[site] + effects[outcome];
            return sites[site][outcome].SumOfSquares[column] - (2 * expected * SumOf(site, outcome))
                + (CountOf(site, outcome) * expected * expected);
        }
    }

    /// <summary>Gets the number of patients with a value at each site.</summary>
    public double[] Patients { get; }

    /// <summary>Gets the mean of each site.</summary>
    public double[] Means { get; } = [];

    /// <summary>Gets the mean over all sites.</summary>
    public double Mean { get; }

    /// <summary>Gets the standard deviation within sites and outcomes; 0 if the column does not vary there.</summary>
    public double Deviation { get; }

    /// <summary>Gets the standard deviation within sites, with the outcomes of all patients together.</summary>
    public double Spread { get; }

    /// <summary>Gets how far a site's mean lies from that of all, in standard deviations.</summary>
    public double ShiftOf(int site) => (Means[site] - Mean) / Deviation;

    /// <summary>Gets the variance within outcomes at each site, as a multiple of that of all.</summary>
    public double[] Scales { get; } = [];
}
