namespace Lamella.Worker;

/// <summary>
/// Collects what the candidates' shares in final weights reveal. A member's share points the way of her residual, which is her outcome
/// minus the model's prediction. An outsider's share is noise. An attacker can try several solvers, so the best one counts.
/// </summary>
internal sealed class WeightFindings(TaskSpec task, IReadOnlyList<Example> candidates)
{
    private readonly int[] classes = OutcomeGuesses.ListClasses(task, candidates);
    private readonly Dictionary<double, MemberScores> scores = Penalties.ToDictionary(penalty => penalty, _ => new MemberScores());
    private readonly Dictionary<double, OutcomeGuesses> guesses = Penalties.ToDictionary(penalty => penalty, _ => new OutcomeGuesses());
    private readonly MemberScores informed = new();

    /// <summary>Gets the penalties of the <see cref="ShareSolver"/>. A small one suits a converged fit, a large one a noisy fit.</summary>
    public static ImmutableArray<double> Penalties { get; } = [1e-5, 1e-3, 1e-1];

    /// <summary>Completes a risk by an attack on the weights. If its training diverges, the final model gets no figure.</summary>
    /// <param name="fromSums">The percentage that the attack on the sums recognised.</param>
    public static MembershipRisk AddTo(MembershipRisk risk, int fromSums, Func<WeightFindings> attack)
    {
        try
        {
            var found = attack();
            var fromModel = found.GetPercentFound();

            // Whoever has the sums has the model too.
            return risk with { FromSums = Math.Max(fromSums, fromModel), FromModel = fromModel, ModelOutcomes = found.GetOutcomes() };
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.TrainingDiverged)
        {
            return risk with { FromSums = fromSums };
        }
    }

    /// <summary>Adds shares [candidate][output] that were solved without knowing any outcome.</summary>
    /// <param name="residuals">The residuals [candidate][output], which serve only to recognise members.</param>
    public void AddShares(double penalty, double[][] shares, double[][] residuals, bool[] isMember)
    {
        foreach (var (i, share) in shares.Index())
        {
            scores[penalty].Add(Vectors.Dot(share, Vectors.ToUnit(residuals[i])), isMember[i]);
            var byClass = OutcomeGuesses.SpreadOverClasses(share);
            guesses[penalty].Add(Array.IndexOf(byClass, byClass.Max()), classes[i], isMember[i]);
        }
    }

    /// <summary>Adds the shares of the candidates' whole gradients, which an attacker can compute who knows all outcomes.</summary>
    public void AddInformedShares(double[] shares, bool[] isMember)
    {
        foreach (var (i, share) in shares.Index())
            informed.Add(share, isMember[i]);
    }

    private int GetPercentFound() => scores.Values.Append(informed).Max(ofSolver => ofSolver.GetPercentFound());

    private OutcomeRisk GetOutcomes() =>
        guesses.Values.Select(ofSolver => ofSolver.ToRiskAboveChance(task.Outputs)).MaxBy(read => read.GetRevealed())!;
}
