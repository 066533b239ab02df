namespace Lamella.Evidence;

/// <summary>Compares a group's predicted probabilities of classes with its outcomes. It needs no totals beyond the curves'.</summary>
internal sealed class ClassCalibration(TalliedFigures figures, ICurvePoints points)
{
    /// <summary>Reads the observed beside the expected share of an output's class; null if too few patients stand behind it.</summary>
    public ObservedExpected? ReadShare(string name, int output)
    {
        var (share, predicted) = points.ReadShares(output);
        var noisyCells = figures.HasExactCounts ? 0 : 1;
        var with = new NoisyCount(share * figures.Patients, noisyCells);
        var without = new NoisyCount((1 - share) * figures.Patients, noisyCells);
        if (new TalliedRates(figures).GetProportion(with, without) is not { } observed)
            return null;
        return ObservedExpected.OfEvents(name, observed, Math.Clamp(predicted, 0, 1));
    }

    /// <summary>Reads the calibration slope; of several classes, the mean of each one's against the others. Null if one lacks it.</summary>
    public Estimate? ReadSlope(int outputs) =>
        AverageSlopes([.. Enumerable.Range(0, outputs).Select(ReadSlopeOf).OfType<Estimate>()], outputs);

    /// <inheritdoc cref="ReadSlope"/>
    public static Estimate? AverageSlopes(List<Estimate> slopes, int outputs)
    {
        if (slopes.Count < outputs)
            return null;
        if (slopes is [var only])
            return only;

        // The classes share their patients. The mean of their standard errors is that of the mean if they are fully correlated.
        var error = slopes.Average(slope => slope.StandardError);
        return new Estimate(slopes.Average(slope => slope.Value), error * error, NoiseVariance: 0);
    }

    /// <summary>Regresses the events of groups on the logit of their mean prediction, as Cox (1958) does for single patients.</summary>
    private static Estimate? FitGroups(List<CalibrationGroup> groups)
    {
        const int Width = 2;
        return groups.Count < Width ? null : LocalFit.Run(Width, Derive)[1];

        double[] Derive(double[] coefficients)
        {
            var cells = new double[NewtonStep.CountCells(Width)];
            foreach (var group in groups)
            {
                double[] x = [1, ScoreBins.ToLogit((float)group.Predicted)];
                var p = BenefitCurve.ToProbability(NewtonStep.Dot(coefficients, x));
                NewtonStep.AddPatient(cells, x, residual: group.Patients * (group.Observed - p), weight: group.Patients * p * (1 - p));
            }

            return cells;
        }
    }

    private Estimate? ReadSlopeOf(int output)
    {
        if (points is LocalPoints local)
            return local.ReadSlope(output);
        if (points is RangedPoints ranged)
            return ranged.ReadSlope(output);
        if (figures.Plan.Bins.Tables == 1)
            return figures.Plan.Slope?.Read(figures.Totals);
        return FitGroups([.. points.ReadCalibration(output)]);
    }
}
