namespace Lamella.Federation;

/// <summary>
/// Tallies a least-squares regression of a numeric outcome y, in its declared spreads, with an intercept for each hospital. With
/// <c>V = inverse(X'X)</c>, the coefficients are <c>b = V X'y</c>. Their covariance is <c>V (y'y - b'X'y) / degrees of freedom</c>.
/// </summary>
internal sealed class LinearFit(string name, int round, int width, ScoreBins bins,
    Func<TalliedPatients, TallyTotals, List<double[]>> listDesignRows) : IScoreFit
{
    private readonly string squaresName = $"{name}-squares";
    private readonly string freedomName = $"{name}-freedom";

    public IEnumerable<Tally> Declare()
    {
        yield return Tally.OfSums(name, round, NewtonStep.CountCells(width), "a share in the regression of the outcome on the slide score",
            (patients, earlier) => LeastSquares.Sum(listDesignRows(patients, earlier), ScaleOutcomes(patients), width));
        yield return Tally.OfSums(squaresName, round, cells: 1, "the squared distance of the outcome from the hospital's mean",
            (patients, _) => [LeastSquares.Centre(ScaleOutcomes(patients)).Sum(y => y * y)]);

        // The hospital's intercept takes one degree of freedom.
        yield return Tally.OfCounts(freedomName, round, cells: 1, "1, if the patient is tested",
            (patients, _) => [Math.Max(0, patients.Scored.Count - 1)]);
    }

    public Estimate? ReadFirst(TallyTotals totals, double varianceFactor)
    {
        var equations = new NewtonStep(totals[name], width).DampNuisanceTerms();
        var freedom = totals[freedomName][0] - width;
        if (freedom < Tally.MinGroup || equations.Invert(-Tally.MinSignal * totals.SumNoise) is null)
            return null;

        var inverse = equations.Invert()!;
        var coefficients = equations.Solve(inverse);
        var explained = NewtonStep.Dot(coefficients, equations.Gradient);
        var residualVariance = Math.Max(totals.SumNoise, totals[squaresName][0] - explained) / freedom;

        // Noise of variance s^2 on X'y and on X'X gives the coefficients the covariance s^2 (1 + b'b) V^2.
        var gradientNoise = Math.Pow(totals.SumNoise, 2) * (1 + NewtonStep.Dot(coefficients, coefficients));
        var noiseVariance = gradientNoise * NewtonStep.Dot(inverse[0], inverse[0]);
        return new Estimate(coefficients[0], residualVariance * inverse[0][0], noiseVariance) { VarianceFactor = varianceFactor };
    }

    private double[] ScaleOutcomes(TalliedPatients patients) => Array.ConvertAll(patients.Scored.Outcome, bins.Scale);
}
