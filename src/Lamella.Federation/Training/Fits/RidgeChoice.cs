namespace Lamella.Federation;

/// <summary>
/// Lays out the fits from which each fold of a cross-validation gets its penalties. For every strength, a fit leaves out a pair of folds.
/// A fold's model is made of the fits that lack it, and the other fold that each of them lacks judges the strength. So a fold's own
/// patients take no part in its model or in its penalties.
/// </summary>
/// <param name="pairs">The folds that the fits of one strength leave out.</param>
internal abstract class RidgeChoice(ImmutableArray<(int First, int Second)> pairs)
{
    /// <summary>The values of a fit after its parameters: its summed loss on the first and on the second fold that it lacks.</summary>
    public const int Losses = 2;

    public const int MinFolds = 3;

    /// <summary>Gets the penalty for each column of the slides, and the least one of clinical variables.</summary>
    public abstract ImmutableArray<(double SlideColumn, double Clinical)> Strengths { get; }

    public int FitCount => Strengths.Length * pairs.Length;

    /// <summary>Gets the steps that L-BFGS remembers for each fit. Every site stores and hashes them in each round.</summary>
    public abstract int RememberedSteps { get; }

    /// <summary>Gets how a fold's model is made, for the methods of a report.</summary>
    public abstract string Description { get; }

    /// <summary>Gets the choice that a regression makes; null if its penalty is fixed.</summary>
    public static RidgeChoice? Of(LbfgsSpec? regression, int folds)
    {
        if (regression?.ChooseRidge is not true)
            return null;
        return regression.BlendRidge is true ? new RidgeBlend(folds) : new RidgeRing(folds);
    }

    /// <summary>Gets the two folds that a fit lacks.</summary>
    public (int First, int Second) GetLeftOut(int fit) => pairs[fit % pairs.Length];

    public (double SlideColumn, double Clinical) GetStrength(int fit) => Strengths[fit / pairs.Length];

    /// <summary>Lists the fits whose weighted sum is the model of a fold.</summary>
    /// <param name="loss">Gets a fit's loss on its first (0) or second (1) fold.</param>
    public List<(int Fit, double Weight)> ListParts(int fold, Func<int, int, double> loss)
    {
        var lacking = Enumerable.Range(0, FitCount).Where(fit => GetLeftOut(fit).First == fold || GetLeftOut(fit).Second == fold);
        var byStrength = lacking.GroupBy(fit => fit / pairs.Length).ToList();
        var weights = WeighStrengths([.. byStrength.Select(fits => fits.Sum(GetLossOnOtherFold))]);
        return [.. byStrength.SelectMany(fits => fits.Select(fit => (fit, weights[fits.Key] / fits.Count())))];

        double GetLossOnOtherFold(int fit) => loss(fit, GetLeftOut(fit).First == fold ? 1 : 0);
    }

    /// <summary>Pairs each fold with the one that is some places further round a ring.</summary>
    protected static IEnumerable<(int First, int Second)> PairInRing(int folds, int distance) =>
        Enumerable.Range(0, folds).Select(fold => (fold, (fold + distance) % folds));

    /// <summary>Turns the strengths' summed losses into weights that add up to 1.</summary>
    protected abstract double[] WeighStrengths(double[] losses);
}
