namespace Lamella.Federation;

/// <summary>A named metric.</summary>
internal sealed class Metric
{
    private readonly Func<ScoredPatients, Statistic> prepare;
    private readonly Func<ScoredPatients, double[]>? slopes;

    /// <param name="slopes">Gets the derivative by each patient's weight; a task's first metric has it.</param>
    internal Metric(string name, Func<ScoredPatients, Statistic> prepare, Func<ScoredPatients, double[]>? slopes = null)
    {
        Name = name;
        this.prepare = prepare;
        this.slopes = slopes;
    }

    /// <summary>Gets the name in results, e.g. <c>auc</c>; see <see cref="MetricNames"/>.</summary>
    public string Name { get; }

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
        var weights = WeighGroups(patients);
        var totalWeight = groups.Sum(group => weights[group.Rows.Key]);
        var all = new double[patients.Count];
        foreach (var (row, slope) in groups.SelectMany(g => g.Rows.Zip(slopes!(g.Patients))))
            all[row] = weights[patients.Groups[row]] * slope / totalWeight;
        return all;
    }

    /// <summary>
    /// Gets each group's weight in the mean. If a hospital has folds without a value, its other folds weigh more, so that all hospitals
    /// count the same.
    /// </summary>
    private Dictionary<int, double> WeighGroups(ScoredPatients patients)
    {
        var groups = Enumerable.Range(0, patients.Count).ToLookup(row => patients.Groups[row]);
        var weights = groups.ToDictionary(group => group.Key, _ => 1.0);
        if (patients.HospitalOfGroup is not { } hospitals)
            return weights;

        var defined = groups.Where(group => Compute(patients.Take([.. group])) is not null).Select(group => group.Key).ToList();
        var folds = defined.CountBy(group => hospitals[group]).ToDictionary();
        foreach (var group in defined)
            weights[group] = (double)folds.Values.Max() / folds[hospitals[group]];
        return weights;
    }

    private Statistic MeanOverGroups(ScoredPatients patients)
    {
        var groups = Enumerable.Range(0, patients.Count).GroupBy(row => patients.Groups[row]).OrderBy(f => f.Key)
            .Select(f => (Rows: f.ToArray(), Counts: new int[f.Count()], Statistic: prepare(patients.Take([.. f])))).ToArray();
        double[] weights = [.. WeighGroups(patients).OrderBy(group => group.Key).Select(group => group.Value)];
        var values = new double?[groups.Length];
        return counts =>
        {
            var sum = 0.0;
            var totalWeight = 0.0;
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
                if (values[f] is not { } value)
                    continue;
                sum += weights[f] * value;
                totalWeight += weights[f];
            }

            return totalWeight == 0 ? null : sum / totalWeight;
        };
    }
}
