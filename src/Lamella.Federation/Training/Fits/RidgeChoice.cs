namespace Lamella.Federation;

/// <summary>
/// Lays out the fits from which each fold of a cross-validation gets its penalties. For every strength, a fit leaves out a pair of folds.
/// A fold's model is made of the fits that lack it, and the other fold that each of them lacks judges the strength. So a fold's own
/// patients take no part in its model or in its penalties.
/// </summary>
/// <remarks>
/// The strengths are averaged by their losses. With few events, the best strength is often the best by chance, and folds that took
/// different ones would give scores on different scales. The other folds' test results must not choose, because their models trained on
/// this fold's patients.
/// </remarks>
internal sealed class RidgeChoice(int folds)
{
    /// <summary>The values of a fit after its parameters: its summed loss on the first and on the second fold that it lacks.</summary>
    public const int Losses = 2;

    public const int MinFolds = 3;

    /// <summary>The steps that L-BFGS remembers for each fit. Every site stores and hashes them in each round.</summary>
    public const int RememberedSteps = 8;

    /// <summary>A strength whose summed loss exceeds the least by this much has about 1/e of its weight.</summary>
    private const double Temperature = 3;

    /// <summary>The n of (1 + x / n)^n, which stands for e^x. Sites repeat this step, and Math.Exp differs between platforms.</summary>
    private const int Power = 16;

    /// <summary>The folds that the fits of one strength leave out.</summary>
    private readonly ImmutableArray<(int First, int Second)> pairs = ListPairs(folds);

    /// <summary>
    /// Gets the penalty for each column of the slides, and the least one of clinical variables. The first strength relies on the clinical
    /// variables, the second on the slides, the third on both.
    /// </summary>
    public ImmutableArray<(double SlideColumn, double Clinical)> Strengths { get; } = [(10, 0), (0.5, 30), (0.1, 4)];

    public int FitCount => Strengths.Length * pairs.Length;

    /// <summary>Gets how a fold's model is made, for the methods of a report.</summary>
    public string Description { get; } = "A fold\u2019s model is a weighted mean of fits that each lacked the fold and one other (nested "
        + "cross-validation). Penalties whose summed loss on these other folds exceeded the least by d had a weight proportional to "
        + $"1 / (1 + d / {Temperature * Power})^{Power}.";

    /// <summary>Gets the choice that a regression makes; null if its penalty is fixed.</summary>
    public static RidgeChoice? Of(LbfgsSpec? regression, int folds) => regression?.ChooseRidge is true ? new RidgeChoice(folds) : null;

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

    /// <summary>Pairs each fold with its four nearest. Up to five folds, these are all pairs.</summary>
    private static ImmutableArray<(int First, int Second)> ListPairs(int folds)
    {
        var near = PairInRing(folds, distance: 1).Concat(PairInRing(folds, distance: 2));
        return [.. near.DistinctBy(pair => (Math.Min(pair.First, pair.Second), Math.Max(pair.First, pair.Second)))];
    }

    /// <summary>Pairs each fold with the one that is some places further round a ring.</summary>
    private static IEnumerable<(int First, int Second)> PairInRing(int folds, int distance) =>
        Enumerable.Range(0, folds).Select(fold => (fold, (fold + distance) % folds));

    /// <summary>Turns the strengths' summed losses into weights that add up to 1.</summary>
    private static double[] WeighStrengths(double[] losses)
    {
        var least = losses.Min();
        var weights = Array.ConvertAll(losses, loss => Discount(loss - least));
        var sum = weights.Sum();
        return Array.ConvertAll(weights, weight => weight / sum);
    }

    private static double Discount(double excessLoss)
    {
        var weight = 1.0;
        for (var i = 0; i < Power; i++)
            weight /= 1 + (excessLoss / (Temperature * Power));
        return weight;
    }
}
