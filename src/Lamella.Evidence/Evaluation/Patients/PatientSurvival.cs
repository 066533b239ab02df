namespace Lamella.Evidence;

/// <summary>Gives the risk groups of patients at hand their Kaplan-Meier curves, with a step at each event.</summary>
internal sealed class PatientSurvival(GroupEstimates figures, TalliedPatients patients, int smallestCell)
{
    /// <summary>Finds the median of the reverse Kaplan-Meier curve; null if that does not reach one half.</summary>
    public double? FindMedianFollowUp() => FindMedian(Array.ConvertAll(patients.Scored.Outcome, outcome => 1 - outcome));

    /// <summary>Finds the first time at which a Kaplan-Meier curve is at most one half; null if it never is.</summary>
    public double? FindMedian(float[] events)
    {
        var median = KaplanMeier.Of(patients.Scored.Time, events).Where(step => step.Survival <= 0.5).Min(step => (double?)step.Time);

        // A public record keeps two digits, because all digits are the time of one patient.
        return smallestCell > 1 && median is { } exact ? double.Parse(exact.ToString("G2")) : median;
    }

    /// <summary>Fits the calibration slope: the coefficient of the log-risk in Cox's regression. Null if it is not determined.</summary>
    public Estimate? FitSlope()
    {
        var rows = ListScoreRows(patients.Scored);
        return LocalFit.Run(width: 1, coefficients => new Stratum(rows, coefficients).DeriveCox())[0];
    }

    public EffectFindings AddCurves(EffectFindings effects)
    {
        var plan = figures.Plan.Effects.RiskGroups!;
        var division = figures.Totals.Division!;
        var rowsByGroup = division.Assign(patients.Scored.Scores).Index().GroupBy(row => row.Item, row => row.Index);
        var groups = rowsByGroup.OrderBy(rows => rows.Key).Select(rows => patients.Scored.Take([.. rows])).ToList();
        var cleared = smallestCell > 1 ? new PooledEffects(figures.Patients, smallestCell) : null;
        var curves = groups.Select(ReadCurve).Select(curve => cleared?.Thin(curve, plan.Times) ?? curve).ToImmutableArray();
        var sizes = RiskDivision.CountSizes(division.Cuts, patients.Scored.Scores, plan.Count);
        var ofSmall = sizes.Where((_, place) => !division.Filled.Contains(place)).Select(size => cleared is null ? (int?)size : null);
        return effects with
        {
            HasExactCurves = true,
            HasEveryEvent = cleared is null,
            MinAtRisk = ExactBins.GetSmallestCell(figures.Model),
            Curves = curves,
            SmallGroups = [.. effects.SmallGroups.Zip(ofSmall, (small, size) => small with { Patients = size })],
            Calibration = Calibrate(groups, curves, plan.Times),
            HazardTests = [.. TestHazards()],
            AucByTime = [.. MeasureAuc(plan.Times)],
        };
    }

    /// <summary>Centres the scores, so that no risk is clipped.</summary>
    private static List<FitRow> ListScoreRows(ScoredPatients patients)
    {
        var mean = patients.Scores.Average();
        return [.. patients.Scores.Select((score, i) => new FitRow([score - mean], patients.Outcome[i] == 1, patients.Time[i]))];
    }

    /// <summary>Tests the model's score alone, then each variable in the regression with all of them, and then these together.</summary>
    private IEnumerable<HazardTest> TestHazards()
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
                yield return new HazardTest(term, test.ChiSquared, test.Freedom, EffectsReader.GetP(test.ChiSquared, test.Freedom));
        }
    }

    private IEnumerable<AucAtTime> MeasureAuc(ImmutableArray<double> times)
    {
        foreach (var time in times)
        {
            if (TimeDependentAuc.Measure(patients.Scored, (float)time) is not { } auc)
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
        return EffectsReader.CreateCurve(figures, group, size, points);
    }

    /// <summary>Compares at the protocol's middle time, or at the last one that all groups reach.</summary>
    private SurvivalCalibration? Calibrate(List<ScoredPatients> groups, ImmutableArray<RiskCurve> curves, ImmutableArray<double> times)
    {
        if (figures.Model.Task is not SurvivalTask { TypicalTime: not null } task)
            return null;

        // Only the protocol's times count, because the end of a curve is one patient's time. A tiny group must not limit the others.
        var deciding = Math.Min(RiskGroups.MinHeldOutGroup, curves.Max(curve => curve.Size.Patients));
        var end = curves.Where(curve => curve.Size.Patients >= deciding).Min(curve => curve.KnownUntil);
        bool IsKnown(double stated) => smallestCell == 1 || curves.All(curve => curve.Points.Any(point => point.Time == stated));
        if (times.Take((times.Length / 2) + 1).Where(stated => stated <= end && IsKnown(stated)).ToList() is not [.., var time])
            return null;

        var compared = new List<CalibrationGroup>();
        foreach (var (members, curve) in groups.Zip(curves))
        {
            var predicted = members.Scores.Average(score => RiskGroups.PredictSurvival(task, score, time));
            var observed = curve.Points.Last(point => point.Time <= time);
            compared.Add(new CalibrationGroup(predicted, observed.Survival, observed.Low, observed.High, members.Count));
        }

        return new SurvivalCalibration(time, [.. compared]);
    }
}
