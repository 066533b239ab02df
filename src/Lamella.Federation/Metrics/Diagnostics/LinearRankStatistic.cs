namespace Lamella.Federation;

/// <summary>
/// The sum over patients of a value's centred rank times the centred score of the outcome (Hajek and Sidak 1967). It gives Wilcoxon's test
/// for a class, Spearman's for a number, and Peto and Peto's for a time.
/// </summary>
internal sealed class LinearRankStatistic
{
    private readonly double[] ranks;
    private readonly double[] scores;

    /// <param name="values">NaN is unknown, and gets the middle rank.</param>
    /// <param name="scores">The result of <see cref="ScoreOutcomes"/>.</param>
    public LinearRankStatistic(float[] values, double[] scores)
    {
        ranks = Rank(values);
        this.scores = scores;
        Variance = ranks.Sum(rank => rank * rank) * scores.Sum(score => score * score) / Math.Max(1, values.Length - 1);
    }

    /// <summary>Gets the variance of the sum over all orders of the outcomes. Its mean is 0.</summary>
    public double Variance { get; }

    /// <summary>Gets a score for each patient's outcome. The scores add up to 0.</summary>
    public static double[] ScoreOutcomes(TaskSpec task, float[] outcomes, float[] times, int output) => task switch
    {
        SurvivalTask => ScoreTimes(outcomes, times),
        MulticlassTask => Rank(Array.ConvertAll(outcomes, outcome => outcome == output ? 1f : 0f)),
        _ => Rank(outcomes),
    };

    /// <summary>Gets mid-ranks around 0, divided by n + 1, which weights hospitals as van Elteren (1960) does.</summary>
    public static double[] Rank(float[] values)
    {
        var known = Enumerable.Range(0, values.Length).Where(row => !float.IsNaN(values[row])).ToArray();
        var ranks = new double[values.Length];
        var below = 0;
        foreach (var tied in known.GroupBy(row => values[row]).OrderBy(rows => rows.Key))
        {
            var centred = below + ((tied.Count() - known.Length) / 2.0);
            foreach (var row in tied)
                ranks[row] = centred / (known.Length + 1);
            below += tied.Count();
        }

        return ranks;
    }

    /// <param name="order">For each patient, the patient whose outcome counts.</param>
    public double Sum(int[] order)
    {
        var sum = 0.0;
        for (var row = 0; row < ranks.Length; row++)
            sum += ranks[row] * scores[order[row]];
        return sum;
    }

    /// <summary>
    /// Gets the scores of Peto and Peto (1972): the estimated share of patients who outlive one, minus the share whom that one outlives.
    /// </summary>
    private static double[] ScoreTimes(float[] events, float[] times)
    {
        var scores = new double[events.Length];
        var atRisk = events.Length;
        var survival = 1.0;
        foreach (var tied in Enumerable.Range(0, events.Length).GroupBy(row => times[row]).OrderBy(rows => rows.Key))
        {
            // The Kaplan-Meier estimate, before and after this time.
            var before = survival;
            survival *= 1 - (tied.Sum(row => (double)events[row]) / atRisk);
            foreach (var row in tied)
                scores[row] = events[row] == 1 ? survival - (1 - before) : survival - 1;
            atRisk -= tied.Count();
        }

        return scores;
    }
}
