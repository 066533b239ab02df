namespace Lamella.Evidence;

/// <summary>Reads the curves and tables that a task has from the totals of a group.</summary>
internal sealed class TalliedCurves(TalliedFigures figures)
{
    private readonly TallyTotals totals = figures.Totals;
    private readonly TalliedRates rates = new(figures);

    /// <summary>Gets the findings without any curve.</summary>
    public PredictionCurves Empty { get; } =
        new(figures.Totals.HasExactOutcomes ? 0 : figures.Totals.CountNoise, IsWithinHospitals: !figures.IsJoint);

    public ICurvePoints Points => totals switch
    {
        { Patients: { } patients } => new LocalPoints(patients, figures.Plan.Bins),
        { IsExact: true } => new ExactPoints(figures),
        _ => new NoisyPoints(figures, Empty.IsWithinHospitals),
    };

    public PredictionCurves Read(StudyProtocol model)
    {
        var empty = Empty;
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
            BinaryTask task => ReadTwoClasses(model, task, empty),
            MulticlassTask task => empty with
            {
                Classes = [.. task.Classes.Select(ReadClass)],
                Rates = [.. rates.ReadClasses(task.Classes)],
                Confusion = rates.ReadConfusion(task.Classes.Length),
            },
            RegressionTask => ReadNumber(TallyPlan.ScaleOf(model), empty),
            SurvivalTask => empty,
            _ => throw new ArgumentOutOfRangeException(nameof(model)),
        };
    }

    private PredictionCurves ReadTwoClasses(StudyProtocol model, BinaryTask task, PredictionCurves empty)
    {
        var tables = empty with { Rates = [.. rates.ReadThresholds(model.Analyses!.Thresholds ?? [])] };

        // A decision curve needs borders that are the same probabilities at all hospitals.
        var curves = tables with { Classes = [ReadClass(task.PositiveName, output: 0)] };
        if (curves.IsWithinHospitals)
            return curves;

        var (observed, predicted) = Points.ReadShares();
        return curves with
        {
            Prevalence = observed,
            MeanProbability = Math.Clamp(predicted, 0, 1),
            CalibrationSlope = WithInterval(ReadSlope()),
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

    private Estimate? ReadSlope()
    {
        if (totals.Patients?.Scored is not { } patients)
            return figures.Plan.Slope?.Read(totals);
        if (Calibration.Line(patients.Scores, patients.Outcome) is not { } line)
            return null;

        return new Estimate(line.Slope, line.SlopeError * line.SlopeError, NoiseVariance: 0);
    }

    private PredictionCurves ReadNumber(Variable outcome, PredictionCurves empty)
    {
        double Unscale(double value) => outcome.Typical!.Value + (outcome.Spread!.Value * value);

        ImmutableArray<PlotPoint> means = [.. Points.ReadMeans().Select(point => new PlotPoint(Unscale(point.X), Unscale(point.Y)))];
        return means.IsEmpty ? empty with { Absence = "Withheld: too few patients were tested." } : empty with { Means = means };
    }

    private ClassCurves ReadClass(string name, int output) => new(name, Points.GetRoc(output), [.. Points.ReadCalibration(output)]);
}
