namespace Lamella.Federation;

/// <summary>
/// Lays out the fits from which each fold of a cross-validation chooses its penalties. For every strength, the folds form a ring, and a
/// fit leaves out two neighbours. A fold's model is the mean of the two fits that lack it, and the other fold that each of them lacks
/// chooses the strength. So a fold's own patients take no part in its model or in its choice.
/// </summary>
internal static class RidgeChoice
{
    /// <summary>The values of a fit after its parameters: its summed loss on the first and on the second fold that it lacks.</summary>
    public const int Losses = 2;

    public const int MinFolds = 3;

    /// <summary>
    /// Gets the penalty for each column of the slides, and the least one of clinical variables. The first all but removes the slides,
    /// and the last the clinical variables.
    /// </summary>
    public static ImmutableArray<(double SlideColumn, double Clinical)> Strengths { get; } = [(30, 0), (1, 0), (0.1, 0), (0.3, 100)];

    /// <summary>Gets the two folds that a fit lacks.</summary>
    public static (int First, int Second) GetLeftOut(int fit, int folds) => (fit % folds, (fit + 1) % folds);

    /// <summary>Gets the two fits whose mean is the model of a fold.</summary>
    /// <param name="loss">Gets a fit's loss on its first (0) or second (1) fold.</param>
    public static (int First, int Second) Choose(int fold, int folds, Func<int, int, double> loss) => Enumerable.Range(0, Strengths.Length)
        .Select(strength => (First: (strength * folds) + fold, Second: (strength * folds) + ((fold + folds - 1) % folds)))
        .MinBy(fits => loss(fits.First, 1) + loss(fits.Second, 0));
}
