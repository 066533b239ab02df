namespace Lamella.Federation;

/// <summary>A named metric.</summary>
public sealed class Metric
{
    private readonly Func<ScoredPatients, Statistic> prepare;
    private readonly Func<ScoredPatients, double[]>? slopes;

    /// <param name="slopes">Gets the derivative by each patient's weight; a task's first metric has it.</param>
    internal Metric(string name, bool higherIsBetter, Func<ScoredPatients, Statistic> prepare,
        Func<ScoredPatients, double[]>? slopes = null)
    {
        Name = name;
        HigherIsBetter = higherIsBetter;
        this.prepare = prepare;
        this.slopes = slopes;
    }

    /// <summary>Gets the name in results, e.g. <c>auc</c>; see <see cref="MetricNames"/>.</summary>
    public string Name { get; }

    /// <summary>Gets whether a larger value means a better model.</summary>
    public bool HigherIsBetter { get; }

    /// <summary>
    /// Prepares the metric for these patients; it is undefined (null) without patients, or if a value is not finite. Where patients
    /// are in groups, it is the mean over those groups in which it is defined.
    /// </summary>
    public Statistic Prepare(ScoredPatients patients) =>
        patients.Count == 0 || !patients.AllFinite ? static _ => null
        : patients.Groups.Length == 0 ? prepare(patients)
        : MeanOverGroups(patients);

    /// <summary>Computes the metric over all patients; null if undefined.</summary>
    public double? Compute(ScoredPatients patients)
    {
        var ones = new int[patients.Count];
        Array.Fill(ones, 1);
        return Prepare(patients)(ones);
    }

    /// <summary>Gets the derivative by each patient's weight; null if the metric is undefined.</summary>
    internal double[]? GetSlopes(ScoredPatients patients)
    {
        if (Compute(patients) is null)
            return null;
        if (patients.Groups.Length == 0)
            return slopes!(patients);
        var groups = Enumerable.Range(0, patients.Count).GroupBy(row => patients.Groups[row])
            .Select(rows => (Rows: rows, Patients: patients.Take([.. rows]))).Where(g => Compute(g.Patients) is not null).ToList();
        var all = new double[patients.Count];
        foreach (var (row, slope) in groups.SelectMany(g => g.Rows.Zip(slopes!(g.Patients))))
            all[row] = slope / groups.Count;
        return all;
    }

    private Statistic MeanOverGroups(ScoredPatients patients)
    {
        var groups = Enumerable.Range(0, patients.Count).GroupBy(row => patients.Groups[row]).OrderBy(f => f.Key)
            .Select(f => (Rows: f.ToArray(), Counts: new int[f.Count()], Statistic: prepare(patients.Take([.. f])))).ToArray();
        var values = new double?[groups.Length];
        return counts =>
        {
            var sum = 0.0;
            var defined = 0;
            for (var f = 0; f < groups.Length; f++)
            {
                // Most calls change the counts of one patient, and so of one group.
                var (rows, own, statistic) = groups[f];
                var isKnown = true;
                for (var i = 0; i < rows.Length; i++)
                {
                    isKnown &= own[i] == counts[rows[i]];
                    own[i] = counts[rows[i]];
                }

                if (!isKnown)
                    values[f] = statistic(own);
                sum += values[f] ?? 0;
                defined += values[f] is null ? 0 : 1;
            }

            return defined == 0 ? null : sum / defined;
        };
    }
}
