namespace Lamella.Evidence;

/// <summary>Derives proportions from the counts of a tally.</summary>
internal sealed class TalliedRates(TalliedFigures figures)
{
    private bool IsExact => figures.Totals.HasExactOutcomes;

    private bool HasNoise => !IsExact && figures.Totals.CountNoise > 0;

    /// <summary>Gets the noisy confusion matrices. Each row adds up to the patients of its class, where these are known.</summary>
    private ImmutableArray<double> Counts
    {
        get
        {
            var noisy = figures.Totals[ConfusionCounts.Name];
            if (figures.Outcomes is not { } outcomes)
                return noisy;
            var rows = noisy.Chunk(outcomes.Length).Select((row, i) => WholeCounts.Fit(row, outcomes[i % outcomes.Length]));
            return [.. rows.SelectMany(row => row)];
        }
    }

    /// <summary>Gets the net benefit of treating from a threshold t: <c>(TP - FP t / (1 - t)) / n</c> (Vickers and Elkin 2006).</summary>
    public static double GetNetBenefit(double truePositives, double falsePositives, double patients, double threshold) =>
        (truePositives - (falsePositives * threshold / (1 - threshold))) / patients;

    /// <summary>Gets <c>some / (some + others)</c> with Wilson's 95 % interval (1927), widened for noise; null for few patients.</summary>
    public MeanInterval? GetProportion(NoisyCount some, NoisyCount others)
    {
        const double Z = Interval.Z95;
        var patients = some.Patients + others.Patients;

        // Exact counts reach the smallest cell, unless they are 0.
        if (patients < (HasNoise ? Tally.MinGroup : 1))
            return null;

        // A larger variance is that of fewer patients, so the interval has the effective sample size.
        var p = Math.Clamp(some.Patients / patients, 0, 1);
        var wilson = Interval.OfShare(p, patients / figures.VarianceFactor);

        // Delta method: the derivatives of p by the two counts are (1 - p) / patients and -p / patients.
        var cellVariance = Math.Pow(figures.Totals.CountNoise, 2);
        var noiseVariance = cellVariance * ((some.Cells * (1 - p) * (1 - p)) + (others.Cells * p * p)) / (patients * patients);
        var interval = Estimate.WidenShare(p, wilson, Z * Z * noiseVariance);
        return new MeanInterval(p, interval.Low, interval.High);
    }

    public IEnumerable<DiagnosticRates> ReadThresholds(ImmutableArray<double> thresholds)
    {
        foreach (var (i, threshold) in thresholds.Index())
        {
            if (ReadCalls(i) is not { } calls)
            {
                yield return new DiagnosticRates($"{threshold}");
                continue;
            }

            var patients = calls.TrueNegatives + calls.FalsePositives + calls.FalseNegatives + calls.TruePositives;
            var benefit = GetNetBenefit(calls.TruePositives, calls.FalsePositives, patients, threshold);
            yield return GetRates($"{threshold}", calls, otherClasses: 1) with { NetBenefit = benefit };
        }
    }

    /// <summary>Reads each class against the others.</summary>
    public IEnumerable<DiagnosticRates> ReadClasses(ImmutableArray<string> classes)
    {
        var matrix = ReadMatrix(classes.Length);
        var patients = IsExact ? figures.Patients : Counts.Sum();
        foreach (var (c, name) in classes.Index())
        {
            if (matrix[c][c] is not { } truePositives)
            {
                yield return new DiagnosticRates(name);
                continue;
            }

            var withClass = IsExact || figures.SmallestCell > 1 ? figures.Outcomes![c] : matrix[c].Sum()!.Value;
            var falseNegatives = withClass - truePositives;
            var falsePositives = matrix.Sum(row => row[c]!.Value) - truePositives;
            var trueNegatives = patients - truePositives - falseNegatives - falsePositives;
            yield return GetRates(name, new Calls(trueNegatives, falsePositives, falseNegatives, truePositives), classes.Length - 1);
        }
    }

    public ImmutableArray<ImmutableArray<int?>> ReadConfusion(int classes)
    {
        static int? Round(double? count) => count is null ? null : (int)Math.Max(0, Math.Round(count.Value));

        return [.. ReadMatrix(classes).Select(row => row.Select(Round).ToImmutableArray())];
    }

    private double?[][] ReadMatrix(int classes)
    {
        var cells = IsExact ? figures.Plan.Exact!.Confusion!.Read(figures.Totals) : Counts.Cast<double?>();
        double?[][] matrix = [.. cells.Chunk(classes)];
        if (figures.SmallestCell == 1)
            return matrix;

        // A class that few patients were given would tell their outcomes.
        var sizes = Enumerable.Range(0, classes).Select(given => (int)matrix.Sum(row => row[given]!.Value));
        var shown = ShownCount.Hide([.. sizes], figures.SmallestCell);
        return Array.ConvertAll(matrix, row => row.Zip(shown, (count, size) => size.Value is null ? null : count).ToArray());
    }

    /// <summary>Reads the table at one of the thresholds; null if it would set a few patients apart.</summary>
    private Calls? ReadCalls(int threshold)
    {
        if (figures.SmallestCell > 1 && !new RangedPoints(figures).IsBorder(figures.Thresholds[threshold]))
            return null;
        if (!IsExact)
        {
            var cells = Counts.Slice(4 * threshold, 4);
            return new Calls(TrueNegatives: cells[0], FalsePositives: cells[1], FalseNegatives: cells[2], TruePositives: cells[3]);
        }

        var joined = figures.Plan.Exact!.Ranges!;
        if (joined.CountBelowThresholds(figures.Totals)[threshold] is not { } border)
            return null;

        var ranges = joined.Read(figures.Totals, output: 0);
        var below = ScoreRange.Join(ranges[..border]);
        var above = ScoreRange.Join(ranges[border..]);
        return new Calls(below.Others, FalsePositives: above.Others, FalseNegatives: below.Outcomes, TruePositives: above.Outcomes);
    }

    private DiagnosticRates GetRates(string name, Calls calls, int otherClasses)
    {
        var noisyCells = IsExact ? 0 : 1;
        var truePositives = new NoisyCount(calls.TruePositives, noisyCells);
        var falseNegatives = new NoisyCount(calls.FalseNegatives, noisyCells * otherClasses);
        var falsePositives = new NoisyCount(calls.FalsePositives, noisyCells * otherClasses);
        var trueNegatives = new NoisyCount(calls.TrueNegatives, noisyCells * otherClasses * otherClasses);
        return new DiagnosticRates(name)
        {
            Counts = HasNoise ? null : calls,
            Sensitivity = GetProportion(truePositives, falseNegatives),
            Specificity = GetProportion(trueNegatives, falsePositives),
            PositivePredictiveValue = GetProportion(truePositives, falsePositives),
            NegativePredictiveValue = GetProportion(trueNegatives, falseNegatives),
        };
    }
}

/// <summary>A sum of cells of a tally, each of which has noise of its own. An exact count has no such cells.</summary>
internal readonly record struct NoisyCount(double Patients, int Cells = 1);
