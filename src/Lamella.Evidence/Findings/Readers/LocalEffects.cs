namespace Lamella.Evidence;

/// <summary>Gives the risk groups of a local study their Kaplan-Meier curves, with a step at each event.</summary>
internal sealed class LocalEffects(StudyProtocol model, TalliedFigures figures)
{
    /// <summary>Finds the median of the reverse Kaplan-Meier curve; null if that does not reach one half.</summary>
    public static double? FindMedianFollowUp(ScoredPatients patients) =>
        FindMedian(patients.Time, Array.ConvertAll(patients.Outcome, outcome => 1 - outcome));

    /// <summary>Finds the first time at which a Kaplan-Meier curve is at most one half; null if it never is.</summary>
    public static double? FindMedian(float[] times, float[] events) =>
        KaplanMeier.Of(times, events).Where(step => step.Survival <= 0.5).Min(step => (double?)step.Time);

    /// <summary>Fits the calibration slope: the coefficient of the log-risk in Cox's regression. Null if it is not determined.</summary>
    public static MeanInterval? FitSlope(ScoredPatients patients, double varianceFactor)
    {
        var mean = patients.Scores.Average();
        var rows = patients.Scores.Select((score, i) => new FitRow([score - mean], patients.Outcome[i] == 1, patients.Time[i])).ToList();
        if (LocalFit.Run(width: 1, coefficients => new Stratum(rows, coefficients).DeriveCox())[0] is not { } slope)
            return null;

        var interval = (slope with { VarianceFactor = varianceFactor }).GetInterval();
        return new MeanInterval(slope.Value, interval.Low, interval.High);
    }

    public EffectFindings Apply(EffectFindings tallied)
    {
        var effects = tallied with { IsExact = true, WhyWithheld = "the term separates the outcomes, or one of the two does not vary" };
        if (figures.Plan.Effects.RiskGroups is not { } plan)
            return effects;

        var patients = figures.Totals.Patients!;
        var rowsByGroup = plan.AssignGroups(patients, figures.Totals).Index().GroupBy(row => row.Item, row => row.Index);
        var groups = rowsByGroup.OrderBy(rows => rows.Key).Select(rows => patients.Scored.Take([.. rows])).ToList();
        var curves = groups.Select((members, group) => ReadCurve(TalliedEffects.NameGroup(group, plan.Count), members)).ToImmutableArray();
        var calibration = Calibrate(groups, curves, plan.Times);
        return effects with { HasExactCurves = true, HasEveryEvent = true, Curves = curves, Calibration = calibration };
    }

    /// <summary>Each time has two points, before and after its events, so that a line through them is a step function.</summary>
    private static RiskCurve ReadCurve(string name, ScoredPatients members)
    {
        List<SurvivalPoint> points = [new(Time: 0, members.Count, Survival: 1, Low: 1, High: 1)];
        foreach (var step in KaplanMeier.Of(members.Time, members.Outcome))
        {
            points.Add(points[^1] with { Time = step.Time });
            points.Add(new SurvivalPoint(step.Time, step.AtRisk - step.Events - step.Censored, step.Survival, step.Low, step.High));
        }

        return new RiskCurve(name, new GroupSize(members.Count, (int)members.Outcome.Sum()), points);
    }

    /// <summary>Compares at the protocol's middle time, or at the last one that all groups reach.</summary>
    private SurvivalCalibration? Calibrate(List<ScoredPatients> groups, ImmutableArray<RiskCurve> curves, ImmutableArray<double> times)
    {
        if (((SurvivalTask)model.Task).TypicalTime is not { } typical)
            return null;

        // Only the protocol's times count, because the end of a curve is one patient's time.
        var end = curves.Min(curve => curve.KnownUntil);
        if (times.Take((times.Length / 2) + 1).Where(stated => stated <= end).ToList() is not [.., var time])
            return null;

        var compared = new List<CalibrationGroup>();
        foreach (var (members, curve) in groups.Zip(curves))
        {
            // With a constant hazard, S(t) = exp(-exp(score) t / typical time).
            var predicted = members.Scores.Average(score => Math.Exp(-Math.Exp(score) * time / typical));
            var observed = curve.Points.Last(point => point.Time <= time);
            compared.Add(new CalibrationGroup(predicted, observed.Survival, observed.Low, observed.High, members.Count));
        }

        return new SurvivalCalibration(time, [.. compared]);
    }
}
