namespace Lamella.Federation;

/// <summary>
/// Tallies the Brier score (1950): the mean over patients of <c>(probability - outcome)^2</c>. With several classes, a patient's squares
/// for all classes are added.
/// </summary>
internal static class BrierScore
{
    private const string Name = "brier";

    public static Tally Declare() =>
        Tally.OfSums(Name, round: 0, cells: 2, "the squared error of the probability, and its square", Sum)
            .WithExactNoise(Tally.SlightNoise).ServingCurves(OutcomeSum.Curve);

    public static Estimate Read(TallyTotals totals, int patients)
    {
        var mean = Math.Max(0, totals[Name][0] / patients);
        var varianceOfPatient = Math.Max(0, (totals[Name][1] / patients) - (mean * mean));
        var noise = totals.GetNoise(OutcomeSum.Curve, totals.SlightNoise);
        return new Estimate(mean, varianceOfPatient / patients, Math.Pow(noise / patients, 2));
    }

    private static double[] Sum(TalliedPatients patients, TallyTotals earlier)
    {
        var scored = patients.Scored;
        var errors = new double[scored.Count];
        for (var output = 0; output < scored.Outputs; output++)
        {
            foreach (var (row, probability) in scored.GetScores(output).Index())
            {
                var outcome = patients.HasEvent(row, output) ? 1 : 0;
                errors[row] += Math.Pow(probability - outcome, 2);
            }
        }

        return [errors.Sum(), errors.Sum(error => error * error)];
    }
}
