namespace Lamella.Evidence;

/// <summary>Derives sensitivity, specificity and predictive values from counts of calls.</summary>
/// <param name="noise">The standard deviation of the noise on each count.</param>
internal sealed class RateTables(GroupEstimates group, double noise)
{
    /// <summary>Gets the net benefit of treating from a threshold t: <c>(TP - FP t / (1 - t)) / n</c> (Vickers and Elkin 2006).</summary>
    public static double GetNetBenefit(double truePositives, double falsePositives, double patients, double threshold) =>
        (truePositives - (falsePositives * threshold / (1 - threshold))) / patients;

    /// <summary>Gets <c>some / (some + others)</c> with Wilson's 95 % interval (1927), widened for noise.</summary>
    public static MeanInterval GetShare(NoisyCount some, NoisyCount others, double varianceFactor)
    {
        // A larger variance is that of fewer patients, so the interval has the effective sample size.
        var patients = some.Patients + others.Patients;
        var p = Math.Clamp(some.Patients / patients, 0, 1);
        var wilson = Interval.OfShare(p, patients / varianceFactor);

        // Delta method: the derivatives of p by the two counts are (1 - p) / patients and -p / patients.
        var margin = Interval.Z95 * double.Hypot(some.Noise * (1 - p), others.Noise * p) / patients;
        var interval = Estimate.WidenShare(p, wilson, margin * margin);
        return new MeanInterval(p, interval.Low, interval.High);
    }

    /// <summary>Adds the rates at each of the protocol's thresholds.</summary>
    /// <param name="tables">The calls at each; null where they would set a few patients apart.</param>
    public PredictionCurves AddThresholds(PredictionCurves curves, IEnumerable<Calls?> tables)
    {
        DiagnosticRates Read(double threshold, Calls? table)
        {
            if (table is not { } calls)
                return new DiagnosticRates($"{threshold}");

            var patients = calls.TrueNegatives + calls.FalsePositives + calls.FalseNegatives + calls.TruePositives;
            var benefit = GetNetBenefit(calls.TruePositives, calls.FalsePositives, patients, threshold);
            return GetRates($"{threshold}", calls, otherClasses: 1) with { NetBenefit = benefit };
        }

        return curves with { Rates = [.. (group.Model.Analyses!.Thresholds ?? []).Zip(tables, Read)] };
    }

    /// <summary>Adds the confusion matrix, and the rates of each class against the others.</summary>
    /// <param name="cells">The patients, [true class, predicted class]; null in a column that is withheld.</param>
    public PredictionCurves AddClasses(PredictionCurves curves, IEnumerable<double?> cells)
    {
        var classes = CurveDrawing.NameClasses(group.Model.Task);
        var matrix = cells.Chunk(classes.Length).ToList();
        var byClass = matrix.Select((row, place) => group.Outcomes?[place] ?? row.Sum()!.Value).ToList();
        DiagnosticRates Read(string name, int place)
        {
            if (matrix[place][place] is not { } truePositives)
                return new DiagnosticRates(name);

            var falseNegatives = byClass[place] - truePositives;
            var falsePositives = matrix.Sum(row => row[place]!.Value) - truePositives;
            var trueNegatives = byClass.Sum() - truePositives - falseNegatives - falsePositives;
            return GetRates(name, new Calls(trueNegatives, falsePositives, falseNegatives, truePositives), classes.Length - 1);
        }

        static int? Round(double? count) => count is null ? null : (int)Math.Max(0, Math.Round(count.Value));
        var rounded = matrix.Select(row => row.Select(Round).ToImmutableArray());
        return curves with { Rates = [.. classes.Select(Read)], Confusion = [.. rounded] };
    }

    /// <summary>
    /// Adds the rates from the tallied confusion matrices. Each row adds up to the patients of its class, where these are known.
    /// </summary>
    public PredictionCurves AddTallied(PredictionCurves curves)
    {
        IEnumerable<double> counts = group.Totals.Find(ConfusionCounts.Name) ?? [];
        if (group.Outcomes is { } outcomes)
        {
            var rows = counts.Chunk(outcomes.Length).Select((row, i) => WholeCounts.Fit(row, outcomes[i % outcomes.Length]));
            counts = rows.SelectMany(row => row.Select(count => (double)count));
        }

        if (group.Model.Task is MulticlassTask)
            return AddClasses(curves, counts.Cast<double?>());
        return AddThresholds(curves, counts.Chunk(4).Select(cells => (Calls?)new Calls(cells[0], cells[1], cells[2], cells[3])));
    }

    /// <summary>Exact counts reach the smallest cell, unless they are 0.</summary>
    private MeanInterval? GetRate(NoisyCount some, NoisyCount others) =>
        some.Patients + others.Patients < (noise > 0 ? Tally.MinGroup : 1) ? null : GetShare(some, others, group.VarianceFactor);

    private DiagnosticRates GetRates(string name, Calls calls, int otherClasses)
    {
        // The variances of the cells that make up a count add up.
        var truePositives = new NoisyCount(calls.TruePositives, noise);
        var falseNegatives = new NoisyCount(calls.FalseNegatives, noise * Math.Sqrt(otherClasses));
        var falsePositives = new NoisyCount(calls.FalsePositives, noise * Math.Sqrt(otherClasses));
        var trueNegatives = new NoisyCount(calls.TrueNegatives, noise * otherClasses);
        return new DiagnosticRates(name)
        {
            Counts = noise > 0 ? null : calls,
            Sensitivity = GetRate(truePositives, falseNegatives),
            Specificity = GetRate(trueNegatives, falsePositives),
            PositivePredictiveValue = GetRate(truePositives, falsePositives),
            NegativePredictiveValue = GetRate(trueNegatives, falseNegatives),
        };
    }
}

/// <summary>A count, and the standard deviation of its noise.</summary>
internal readonly record struct NoisyCount(double Patients, double Noise);
