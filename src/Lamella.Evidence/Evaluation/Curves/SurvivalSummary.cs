namespace Lamella.Evidence;

/// <summary>
/// Sums up the survival of a group: its median, and how well the model has predicted it. Between hospitals, all of it follows from the
/// risk groups as the report shows them, so it tells nothing that the report withholds.
/// </summary>
internal static class SurvivalSummary
{
    /// <summary>Adds it to a group's findings. A group without survival curves stays as it is.</summary>
    public static GroupFindings Add(GroupFindings group, EffectFindings? effects)
    {
        if (effects is not { Curves.IsEmpty: false })
            return group;

        var curves = group.Curves with
        {
            CalibrationSlope = ReadSlope(effects),
            IsSlopeOfGroups = true,
            ObservedExpected = CompareEvents(effects),
        };
        return group with { Curves = curves, MedianSurvival = FindMedian(effects.Curves) };
    }

    /// <summary>Compares the events of all risk groups with the expected ones; empty without a calibration.</summary>
    public static ImmutableArray<ObservedExpected> CompareEvents(EffectFindings effects) =>
        effects.Calibration is { } calibration ? [CompareEvents(calibration)] : [];

    /// <summary>Takes it from a group whose curves are withheld.</summary>
    public static GroupFindings Remove(GroupFindings group) => group with
    {
        Curves = group.Curves with { CalibrationSlope = null, IsSlopeOfGroups = false, ObservedExpected = [] },
        MedianSurvival = null,
        CalibrationByHospital = null,
    };

    /// <summary>Finds when the mean of some curves, weighted by their patients, falls to one half; null if one ends before.</summary>
    public static double? FindMedian(IReadOnlyList<RiskCurve> curves)
    {
        var patients = curves.Sum(curve => curve.Size.Patients);
        var end = curves.Min(curve => curve.KnownUntil);
        var times = curves.SelectMany(curve => curve.Points).Select(point => point.Time).Where(time => time <= end).Distinct().Order();
        double GetMean(Func<RiskCurve, double> survival) => curves.Sum(curve => curve.Size.Patients * survival(curve)) / patients;

        var previous = (Time: 0.0, Survival: 1.0);
        foreach (var time in times)
        {
            // A curve is linear between its points, and can drop at one.
            var arriving = GetMean(curve => GetSurvival(curve, time, isAfter: false));
            if (arriving <= 0.5)
                return double.Lerp(previous.Time, time, (previous.Survival - 0.5) / (previous.Survival - arriving));

            previous = (time, GetMean(curve => GetSurvival(curve, time, isAfter: true)));
            if (previous.Survival <= 0.5)
                return time;
        }

        return null;
    }

    /// <param name="isAfter">Whether the events at that very time count.</param>
    private static double GetSurvival(RiskCurve curve, double time, bool isAfter)
    {
        var reached = curve.Points.Where(point => point.Time == time).ToList();
        if (reached.Count > 0)
            return (isAfter ? reached[^1] : reached[0]).Survival;

        var before = curve.Points.Last(point => point.Time < time);
        if (curve.Points[^1].Time < time)
            return before.Survival;
        var after = curve.Points.First(point => point.Time > time);
        return double.Lerp(before.Survival, after.Survival, (time - before.Time) / (after.Time - before.Time));
    }

    /// <summary>Joins the risk groups. They are independent, so their variances add up.</summary>
    private static ObservedExpected CompareEvents(SurvivalCalibration calibration)
    {
        var groups = calibration.Groups;
        double patients = groups.Sum(group => group.Patients);
        var observed = groups.Sum(group => group.Patients * (1 - group.Observed)) / patients;
        var expected = groups.Sum(group => group.Patients * (1 - group.Predicted)) / patients;
        var variance = groups.Sum(group => Math.Pow(group.Patients / patients * (group.High - group.Low) / (2 * Interval.Z95), 2));

        // Censoring leaves the precision of fewer patients. Wilson's interval for them also holds with few events, or none.
        var effective = variance > 0 ? Math.Min(patients, observed * (1 - observed) / variance) : patients;
        var interval = Interval.OfShare(observed, Math.Max(1, effective));
        var share = new MeanInterval(observed, Math.Max(0, interval.Low), Math.Min(1, interval.High));
        return ObservedExpected.OfEvents(name: "", share, expected) with { Time = calibration.Time };
    }

    /// <summary>
    /// Divides the observed log hazard ratio of the highest against the lowest risk group by the predicted one, which is the difference
    /// of <c>log(-log(survival))</c>. Null without either.
    /// </summary>
    private static MeanInterval? ReadSlope(EffectFindings effects)
    {
        if (effects.Calibration is not { Groups: [var lowest, .., var highest] } || effects.RiskGroups[^1].GetRatio() is not { } observed)
            return null;

        var predicted = Math.Log(Math.Log(highest.Predicted) / Math.Log(lowest.Predicted));
        if (!double.IsFinite(predicted) || predicted <= 0)
            return null;

        double ToSlope(double ratio) => Math.Log(ratio) / predicted;
        return new MeanInterval(ToSlope(observed.Value), ToSlope(observed.Interval.Low), ToSlope(observed.Interval.High));
    }
}
