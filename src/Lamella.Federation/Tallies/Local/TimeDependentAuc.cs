namespace Lamella.Federation;

/// <summary>
/// Measures the cumulative/dynamic AUC (Uno et al. 2007): how often a case, who has the event by a time, has a higher score than a control,
/// who is known to be without it then. A case is weighted by the inverse of her chance to be uncensored. The variance sums each patient's
/// squared influence, also that on the weights (Blanche et al. 2013).
/// </summary>
internal static class TimeDependentAuc
{
    /// <summary>The cases, and the controls, that a figure needs.</summary>
    public const int MinPatients = 5;

    /// <returns>Null with too few cases or controls.</returns>
    public static Estimate? Measure(ScoredPatients patients, float time)
    {
        var rows = Enumerable.Range(0, patients.Count).ToList();
        var cases = rows.FindAll(row => patients.Outcome[row] == 1 && patients.Time[row] <= time);
        var controls = rows.Where(row => patients.Time[row] >= time).Except(cases).ToList();
        if (Math.Min(cases.Count, controls.Count) < MinPatients)
            return null;

        var curve = KaplanMeier.Of(patients.Time, patients.Outcome);
        var weights = Weigh(patients, cases, curve);
        double Compare(int first, int second) => (1 + patients.Scores[first].CompareTo(patients.Scores[second])) / 2.0;
        var ofCases = cases.ToDictionary(row => row, row => controls.Average(control => Compare(row, control)));
        var auc = Math.Min(1, cases.Sum(row => weights[row] * ofCases[row]));

        var influences = new double[patients.Count];
        foreach (var row in cases)
            influences[row] = weights[row] * (ofCases[row] - auc);
        var throughWeights = GetCensoringInfluences(patients, curve, influences);
        foreach (var control in controls)
            influences[control] = (cases.Sum(row => weights[row] * Compare(row, control)) - auc) / controls.Count;

        var variance = influences.Zip(throughWeights, (direct, indirect) => Math.Pow(direct + indirect, 2)).Sum();
        return new Estimate(auc, variance, NoiseVariance: 0) { ClassSizes = [(cases.Count, controls.Count)] };
    }

    /// <summary>The inverse chance to be uncensored follows <c>survival just before / at risk</c>. The weights add up to 1.</summary>
    private static Dictionary<int, double> Weigh(ScoredPatients patients, List<int> cases, ImmutableArray<SurvivalStep> curve)
    {
        var byTime = curve.Index().ToDictionary(
            step => step.Item.Time,
            step => (step.Index == 0 ? 1 : curve[step.Index - 1].Survival) / step.Item.AtRisk);
        var sum = cases.Sum(row => byTime[patients.Time[row]]);
        return cases.ToDictionary(row => row, row => byTime[patients.Time[row]] / sum);
    }

    /// <summary>
    /// A censoring at u raises the weight of every later case. With the sum B(u) of their influences, and Y(u) patients who could be
    /// censored, a patient gets <c>sum(B(u) / Y(u) * (own censoring at u - censorings at u / Y(u)))</c>.
    /// </summary>
    private static double[] GetCensoringInfluences(ScoredPatients patients, ImmutableArray<SurvivalStep> curve, double[] ofCases)
    {
        var influences = new double[patients.Count];
        var rowsByTime = Enumerable.Range(0, patients.Count).ToLookup(row => (double)patients.Time[row]);
        var later = ofCases.Sum();
        var expected = 0.0;
        foreach (var step in curve)
        {
            later -= rowsByTime[step.Time].Sum(row => ofCases[row]);
            var exposed = Math.Max(1, step.AtRisk - step.Events);
            var expectedHere = later * step.Censored / exposed / exposed;
            foreach (var row in rowsByTime[step.Time])
                influences[row] = patients.Outcome[row] == 1 ? -expected : (later / exposed) - expected - expectedHere;
            expected += expectedHere;
        }

        return influences;
    }
}
