namespace Lamella.Federation;

/// <summary>
/// Fixes the scores at which further risk groups begin, on the out-of-fold scores of the patients who train. The released model is the
/// mean of the folds' models, so its scores have the same scale. No cut-off is a patient's score: it follows from noisy totals, or lies
/// between two scores.
/// </summary>
/// <param name="groups">The number of risk groups.</param>
internal sealed class RiskCuts(StudyProtocol model, FoldScale score, int groups)
{
    private const int MinDecimals = 2, NoisyDecimals = 3, MaxDecimals = 15;

    /// <summary>The quantiles of the normal distribution that give two, three and four equal groups.</summary>
    private readonly double[] borders = groups switch
    {
        2 => [0],
        3 => [-0.4307, 0.4307],
        _ => [-0.6745, 0, 0.6745],
    };

    /// <summary>Gets whether held-out patients are divided at the model's cut-offs, and not at their own.</summary>
    public bool AreKept => model.Analyses!.KeepsRiskCuts && (!model.IsEvaluation || model.Analyses.RiskCuts is not null);

    /// <summary>Divides scores into equal groups. Equal scores stay together, which can leave fewer cut-offs.</summary>
    public static ImmutableArray<double> DivideEqually(float[] scores, int groups)
    {
        if (scores.Length == 0)
            return [];

        var sorted = scores.Order().ToList();
        var starts = Enumerable.Range(1, groups - 1).Select(group => sorted[group * sorted.Count / groups]).Distinct();
        return [.. starts.Where(start => start > sorted[0]).Select(start => RoundBetween(sorted.FindLast(s => s < start), start))];
    }

    public bool AreKeptIn(TallyTotals totals) => totals.Development is not null && AreKept;

    /// <summary>Reads the model's cut-offs for a group; null for held-out patients who are cut again.</summary>
    public ImmutableArray<double>? Read(TallyTotals totals)
    {
        if (totals.Development is null)
            return Find(totals);
        if (!AreKept)
            return null;
        return model.IsEvaluation ? model.Analyses!.RiskCuts : Find(totals.Development);
    }

    /// <summary>Gets each patient's group, from 0 for the lowest risk.</summary>
    public IEnumerable<int> Divide(TalliedPatients patients, TallyTotals totals)
    {
        if (!AreKeptIn(totals) && totals is { Patients: null, IsExact: false })
            return score.Standardise(patients, totals).Select(risk => borders.Count(border => risk >= border));

        var cuts = Read(totals) ?? Find(totals);
        return patients.Scored.Scores.Select(risk => cuts.Count(cut => risk >= cut));
    }

    /// <summary>Finds a short number that lies strictly between two scores.</summary>
    private static double RoundBetween(double low, double high)
    {
        var middle = (low + high) / 2;
        var rounded = Enumerable.Range(MinDecimals, MaxDecimals - MinDecimals).Select(decimals => Math.Round(middle, decimals) + 0.0);
        return rounded.FirstOrDefault(cut => (float)cut > low && (float)cut < high, middle);
    }

    /// <summary>Finds the scores that divide a group's own patients about equally.</summary>
    private ImmutableArray<double> Find(TallyTotals totals)
    {
        if (totals.Patients is { } patients)
            return DivideEqually(patients.Scored.Scores, groups);
        if (totals.IsExact)
            return model.Plan.Methods[0].Tally!.Exact!.Survival!.ReadCuts(totals);
        return [.. borders.Select(border => Math.Round(score.Restore(border, totals), NoisyDecimals) + 0.0).Distinct()];
    }
}
