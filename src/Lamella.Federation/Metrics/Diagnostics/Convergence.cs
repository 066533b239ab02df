namespace Lamella.Federation;

/// <summary>
/// Tells from a learning curve whether training had come to its end. A difference between models that had not says more about the learning
/// rate than about the patients.
/// </summary>
internal static class Convergence
{
    /// <summary>Share of the whole decrease that the last quarter of a finished training may still add.</summary>
    private const double LastShare = 0.05;

    /// <summary>Minimum decrease, as a share of the first loss; with less a model has hardly started to learn.</summary>
    private const double LeastDecrease = 0.02;

    /// <summary>Rounds at the end of a regression's fit, and the share of its loss by which they may still change it.</summary>
    private const int LastFitRounds = 3;
    private const double FitTolerance = 0.005;

    /// <summary>Gets whether a federated run had converged; null if no hospital reported a loss.</summary>
    public static bool? IsReached(StrategySpec strategy, IReadOnlyList<RoundOutcome> rounds)
    {
        if (rounds is [.., { IsConverged: { } hasEnded }])
            return hasEnded;
        if (!FederatedStrategies.Create(strategy).SendsGradient)
            return IsReached([.. rounds.Select(r => r.Loss)], [.. rounds.Select(r => r.HoldoutLoss)]);

        // A fit's loss is exact, so that it stops changing at the optimum, however little there was to learn. A last step that
        // went too far is taken back.
        var losses = rounds.Select(r => r.Loss).OfType<double>().ToList();
        return losses.Count == 0 ? null : losses.Count > 2 * LastFitRounds
            && Math.Max(losses.TakeLast(2).Min(), losses.SkipLast(LastFitRounds).Min()) <= (1 + FitTolerance) * losses.Min();
    }

    /// <summary>Gets whether training had converged; null if there is no curve.</summary>
    /// <param name="losses">Mean training loss of each round or pass; empty if it is not known.</param>
    /// <param name="validation">The loss on validation patients; nulls without early stopping, which ends training by itself.</param>
    public static bool? IsReached(IReadOnlyList<double?> losses, IReadOnlyList<double?> validation)
    {
        var validated = validation.OfType<double>().ToList();
        if (validated.Count > 1)
            return validated.IndexOf(validated.Min()) < validated.Count - 1 || HasLevelled(validated);
        var known = losses.OfType<double>().Where(double.IsFinite).ToList();
        return known.Count == 0 ? null : HasLevelled(known);
    }

    private static bool HasLevelled(List<double> known)
    {
        var quarter = Math.Max(1, known.Count / 4);
        if (known.Count < 3)
            return false;
        var (last, before) = (known.TakeLast(quarter).Average(), known.SkipLast(quarter).TakeLast(quarter).Average());
        var decrease = known[0] - last;
        return decrease >= LeastDecrease * Math.Abs(known[0]) && Math.Abs(before - last) <= LastShare * decrease;
    }
}
