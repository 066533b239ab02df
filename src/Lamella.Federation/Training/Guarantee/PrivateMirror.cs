namespace Lamella.Federation;

/// <summary>
/// Learns from the training patients what the clinical columns predict of the slides' score, by least squares in noisy steps. Slides that
/// only mirror these columns would otherwise seem to add whatever the clinical model has missed of them.
/// </summary>
/// <param name="variables">The number of clinical variables.</param>
internal sealed class PrivateMirror(IScoreBlock slides, BlockFit table, int variables, PrivateOutcome outcome, StateLayout layout)
{
    /// <summary>Few gradients are longer.</summary>
    private const double MaxGradient = 1.2;

    /// <summary>After so many steps, the rate has halved. That averages the noise, and calms steps that were too long.</summary>
    private const double HalvingSteps = 4;

    private readonly Range coefficients = layout.Reserve(outcome.Outputs * (table.Width + 1));

    public IEnumerable<FitSum> Declare(int firstRound, double share) => Enumerable.Range(0, ScoreCombination.Steps).Select(step =>
        new FitSum(firstRound + step, outcome.Outputs * (table.Width + 1), share / ScoreCombination.Steps,
            "what the clinical data predict of the slides' score")
        {
            Open = OpenGradient,
            Apply = (state, total) =>
            {
                // Each variable has a variance of about 0.5 / variables, so the first step is about Newton's.
                var rate = 2 * variables / (1 + (step / HalvingSteps));
                Vectors.AddMultiple(rate * MaxGradient / outcome.CountPatients(state), total.Cells, state.AsSpan(coefficients));
            },
        });

    /// <summary>Gets the function that gives the part of each output's slide score that the clinical columns do not predict.</summary>
    public Func<FitPatient, double[]> OpenUnexplained(double[] state)
    {
        var score = slides.OpenScores(state);
        var read = OpenColumns(state);
        var byOutput = state[coefficients].Chunk(table.Width + 1).ToList();
        return patient =>
        {
            var columns = read(patient);
            return [.. score(patient).Zip(byOutput, (own, weights) => own - Vectors.Dot(weights, columns))];
        };
    }

    private Func<FitPatient, double[]> OpenColumns(double[] state)
    {
        var whiten = table.OpenWhitening(state);
        var constant = Math.Sqrt(0.25 / variables);
        return patient => [.. whiten(patient), constant];
    }

    private Func<FitPatient, double[]> OpenGradient(double[] state)
    {
        var unexplained = OpenUnexplained(state);
        var read = OpenColumns(state);
        return patient =>
        {
            var columns = read(patient);
            return [.. unexplained(patient).SelectMany(error => Vectors.Multiply(columns, error / MaxGradient))];
        };
    }
}
