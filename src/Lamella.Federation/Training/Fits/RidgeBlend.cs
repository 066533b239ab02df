namespace Lamella.Federation;

/// <summary>
/// Nested cross-validation that averages the strengths by their losses. With few events, the best strength is often the best by chance,
/// and folds that took different ones would give scores on different scales.
/// </summary>
/// <remarks>The other folds' test results must not choose, because their models trained on this fold's patients.</remarks>
internal sealed class RidgeBlend(int folds) : RidgeChoice(ListPairs(folds))
{
    /// <summary>A strength whose summed loss exceeds the least by this much has about 1/e of its weight.</summary>
    private const double Temperature = 3;

    /// <summary>The n of (1 + x / n)^n, which stands for e^x. Sites repeat this step, and Math.Exp differs between platforms.</summary>
    private const int Power = 16;

    /// <summary>Gets the strengths. The first relies on the clinical variables, the second on the slides, the third on both.</summary>
    public override ImmutableArray<(double SlideColumn, double Clinical)> Strengths { get; } = [(10, 0), (0.5, 30), (0.1, 4)];

    public override int RememberedSteps => 8;

    public override string Description => "A fold\u2019s model is a weighted mean of fits that each lacked the fold and one other (nested "
        + "cross-validation). Penalties whose summed loss on these other folds exceeded the least by d had a weight proportional to "
        + $"1 / (1 + d / {Temperature * Power})^{Power}.";

    protected override double[] WeighStrengths(double[] losses)
    {
        var least = losses.Min();
        var weights = Array.ConvertAll(losses, loss => Discount(loss - least));
        var sum = weights.Sum();
        return Array.ConvertAll(weights, weight => weight / sum);
    }

    /// <summary>Pairs each fold with its four nearest. Up to five folds, these are all pairs.</summary>
    private static ImmutableArray<(int First, int Second)> ListPairs(int folds)
    {
        var near = PairInRing(folds, distance: 1).Concat(PairInRing(folds, distance: 2));
        return [.. near.DistinctBy(pair => (Math.Min(pair.First, pair.Second), Math.Max(pair.First, pair.Second)))];
    }

    private static double Discount(double excessLoss)
    {
        var weight = 1.0;
        for (var i = 0; i < Power; i++)
            weight /= 1 + (excessLoss / (Temperature * Power));
        return weight;
    }
}
