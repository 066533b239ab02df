namespace Lamella.Evidence;

/// <summary>Draws the curves that a task has from a group's <see cref="OutcomeTable"/> of each output.</summary>
internal sealed class CurveDrawing(GroupEstimates group, IReadOnlyList<OutcomeTable> tables)
{
    public const string TooFew = "Withheld: too few patients of an outcome were tested.";

    private readonly TaskSpec task = group.Model.Task;

    /// <summary>Names the class of each output; a number and an event in time have none.</summary>
    public static ImmutableArray<string> NameClasses(TaskSpec task) => task switch
    {
        BinaryTask binary => [binary.PositiveName],
        MulticlassTask several => several.Classes,
        RegressionTask or SurvivalTask => [""],
    };

    /// <summary>Turns a number in its declared scale into one in its unit.</summary>
    public static double Unscale(StudyProtocol model, double spreads)
    {
        var outcome = TallyPlan.ScaleOf(model);
        return outcome.Typical!.Value + (outcome.Spread!.Value * spreads);
    }

    /// <summary>Gets the mean slope of several classes; null if one lacks it.</summary>
    public static Estimate? AverageSlopes(IEnumerable<Estimate?> ofEach)
    {
        var slopes = ofEach.ToList();
        if (slopes.Contains(null))
            return null;
        if (slopes is [var only])
            return only;

        // The classes share their patients. The mean of their standard errors is that of the mean if they are fully correlated.
        var error = slopes.Average(slope => slope!.StandardError);
        return new Estimate(slopes.Average(slope => slope!.Value), error * error, NoiseVariance: 0);
    }

    /// <summary>Draws the ROC curve and the calibration of each class, or a number's means. Another cohort may lack a class.</summary>
    public PredictionCurves Draw(PredictionCurves curves)
    {
        if (task is RegressionTask)
            return curves with { Means = [.. ListMeans().Select(mean => new PlotPoint(mean.Predicted, mean.Measured))] };

        var classes = new List<ClassCurves>();
        foreach (var (name, table) in NameClasses(task).Zip(tables))
        {
            if (table.All.Outcomes != 0)
                classes.Add(new ClassCurves(name, table.DrawRoc(), [.. table.DrawCalibration()]));
        }

        return curves with { Classes = [.. classes] };
    }

    /// <summary>Draws the curves of classes, compares their shares with the predictions, and gives two classes a decision curve.</summary>
    /// <param name="countNoise">The standard deviation of the noise on the patients of a class.</param>
    public PredictionCurves DrawClasses(PredictionCurves curves, double countNoise = 0)
    {
        var compared = NameClasses(task).Zip(tables, (name, table) => Compare(name, table.All, countNoise)).ToImmutableArray();
        var brier = group.WithInterval(BrierScore.Read(group.Totals, group.Patients))!;
        curves = Draw(curves) with { ObservedExpected = compared, BrierScore = brier with { Low = Math.Max(0, brier.Low!.Value) } };
        if (task is not BinaryTask)
            return curves;

        return curves with
        {
            Prevalence = compared[0].Observed.Mean,
            MeanProbability = compared[0].Expected,
            NetBenefit = [.. tables[0].DrawNetBenefit()],
        };
    }

    /// <summary>Draws the means of a number, and compares it with its predictions.</summary>
    /// <param name="calibrate">Gets the calibration from those means.</param>
    public PredictionCurves DrawNumber(PredictionCurves curves, Func<List<MeanGroup>, NumberCalibration> calibrate)
    {
        if (tables[0].Groups.Count == 0)
            return curves with { Absence = "Withheld: too few patients were tested." };

        var number = calibrate([.. ListMeans()]);
        return Draw(curves) with
        {
            CalibrationSlope = group.WithInterval(number.FitSlope()),
            ObservedExpected = [new ObservedExpected(Name: "", group.WithInterval(number.MeanMeasured)!, number.MeanPrediction)],
        };
    }

    private IEnumerable<MeanGroup> ListMeans() => tables[0].Groups.Select(range => new MeanGroup(
        Unscale(group.Model, range.MeanPrediction), Unscale(group.Model, range.Outcomes / range.Patients), range.Patients));

    private ObservedExpected Compare(string name, OutcomeRange all, double noise)
    {
        var with = group.Patients * all.Outcomes / all.Patients;
        var observed = RateTables.GetShare(new(with, noise), new(group.Patients - with, noise), group.VarianceFactor);
        return ObservedExpected.OfEvents(name, observed, Math.Clamp(all.Predictions / group.Patients, 0, 1));
    }
}

/// <summary>The mean prediction and the mean measured number of some patients.</summary>
internal readonly record struct MeanGroup(double Predicted, double Measured, double Patients);
