namespace Lamella.Evidence;

/// <summary>Draws the curves of a group from the tables that its hospitals have summed, and reads the calibration beside them.</summary>
internal sealed class SummedCurves(GroupEstimates group, Func<int, OutcomeTable> tabulate)
{
    private readonly TaskSpec task = group.Model.Task;

    /// <param name="countNoise">The standard deviation of the noise on the patients of a class.</param>
    public PredictionCurves Read(PredictionCurves curves, double countNoise)
    {
        if (task is SurvivalTask)
            return curves;

        var tables = Enumerable.Range(0, task.Outputs).Select(tabulate).ToList();
        var drawing = new CurveDrawing(group, tables);
        if (task is RegressionTask)
        {
            var squaredError =
                OverallRSquared.ReadMeanSquaredError(group.Totals) * Math.Pow(TallyPlan.ScaleOf(group.Model).Spread!.Value, 2);
            return drawing.DrawNumber(curves with { IsSlopeOfGroups = true }, means => new NumberCalibration(means, squaredError));
        }

        var slope = task is BinaryTask ? group.Plan.Slope!.Read(group.Totals) : CurveDrawing.AverageSlopes(tables.Select(FitGroups));
        curves = curves with { CalibrationSlope = group.WithInterval(slope), IsSlopeOfGroups = task is not BinaryTask };
        return drawing.DrawClasses(curves, countNoise);
    }

    /// <summary>Regresses the events of groups on the logit of their mean prediction, as Cox (1958) does for single patients.</summary>
    private static Estimate? FitGroups(OutcomeTable table)
    {
        const int Width = 2;
        var groups = table.DrawCalibration().ToList();
        return groups.Count < Width ? null : LocalFit.Run(Width, Derive)[1];

        double[] Derive(double[] coefficients)
        {
            var cells = new double[NewtonStep.CountCells(Width)];
            foreach (var group in groups)
            {
                double[] x = [1, ScoreBins.ToLogit((float)group.Predicted)];
                var p = ScoreBins.ToProbability(NewtonStep.Dot(coefficients, x));
                NewtonStep.AddPatient(cells, x, residual: group.Patients * (group.Observed - p), weight: group.Patients * p * (1 - p));
            }

            return cells;
        }
    }
}
