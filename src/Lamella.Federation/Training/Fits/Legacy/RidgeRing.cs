namespace Lamella.Federation;

/// <summary>The choice in the drafts of 0.3.0 and 0.4.0: a fold's two neighbours judge, and the best strength is taken alone.</summary>
internal sealed class RidgeRing(int folds) : RidgeChoice([.. PairInRing(folds, distance: 1)])
{
    public override ImmutableArray<(double SlideColumn, double Clinical)> Strengths { get; } = [(30, 0), (1, 0), (0.1, 0), (0.3, 100)];

    public override int RememberedSteps => MaskedRegression.UsualPairs;

    public override string Description => "A fold\u2019s model is the mean of two fits that each lacked the fold and one of its "
        + "neighbours, and the loss on these neighbours chose the penalties.";

    protected override double[] WeighStrengths(double[] losses)
    {
        var weights = new double[losses.Length];
        weights[Array.IndexOf(losses, losses.Min())] = 1;
        return weights;
    }
}
