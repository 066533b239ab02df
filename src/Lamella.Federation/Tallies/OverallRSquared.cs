namespace Lamella.Federation;

/// <summary>
/// Tallies the coefficient of determination over all patients: <c>R2 = 1 - RSS / TSS</c>, with <c>RSS = sum((y - prediction)^2)</c> and
/// <c>TSS = sum(y^2) - sum(y)^2 / n</c>. Outcomes and predictions are in the outcome's declared scale, and clipped.
/// </summary>
internal sealed class OverallRSquared(ScoreBins bins)
{
    private const string SumsName = "errors";
    private const string SquaresName = "error-squares";

    public IEnumerable<Tally> Declare()
    {
        yield return new Tally(SumsName, Round: 1, Cells: 3, Tally.SlightNoise,
            "the outcome, its square and the squared error, scaled and clipped", SumOutcomesAndErrors);
        yield return Tally.OfSums(SquaresName, round: 2, cells: 1, "the square of what the patient changes in R\u00B2",
            SumSquaredInfluences);
    }

    /// <summary>Reads the figure; null if too few patients stand behind it, or their outcomes hardly differ.</summary>
    public static Estimate? Read(TallyTotals totals, int minimumCell)
    {
        var (mean, totalSquares, unexplained) = ReadSums(totals);
        if (ScoreBins.CountPatients(totals) < Math.Max(2, minimumCell))
            return null;
        if (totalSquares < Tally.MinSignal * totals.SumNoise)
            return null;

        // Infinitesimal jackknife: the variance is the sum of the patients' squared influences.
        var squaresNoise = totals.GetNoise(SquaresName, Tally.SumNoise);
        var samplingVariance = Math.Max(totals[SquaresName][0], squaresNoise) / (totalSquares * totalSquares);

        // Delta method. With u = RSS / TSS, the derivatives of u, times TSS, are 1 by RSS, -u by sum(y^2), 2 u mean by sum(y), and
        // -u mean^2 by n.
        var noise = totals.GetNoise(SumsName, Tally.SlightNoise);
        var fromSums = noise * noise * (1 + (unexplained * unexplained * (1 + (4 * mean * mean))));
        var fromCount = Math.Pow(totals.GetNoise(ScoreBins.Patients, declared: 0) * unexplained * mean * mean, 2);
        var noiseVariance = (fromSums + fromCount) / (totalSquares * totalSquares);
        return new Estimate(Math.Min(1, 1 - unexplained), samplingVariance, noiseVariance);
    }

    /// <summary>Reads the mean squared error, in the outcome's declared scale.</summary>
    public static double ReadMeanSquaredError(TallyTotals totals) => Math.Max(0, totals[SumsName][2]) / ScoreBins.CountPatients(totals);

    /// <summary>Reads the mean outcome, TSS, and RSS / TSS.</summary>
    private static (double Mean, double TotalSquares, double Unexplained) ReadSums(TallyTotals totals)
    {
        var patients = ScoreBins.CountPatients(totals);
        var outcomeSum = totals[SumsName][0];
        var outcomeSquares = totals[SumsName][1];
        var residualSquares = totals[SumsName][2];
        var totalSquares = Math.Max(Tally.SumNoise, outcomeSquares - (outcomeSum * outcomeSum / patients));
        return (outcomeSum / patients, totalSquares, residualSquares / totalSquares);
    }

    private double[] SumOutcomesAndErrors(TalliedPatients patients, TallyTotals earlier)
    {
        var rows = ListErrors(patients.Scored).ToList();
        return [rows.Sum(row => row.Outcome), rows.Sum(row => row.Outcome * row.Outcome), rows.Sum(row => row.SquaredError)];
    }

    private double[] SumSquaredInfluences(TalliedPatients patients, TallyTotals earlier)
    {
        var sums = ReadSums(earlier);
        var squares = 0.0;
        foreach (var (outcome, squaredError) in ListErrors(patients.Scored))
        {
            // The derivative of RSS / TSS by the patient's case weight, times TSS.
            var influence = squaredError - (sums.Unexplained * Math.Pow(outcome - sums.Mean, 2));
            squares += Math.Pow(influence, 2);
        }

        return [squares];
    }

    private IEnumerable<(double Outcome, double SquaredError)> ListErrors(ScoredPatients patients)
    {
        for (var i = 0; i < patients.Count; i++)
        {
            var outcome = bins.Scale(patients.Outcome[i]);
            var prediction = bins.Scale(patients.Scores[i]);
            yield return (outcome, Math.Pow(outcome - prediction, 2));
        }
    }
}
