namespace Lamella.Federation;

/// <summary>
/// Tallies the Brier score (1950): the mean over patients of <c>(probability - outcome)^2</c>. With several classes, a patient's squares
/// for all classes are added.
/// </summary>
internal static class BrierScore
{
    private const string Name = "brier";

    public static Tally Declare() =>
        new(Name, Round: 0, Cells: 2, Tally.SlightNoise, "the squared error of the probability, and its square", Sum);

    public static Estimate Read(TallyTotals totals, int patients)
    {
        var mean = Math.Max(0, totals[Name][0] / patients);
        var varianceOfPatient = Math.Max(0, (totals[Name][1] / patients) - (mean * mean));
        var noise = totals.GetNoise(Name, Tally.SlightNoise);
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
