namespace Lamella.Worker;

/// <summary>
/// Finds how sites measure the same patients differently, as ComBat does (Johnson, Li and Rabinovic 2007). What the outcome explains is set
/// aside first, so that sites with more severe cases keep their higher values. It needs counts, sums and sums of squares by site and
/// outcome.
/// </summary>
internal static class Harmoniser
{
    private const int MaxSteps = 200;

    /// <summary>Gets the sums that harmonise each site's inputs: clinical numbers and features of tiles are two sets of columns.</summary>
    public static IEnumerable<ColumnSums> TotalsOf(StudyProtocol protocol, IReadOnlyList<SiteData> sites)
    {
        var numbers = protocol.Inputs.Standardise == Standardisation.Harmonised ? CovariateLayout.Numbers(protocol).Length : 0;
        IReadOnlyList<ColumnSums> Of(Range columns) =>
            TotalsOf([.. sites.Select(s => s.SumsByOutcome.Select(o => o.Slice(columns)).ToImmutableArray())]);
        return Of(..numbers).Zip(Of(numbers..), (clinical, tiles) => clinical.Append(tiles));
    }

    /// <summary>Gets the sums that all patients would have if they had been measured at each site; they scale the site's columns.</summary>
    /// <param name="sites">
    /// The sums of each site's training patients by outcome. A site with a single element only tests, and keeps its own sums.
    /// </param>
    public static IReadOnlyList<ColumnSums> TotalsOf(IReadOnlyList<ImmutableArray<ColumnSums>> sites)
    {
        var training = sites.Where(s => s.Length > 1).ToList();
        var columns = Enumerable.Range(0, sites[0][0].Count.Length).Select(c => new HarmonisedColumn(training, c)).ToList();
        return [.. sites.Select(s => s.Length > 1 ? TotalsOf(columns, training.IndexOf(s)) : s[0])];
    }

    private static ColumnSums TotalsOf(List<HarmonisedColumn> columns, int site)
    {
        var measured = columns.Where(c => c.Deviation > 0 && c.Patients[site] > 0).ToList();
        var (shifts, scales) = (Moments(measured, c => c.ShiftOf(site)), Moments(measured, c => c.Scales[site]));
        var totals = columns.ConvertAll(column =>
        {
            var patients = (long)column.Patients.Sum();
            if (column.Deviation == 0 || column.Patients[site] == 0)
                return (patients, patients == 0 ? 0 : column.Means[site], 0);
            var (shift, scale) = Shrink(column.Patients[site], column.ShiftOf(site), column.Scales[site], shifts, scales);
            return (Patients: patients, Mean: column.Mean + (column.Deviation * shift), Variance: column.Spread * column.Spread * scale);
        });
        return new ColumnSums([.. totals.Select(t => t.Patients)], [.. totals.Select(t => t.Patients * t.Mean)],
            [.. totals.Select(t => t.Patients * (t.Variance + (t.Mean * t.Mean)))]);
    }

    /// <summary>
    /// Moves a site's shift and scale of a column towards those of its other columns, the more the fewer patients it has: posterior means
    /// under a normal and an inverse gamma prior.
    /// </summary>
    private static (double Shift, double Scale) Shrink(double patients, double shift, double scale, (double Mean, double Variance) shifts,
        (double Mean, double Variance) scales)
    {
        if (shifts.Variance <= 0 || scales.Variance <= 0)
            return (shift, scale);
        var (squared, mean) = (scales.Mean * scales.Mean, shifts.Mean);
        var (shape, rate) = ((squared / scales.Variance) + 2, scales.Mean * ((squared / scales.Variance) + 1));
        var (moved, variance) = (shift, scale);
        for (var step = 0; step < MaxSteps; step++)
        {
            moved = ((patients * shifts.Variance * shift) + (variance * mean)) / ((patients * shifts.Variance) + variance);
            variance = (rate + (patients * (scale + Math.Pow(shift - moved, 2)) / 2)) / ((patients / 2) + shape - 1);
        }

        return (moved, variance);
    }

    private static (double Mean, double Variance) Moments(List<HarmonisedColumn> columns, Func<HarmonisedColumn, double> valueOf)
    {
        var spread = Spread.Of(columns.Select(c => (double?)valueOf(c)));
        return (spread.Mean ?? 0, Math.Pow(spread.Deviation ?? 0, 2));
    }
}
