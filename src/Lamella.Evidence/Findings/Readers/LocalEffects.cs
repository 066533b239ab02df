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
        var rows = ListScoreRows(patients);
        if (LocalFit.Run(width: 1, coefficients => new Stratum(rows, coefficients).DeriveCox())[0] is not { } slope)
            return null;

        var interval = (slope with { VarianceFactor = varianceFactor }).GetInterval();
        return new MeanInterval(slope.Value, interval.Low, interval.High);
    }

    public EffectFindings Apply(EffectFindings tallied)
    {
        var effects = tallied with { IsExact = true, WhyWithheld = "the term separates the outcomes, or one of the two does not vary" };
        var cleared = figures.SmallestCell > 1 ? new PooledEffects(figures.Patients, figures.SmallestCell) : null;
        if (cleared is not null)
        {
            effects = cleared.HideSizes(effects, figures.Outcomes?[1]) with { WhyWithheld = $"few patients, or {effects.WhyWithheld}" };
            effects = cleared.HideRareCodes(effects, figures);
        }

        if (figures.Plan.Effects.RiskGroups is not { } plan)
            return effects;

        var patients = figures.Totals.Patients!;
        var rowsByGroup = plan.AssignGroups(patients, figures.Totals).Index().GroupBy(row => row.Item, row => row.Index);
        var groups = rowsByGroup.OrderBy(rows => rows.Key).Select(rows => patients.Scored.Take([.. rows])).ToList();
        var curves = groups.Select(ReadCurve).Select(curve => cleared?.Thin(curve, plan.Times) ?? curve).ToImmutableArray();
        return effects with
        {
            HasExactCurves = true,
            HasEveryEvent = cleared is null,
            Curves = curves,
            Calibration = Calibrate(groups, curves, plan.Times),
            HazardTests = [.. TestHazards(patients)],
            AucByTime = [.. MeasureAuc(patients.Scored, plan.Times)],
        };
    }

    /// <summary>Centres the scores, so that no risk is clipped.</summary>
    private static List<FitRow> ListScoreRows(ScoredPatients patients)
    {
        var mean = patients.Scores.Average();
        return [.. patients.Scores.Select((score, i) => new FitRow([score - mean], patients.Outcome[i] == 1, patients.Time[i]))];
    }

    /// <summary>Tests the model's score alone, then each variable in the regression with all of them, and then these together.</summary>
    private IEnumerable<HazardTest> TestHazards(TalliedPatients patients)
    {
        var strata = patients.ListStrata().Where(own => own.Scored.Count > 0).ToList();
        var tests = new List<(string Term, (double ChiSquared, int Freedom)? Result)>
        {
            ("Model\u2019s score", ProportionalHazards.Fit(strata.ConvertAll(own => ListScoreRows(own.Scored)))?.Test(_ => true)),
        };
        var fit = figures.Plan.Effects.Adjusted ?? figures.Plan.Effects.Alone.FirstOrDefault();
        if (fit is not null && ProportionalHazards.Fit(strata.ConvertAll(own => fit.ReadRows(own, figures.Totals))) is { } table)
        {
            var names = fit.Terms.Select(term => term.Variable?.Name ?? "Slide score").ToList();
            tests.AddRange(names.Distinct().Select(name => (name, table.Test(term => names[term] == name))));
            if (fit == figures.Plan.Effects.Adjusted)
                tests.Add(("All adjusted terms", table.Test(_ => true)));
        }

        foreach (var (term, result) in tests)
        {
            if (result is { } test)
                yield return new HazardTest(term, test.ChiSquared, test.Freedom, TalliedEffects.GetP(test.ChiSquared, test.Freedom));
        }
    }

    private IEnumerable<AucAtTime> MeasureAuc(ScoredPatients patients, ImmutableArray<double> times)
    {
        foreach (var time in times)
        {
            if (TimeDependentAuc.Measure(patients, (float)time) is not { } auc)
                continue;

            var interval = (auc with { VarianceFactor = figures.VarianceFactor }).GetMetricInterval();
            yield return new AucAtTime(time, new MeanInterval(auc.Value, interval.Low, interval.High));
        }
    }

    /// <summary>Each time has two points, before and after its events, so that a line through them is a step function.</summary>
    private RiskCurve ReadCurve(ScoredPatients members, int group)
    {
        List<SurvivalPoint> points = [new(Time: 0, members.Count, Survival: 1, Low: 1, High: 1)];
        foreach (var step in KaplanMeier.Of(members.Time, members.Outcome))
        {
            points.Add(points[^1] with { Time = step.Time });
            points.Add(new SurvivalPoint(step.Time, step.AtRisk - step.Events - step.Censored, step.Survival, step.Low, step.High));
        }

        var size = new GroupSize(members.Count, (int)members.Outcome.Sum());
        return TalliedEffects.CreateCurve(figures.Plan.Effects.RiskGroups!, figures.Totals, group, size, points);
    }

    /// <summary>Compares at the protocol's middle time, or at the last one that all groups reach.</summary>
    private SurvivalCalibration? Calibrate(List<ScoredPatients> groups, ImmutableArray<RiskCurve> curves, ImmutableArray<double> times)
    {
        if (((SurvivalTask)model.Task).TypicalTime is not { } typical)
            return null;

        // Only the protocol's times count, because the end of a curve is one patient's time. A tiny group must not limit the others.
        var deciding = Math.Min(RiskGroups.MinHeldOutGroup, curves.Max(curve => curve.Size.Patients));
        var end = curves.Where(curve => curve.Size.Patients >= deciding).Min(curve => curve.KnownUntil);
        bool IsKnown(double stated) => figures.SmallestCell == 1 || curves.All(curve => curve.Points.Any(point => point.Time == stated));
        if (times.Take((times.Length / 2) + 1).Where(stated => stated <= end && IsKnown(stated)).ToList() is not [.., var time])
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
