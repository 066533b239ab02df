namespace Lamella.Evidence;

/// <summary>Reads the curves and tables that a task has from the totals of a group.</summary>
internal sealed class TalliedCurves(TalliedFigures figures)
{
    private readonly TallyTotals totals = figures.Totals;
    private readonly TalliedRates rates = new(figures);

    /// <summary>Gets the findings without any curve.</summary>
    public PredictionCurves Empty { get; } = new(figures.Totals.HasExactOutcomes ? 0 : figures.Totals.CountNoise);

    public ICurvePoints Points => totals switch
    {
        { Patients: not null } when figures.SmallestCell > 1 => new RangedPoints(figures),
        { Patients: { } patients } => new LocalPoints(patients, figures.Plan.Bins),
        { IsExact: true } => new ExactPoints(figures),
        _ => new NoisyPoints(figures),
    };

    private ClassCalibration Calibration => new(figures, Points);

    public PredictionCurves Read(StudyProtocol model)
    {
        var empty = Empty;
        if (figures is PrivateFigures { Details: { } details } held)
            return new PrivateCurves(model, held, details).Read();

        if (model.IsPrivate)
            return empty with { Absence = "There are no curves: under differential privacy, only held-out patients get them." };
        if (totals.Hidden is not null && figures.Patients < HiddenOutcomes.MinForCurves)
            return empty with { Absence = $"Withheld: curves need {HiddenOutcomes.MinForCurves} held-out patients." };
        if (!figures.HasEnoughForCurves())
            return empty with { Absence = "Withheld: too few patients of an outcome were tested." };

        if (figures.Plan.HasBrierScore)
        {
            var brier = WithInterval(BrierScore.Read(totals, figures.Patients))!;
            empty = empty with
            {
                BrierScore = brier with { Low = Math.Max(0, brier.Low!.Value) },
                IsSmoothed = totals.IsExact && !figures.Plan.Exact!.Ranges!.HasExactEvents(totals),
            };
        }

        return model.Task switch
        {
            BinaryTask task => ReadTwoClasses(task, empty),
            MulticlassTask task => empty with
            {
                Classes = [.. task.Classes.Select(ReadClass).Where((_, output) => HasPatients(output))],
                Rates = [.. rates.ReadClasses(task.Classes)],
                Confusion = rates.ReadConfusion(task.Classes.Length),
                CalibrationSlope = WithInterval(Calibration.ReadSlope(task.Classes.Length)),
                IsSlopeOfGroups = totals.Patients is null,
                ObservedExpected = [.. task.Classes.Select(Calibration.ReadShare).OfType<ObservedExpected>()],
            },
            RegressionTask => ReadNumber(TallyPlan.ScaleOf(model), empty),
            SurvivalTask => empty,
            _ => throw new ArgumentOutOfRangeException(nameof(model)),
        };
    }

    private PredictionCurves ReadTwoClasses(BinaryTask task, PredictionCurves empty)
    {
        var (observed, predicted) = Points.ReadShares(output: 0);
        return empty with
        {
            Rates = [.. rates.ReadThresholds(figures.Thresholds)],
            Classes = [ReadClass(task.PositiveName, output: 0)],
            Prevalence = observed,
            MeanProbability = Math.Clamp(predicted, 0, 1),
            CalibrationSlope = WithInterval(Calibration.ReadSlope(outputs: 1)),
            ObservedExpected = Calibration.ReadShare(task.PositiveName, output: 0) is { } share ? [share] : [],
            NetBenefit = [.. Points.ReadDecisionCurve()],
        };
    }

    private MeanInterval? WithInterval(Estimate? estimate)
    {
        if (estimate is null)
            return null;
        var interval = (estimate with { VarianceFactor = figures.VarianceFactor }).GetInterval();
        return new MeanInterval(estimate.Value, interval.Low, interval.High);
    }

    private PredictionCurves ReadNumber(Variable outcome, PredictionCurves empty)
    {
        var spread = outcome.Spread!.Value;
        double Unscale(double value) => outcome.Typical!.Value + (spread * value);

        var groups = Points.ReadMeans().Select(one => one with { Predicted = Unscale(one.Predicted), Measured = Unscale(one.Measured) });
        var means = groups.ToList();
        if (means.Count == 0)
            return empty with { Absence = "Withheld: too few patients were tested." };

        var curves = empty with { Means = [.. means.Select(ToPoint)] };
        if (totals.Patients?.Scored is not { } scored)
            return AddCalibration(curves, new(means, OverallRSquared.ReadMeanSquaredError(totals) * spread * spread));

        var patients = scored.Scores.Zip(scored.Outcome, (predicted, measured) => new MeanGroup(predicted, measured, Patients: 1)).ToList();
        var squaredError = patients.Average(patient => Math.Pow(patient.Measured - patient.Predicted, 2));
        if (figures.SmallestCell == 1)
            curves = curves with { Patients = [.. patients.OrderBy(patient => patient.Predicted).Select(ToPoint)] };
        return AddCalibration(curves, new(patients, squaredError));

        static PlotPoint ToPoint(MeanGroup group) => new(group.Predicted, group.Measured);
    }

    private PredictionCurves AddCalibration(PredictionCurves curves, NumberCalibration number) => curves with
    {
        CalibrationSlope = WithInterval(number.FitSlope()),
        IsSlopeOfGroups = totals.Patients is null,
        ObservedExpected = [new ObservedExpected(Name: "", WithInterval(number.MeanMeasured)!, number.MeanPrediction)],
    };

    /// <summary>Another cohort may lack a class of the model. Totals between hospitals have no curves then.</summary>
    private bool HasPatients(int output) => totals.Patients?.Scored.Outcome.Contains(output) ?? true;

    private ClassCurves ReadClass(string name, int output) => new(name, Points.GetRoc(output), [.. Points.ReadCalibration(output)]);
}
