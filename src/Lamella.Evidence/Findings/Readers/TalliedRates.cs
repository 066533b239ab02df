namespace Lamella.Evidence;

/// <summary>Derives proportions from the noisy counts of a tally.</summary>
internal sealed class TalliedRates(TalliedFigures figures)
{
    /// <summary>Gets the confusion matrices. Each row adds up to the patients of its class, where these are known.</summary>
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
        if (patients < Tally.MinGroup)
            return null;

        // A larger variance is that of fewer patients, so n is the effective sample size.
        var p = Math.Clamp(some.Patients / patients, 0, 1);
        var n = patients / figures.VarianceFactor;
        var denominator = 1 + (Z * Z / n);
        var centre = (p + (Z * Z / (2 * n))) / denominator;
        var halfWidth = Z / denominator * Math.Sqrt((p * (1 - p) / n) + (Z * Z / (4 * n * n)));

        // Delta method: the derivatives of p by the two counts are (1 - p) / patients and -p / patients.
        var cellVariance = Math.Pow(figures.Totals.CountNoise, 2);
        var noiseVariance = cellVariance * ((some.Cells * (1 - p) * (1 - p)) + (others.Cells * p * p)) / (patients * patients);
        var interval = Estimate.WidenShare(p, new Interval(centre - halfWidth, centre + halfWidth), Z * Z * noiseVariance);
        return new MeanInterval(p, interval.Low, interval.High);
    }

    public IEnumerable<DiagnosticRates> ReadThresholds(ImmutableArray<double> thresholds)
    {
        foreach (var (i, threshold) in thresholds.Index())
        {
            var cells = Counts.Slice(4 * i, 4);
            var calls = new Calls(TrueNegatives: cells[0], FalsePositives: cells[1], FalseNegatives: cells[2], TruePositives: cells[3]);
            var benefit = GetNetBenefit(calls.TruePositives, calls.FalsePositives, cells.Sum(), threshold);
            yield return GetRates($"{threshold}", calls, otherClasses: 1) with { NetBenefit = benefit };
        }
    }

    /// <summary>Reads each class against the others.</summary>
    public IEnumerable<DiagnosticRates> ReadClasses(ImmutableArray<string> classes)
    {
        var matrix = Counts.Chunk(classes.Length).ToArray();
        foreach (var (c, name) in classes.Index())
        {
            var truePositives = matrix[c][c];
            var falseNegatives = matrix[c].Sum() - truePositives;
            var falsePositives = matrix.Sum(row => row[c]) - truePositives;
            var trueNegatives = Counts.Sum() - truePositives - falseNegatives - falsePositives;
            yield return GetRates(name, new Calls(trueNegatives, falsePositives, falseNegatives, truePositives), classes.Length - 1);
        }
    }

    public ImmutableArray<ImmutableArray<int>> ReadConfusion(int classes)
    {
        var whole = Counts.Select(count => (int)Math.Max(0, Math.Round(count)));
        return [.. whole.Chunk(classes).Select(row => row.ToImmutableArray())];
    }

    private DiagnosticRates GetRates(string name, Calls calls, int otherClasses)
    {
        var truePositives = new NoisyCount(calls.TruePositives);
        var falseNegatives = new NoisyCount(calls.FalseNegatives, Cells: otherClasses);
        var falsePositives = new NoisyCount(calls.FalsePositives, Cells: otherClasses);
        var trueNegatives = new NoisyCount(calls.TrueNegatives, Cells: otherClasses * otherClasses);
        return new DiagnosticRates(name)
        {
            Sensitivity = GetProportion(truePositives, falseNegatives),
            Specificity = GetProportion(trueNegatives, falsePositives),
            PositivePredictiveValue = GetProportion(truePositives, falsePositives),
            NegativePredictiveValue = GetProportion(trueNegatives, falseNegatives),
        };
    }

    private readonly record struct Calls(double TrueNegatives, double FalsePositives, double FalseNegatives, double TruePositives);
}

/// <summary>A sum of cells of a tally, each of which has noise of its own.</summary>
internal readonly record struct NoisyCount(double Patients, int Cells = 1);
