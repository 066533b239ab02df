namespace Lamella.Evidence;

/// <summary>Derives curves and proportions from the counts of a tally. Counts stay as they are, and only results are clipped.</summary>
internal sealed class TalliedCurves(TalliedFigures figures)
{
    private readonly ScoreBins bins = figures.Plan.Bins;
    private readonly TallyTotals totals = figures.Totals;

    /// <summary>Gets whether all hospitals share the borders of the bins. Without masks each divides its own scores.</summary>
    public bool HasBorders => figures.Tally.Summed > 0;

    /// <summary>Gets the ROC curve of an output, with a point at each border between two bins.</summary>
    public (double X, double Y)[] GetRoc(int output)
    {
        var (table, x, y) = (TableOf(output), 0.0, 0.0);
        double Rise(double before, bool isEvent, int from) =>
            Math.Clamp(Count(table, isEvent, from, table.Bins) / table.Count(isEvent), before, 1);
        return [(0, 0),
            .. Enumerable.Range(1, table.Bins - 1).Reverse().Select(from => (x = Rise(x, false, from), y = Rise(y, true, from))), (1, 1)];
    }

    /// <summary>Gets the share of positive patients, and the net benefit at each border between two bins.</summary>
    public (double Positives, (double X, double Y)[] Points) GetBenefit()
    {
        var table = TableOf(0);
        var all = table.Count(true) + table.Count(false);
        return (table.Count(true) / all, [.. from first in Enumerable.Range(1, table.Bins - 1)
            let threshold = ProbabilityAt(0, first)
            select (threshold,
                GetBenefit(Count(table, true, first, table.Bins), Count(table, false, first, table.Bins), threshold) / all)]);
    }

    public static double GetBenefit(double truePositives, double falsePositives, double threshold) =>
        truePositives - (falsePositives * threshold / (1 - threshold));

    /// <summary>Gets about five groups of patients by their predicted probability.</summary>
    public ImmutableArray<CalibrationGroup> GetCalibration(int output) =>
    [
        .. from range in Divide(TableOf(output))
           let table = TableOf(output)
           let positives = Count(table, true, range.From, range.To)
           let patients = positives + Count(table, false, range.From, range.To)
           let share = GetShare(positives, patients - positives, range.To - range.From)
           where share is not null
           let predicted = Sum(range, bin => bins.ReadSums(totals, output, bin).Predicted) / patients
           select new CalibrationGroup(!HasBorders ? Math.Clamp(predicted, 0, 1)
                : Math.Clamp(predicted, ProbabilityAt(output, range.From), ProbabilityAt(output, range.To)),
               share.Mean, share.Low!.Value, share.High!.Value, (int)Math.Round(patients)),
    ];

    /// <summary>Gets the mean prediction and outcome of about five groups, in the outcome's declared scale.</summary>
    public IEnumerable<(double Predicted, double Measured)> GetMeans() =>
        from range in Divide(TableOf(0))
        let patients = Count(TableOf(0), true, range.From, range.To) + Count(TableOf(0), false, range.From, range.To)
        where patients >= Tally.MinGroup
        select (Sum(range, bin => bins.ReadSums(totals, 0, bin).Predicted) / patients,
            Sum(range, bin => bins.ReadSums(totals, 0, bin).Measured) / patients);

    /// <summary>Gets a proportion with its 95 % interval (Wilson 1927), widened for noise; null for too few patients.</summary>
    /// <param name="cells">The cells in each of the two counts.</param>
    public MeanInterval? GetShare(double some, double others, int cells)
    {
        const double Z = Interval.Z95;
        if (some + others < Tally.MinGroup)
            return null;
        var (share, n) = (Math.Clamp(some / (some + others), 0, 1), (some + others) / figures.Overlap);
        var centre = (share + (Z * Z / (2 * n))) / (1 + (Z * Z / n));
        var half = Z / (1 + (Z * Z / n)) * Math.Sqrt((share * (1 - share) / n) + (Z * Z / (4 * n * n)));
        var noise = cells * Math.Pow(Z * totals.CountNoise / (some + others), 2) * ((share * share) + ((1 - share) * (1 - share)));
        double Widen(double end) => Math.Sqrt(((end - share) * (end - share)) + noise);
        return new MeanInterval(share, Math.Max(0, share - Widen(centre - half)), Math.Min(1, share + Widen(centre + half)));
    }

    private static double Sum((int From, int To) range, Func<int, double> value) =>
        Enumerable.Range(range.From, range.To - range.From).Sum(value);

    private static double Count(PairTable table, bool isEvent, int from, int to) => Sum((from, to), bin => table[0, isEvent, bin]);

    /// <summary>Joins neighbouring bins until each group has about a fifth of the patients, and enough to be shown.</summary>
    private static List<(int From, int To)> Divide(PairTable table)
    {
        double Patients(int from, int to) => Count(table, true, from, to) + Count(table, false, from, to);
        var (ranges, least, from) = (new List<(int From, int To)>(), Math.Max(Tally.MinGroup, Patients(0, table.Bins) / 7), 0);
        for (var to = 1; to <= table.Bins; to++)
        {
            if (to < table.Bins && (Patients(from, to) < least || Patients(to, table.Bins) < least))
                continue;
            ranges.Add((from, to));
            from = to;
        }

        return ranges;
    }

    private PairTable TableOf(int output) => bins.ReadTable(totals, totals, output);

    private double ProbabilityAt(int output, int border) => 1 / (1 + Math.Exp(-bins.GetScale(totals, output).ValueAt(border)));
}
