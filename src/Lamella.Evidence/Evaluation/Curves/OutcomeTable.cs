namespace Lamella.Evidence;

/// <summary>A group's outcomes by range of one output's score, from the lowest. All curves are drawn from it.</summary>
/// <param name="Ranges">The narrowest ranges that may be shown.</param>
/// <param name="Groups">The few wide ones of a calibration.</param>
internal sealed record OutcomeTable(IReadOnlyList<OutcomeRange> Ranges, IReadOnlyList<OutcomeRange> Groups)
{
    /// <summary>Groups that are closed when they reach a seventh of the patients end with about a fifth.</summary>
    public const int MaxGroups = 7;

    /// <summary>Gets the factor on the variance of a group's share.</summary>
    public double VarianceFactor { get; init; } = 1;

    public OutcomeRange All => OutcomeRange.Join(Ranges);

    /// <summary>Gets the thresholds of every decision curve. At 0, everybody is treated.</summary>
    public static IEnumerable<double> Thresholds => Enumerable.Range(0, 100).Select(percent => percent / 100.0);

    /// <summary>Draws the ROC curve, with a point at each border between two ranges.</summary>
    public ImmutableArray<PlotPoint> DrawRoc()
    {
        var all = All;
        var above = default(OutcomeRange);
        List<PlotPoint> points = [new(0, 0)];
        foreach (var range in Ranges.Skip(1).Reverse())
        {
            // A count that noise has made negative must not turn the curve back.
            above = OutcomeRange.Join([range, above]);
            var falsePositiveRate = Math.Clamp(above.Others / Math.Max(1, all.Others), points[^1].X, 1);
            var sensitivity = Math.Clamp(above.Outcomes / Math.Max(1, all.Outcomes), points[^1].Y, 1);
            points.Add(new PlotPoint(falsePositiveRate, sensitivity));
        }

        return [.. points, new(1, 1)];
    }

    /// <summary>Draws the decision curve. The net benefit is curved in the threshold, so it is calculated for each per cent.</summary>
    public IEnumerable<PlotPoint> DrawNetBenefit()
    {
        var patients = All.Patients;
        foreach (var threshold in Thresholds)
        {
            var truePositives = Ranges.Sum(range => range.Outcomes * range.GetShareFrom(threshold));
            var falsePositives = Ranges.Sum(range => range.Others * range.GetShareFrom(threshold));
            yield return new PlotPoint(threshold, RateTables.GetNetBenefit(truePositives, falsePositives, patients, threshold));
        }
    }

    /// <summary>Gets each group's observed share of the class, and its mean predicted probability.</summary>
    public IEnumerable<CalibrationGroup> DrawCalibration()
    {
        foreach (var group in Groups)
        {
            var share = RateTables.GetShare(new(group.Outcomes, group.Noise), new(group.Others, group.Noise), VarianceFactor);
            var predicted = Math.Clamp(group.MeanPrediction, 0, 1);
            yield return new CalibrationGroup(predicted, share.Mean, share.Low!.Value, share.High!.Value, (int)Math.Round(group.Patients));
        }
    }
}

/// <summary>The patients whose score lies in one range. A number is in its declared scale.</summary>
/// <param name="Outcomes">Those with the class, or the sum of their numbers.</param>
/// <param name="Predictions">The sum of their probabilities or predicted numbers.</param>
internal readonly record struct OutcomeRange(double Patients, double Outcomes, double Predictions)
{
    /// <summary>Gets its lowest probability.</summary>
    public double Start { get; init; }

    /// <summary>Gets its highest probability.</summary>
    public double End { get; init; }

    /// <summary>Gets the standard deviation of the noise on its patients with the class, and on those without it.</summary>
    public double Noise { get; init; }

    /// <summary>Gets the patients without the class.</summary>
    public double Others => Patients - Outcomes;

    public double MeanPrediction => Predictions / Patients;

    /// <summary>Joins ranges, of which there may be none. Their noise is independent.</summary>
    public static OutcomeRange Join(IEnumerable<OutcomeRange> ranges) => ranges.Aggregate(default(OutcomeRange), (sum, next) =>
        new(sum.Patients + next.Patients, sum.Outcomes + next.Outcomes, sum.Predictions + next.Predictions)
        {
            Noise = double.Hypot(sum.Noise, next.Noise),
        });

    /// <summary>
    /// Gets the share of them who are treated from a threshold. They are taken to lie evenly around their mean, as widely as the borders
    /// allow. So the lowest and the highest range do not reach to 0 and 1, where nobody is.
    /// </summary>
    public double GetShareFrom(double threshold)
    {
        if (threshold <= Start)
            return 1;
        if (threshold >= End)
            return 0;

        // Noise can give an empty range any count and any sum.
        var mean = Patients >= 1 ? Math.Clamp(MeanPrediction, Start, End) : (Start + End) / 2;
        var reach = Math.Min(mean - Start, End - mean);
        if (reach == 0)
            return threshold <= mean ? 1 : 0;
        return Math.Clamp((mean + reach - threshold) / (2 * reach), 0, 1);
    }
}
