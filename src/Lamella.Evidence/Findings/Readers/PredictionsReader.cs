namespace Lamella.Evidence;

/// <summary>Reads the findings of a simulated study without masked totals, from every patient's predictions.</summary>
internal sealed class PredictionsReader(ResultIndex results) : FindingsReader(results)
{
    /// <summary>Probabilities are no risks if the calibration slope is above this, or below its reciprocal.</summary>
    private const double MaxSlope = 2;

    protected override IEnumerable<string> ListLimits()
    {
        string?[] limits =
            [StudyLimits.Simulated, DescribeSmallSample(), DescribeEqualSeeds(), DescribeCalibration(), DescribeStrategies()];
        return limits.OfType<string>();
    }

    protected override IEnumerable<string> DescribeMethods()
    {
        yield return Results.Setting.DescribeMeanOfHospitals(Protocol, Results.MetricName, hasInterval: true);
        yield return HospitalMeanText.DescribeSimulatedFigures(Protocol);
    }

    private string? DescribeSmallSample()
    {
        var rows = Results.MainPredictions()?.TestRows(PatientScope.Overall) ?? [];
        if (rows.IsEmpty)
            return null;
        if (Protocol.Task is RegressionTask)
        {
            if (rows.Length >= 2 * StudyLimits.EnoughEvents)
                return null;
            return $"The study has only {rows.Length} test patients. Differences of a few hundredths may be due to chance.";
        }

        var smallest = rows.CountBy(row => row.Outcome).Min(group => group.Value);
        if (smallest >= StudyLimits.EnoughEvents)
            return null;

        var minimum = Protocol.Reporting.MinimumCell;
        var count = smallest < minimum ? $"fewer than {minimum}" : $"{smallest}";
        var members = Protocol.Task is SurvivalTask ? "events or censored patients" : "patients";
        return $"The smallest outcome group among the test patients has {count} {members}; at least {StudyLimits.EnoughEvents} are "
            + "recommended. Small differences may be due to chance.";
    }

    private string? DescribeEqualSeeds()
    {
        if (!Results.IsOneModel)
            return null;

        var reason = Protocol.Plan.Protection == Protection.Perturbation ? "they share one fit" : "the fit has no chance in it";
        return $"All seeds gave the same federated model: the split is fixed, and {reason}. The seeds are one look at the data, not "
            + "several.";
    }

    /// <summary>Warns where there are no probabilities, or where they are far too extreme or too cautious to be read as risks.</summary>
    private string? DescribeCalibration()
    {
        if (IsAtChance)
            return null;
        if (Protocol.Task is SurvivalTask)
            return StudyLimits.Ranks;
        if (Protocol.Task is not BinaryTask || Results.Main is null)
            return null;

        var slope = GetMedianSlope();
        if (slope is null or (>= 1 / MaxSlope and <= MaxSlope))
            return null;
        return $"The model ranks patients, but its probabilities are far too {(slope > 1 ? "cautious" : "extreme")} "
            + $"(calibration slope {slope:0.0}; 1 is right). Do not read them as risks before they are recalibrated.";
    }

    /// <summary>Gets the median over seeds of the calibration slope; null if no seed has one.</summary>
    private double? GetMedianSlope()
    {
        var slopes = new List<double>();
        foreach (var seed in Results.Tables(Results.MainArm))
        {
            var patients = PredictionTable.Score(seed.TestRows(PatientScope.Overall));
            if (Calibration.Line(patients.Scores, patients.Outcome) is { } line)
                slopes.Add(line.Slope);
        }

        slopes.Sort();
        return slopes.Count == 0 ? null : slopes[slopes.Count / 2];
    }

    private string? DescribeStrategies()
    {
        if (MeasuredLimits.OfStrategies(Results) is not { } compared)
            return null;

        var best = Results.Arms.Where(arm => arm.Arm.Kind == ArmKind.Federated && arm.Value is not null).MaxBy(arm => arm.Value);
        if (best is null || best.Arm.Strategy == Results.Main)
            return $"{compared} {StudyLimits.ChoosingOverstates}";
        return $"{compared} {best.Arm.Strategy} scored highest ({ReportFormat.Value(best.Value)}), but choosing the best strategy "
            + "after seeing the results overstates its performance.";
    }
}
