namespace Lamella.Federation;

/// <summary>
/// Divides a group's patients by their predicted risk. No cut-off is a patient's score: it is the border of a counted range, or lies
/// between two scores.
/// </summary>
/// <param name="Cuts">The scores at which further risk groups begin.</param>
/// <param name="Filled">The risk groups that have totals. Their patients are numbered by the group's place in this list.</param>
internal sealed record RiskDivision(ImmutableArray<double> Cuts, List<int> Filled)
{
    private const int MinDecimals = 2, MaxDecimals = 15;

    /// <summary>Gets whether held-out patients were cut at their own scores, which validates no cut-off.</summary>
    public bool IsCutAgain { get; init; }

    /// <summary>Divides patients at cut-offs of their own.</summary>
    public static RiskDivision AtOwnCuts(ImmutableArray<double> cuts, int groups, bool isHeldOut) =>
        new(cuts, [.. Enumerable.Range(0, groups)]) { IsCutAgain = isHeldOut };

    /// <summary>Divides held-out patients at the model's cut-offs, which can leave a group empty or too small.</summary>
    /// <param name="sizes">The patients between the cut-offs.</param>
    public static RiskDivision AtFixedCuts(ImmutableArray<double> cuts, IReadOnlyList<double> sizes, int minPatients)
    {
        var needed = Math.Min(minPatients, sizes.Max());
        return new(cuts, [.. Enumerable.Range(0, sizes.Count).Where(group => sizes[group] >= needed)]);
    }

    /// <summary>Finds the cut-offs of equal groups. Equal scores stay together, which can leave fewer cut-offs.</summary>
    public static ImmutableArray<double> DivideEqually(float[] scores, int groups)
    {
        if (scores.Length == 0)
            return [];

        var sorted = scores.Order().ToList();
        var starts = Enumerable.Range(1, groups - 1).Select(group => sorted[group * sorted.Count / groups]).Distinct();
        return [.. starts.Where(start => start > sorted[0]).Select(start => RoundBetween(sorted.FindLast(s => s < start), start))];
    }

    /// <summary>Counts the patients between some cut-offs, before any group joins another.</summary>
    public static double[] CountSizes(ImmutableArray<double> cuts, float[] scores, int groups) =>
        Tally.Count(scores.Select(score => GroupOf(cuts, score)), groups);

    /// <summary>Gets each patient's place in <see cref="Filled"/>. A group that is too small joins the nearest.</summary>
    public IEnumerable<int> Assign(float[] scores) =>
        scores.Select(score => Filled.IndexOf(Filled.MinBy(group => Math.Abs(group - GroupOf(Cuts, score)))));

    private static int GroupOf(ImmutableArray<double> cuts, float score) => cuts.Count(cut => score >= cut);

    /// <summary>Finds a short number that lies strictly between two scores.</summary>
    private static double RoundBetween(double low, double high)
    {
        var middle = (low + high) / 2;
        var rounded = Enumerable.Range(MinDecimals, MaxDecimals - MinDecimals).Select(decimals => Math.Round(middle, decimals) + 0.0);
        return rounded.FirstOrDefault(cut => (float)cut > low && (float)cut < high, middle);
    }
}
