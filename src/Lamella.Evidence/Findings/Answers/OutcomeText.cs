namespace Lamella.Evidence;

/// <summary>Says what is predicted, how often it occurred, and whether the predicted probabilities match that.</summary>
internal static class OutcomeText
{
    /// <param name="group">The patients whose outcomes are counted; null for none.</param>
    public static IEnumerable<string> Describe(StudyProtocol protocol, GroupFindings? group)
    {
        var words = new StudyWords(protocol);
        yield return $"The model predicts {words.Outcome}.";
        if (group is null)
            yield break;
        var about = group.IsExact ? "" : "about ";
        if (!group.Outcomes.IsEmpty)
            yield return $"Of these patients, {about}{CountOutcomes(protocol, group)}.";
        if (DescribeFollowUp(protocol, group) is { } followUp)
            yield return followUp;
    }

    public static string? DescribeFollowUp(StudyProtocol protocol, GroupFindings group)
    {
        if (group.MedianFollowUp is not { } median)
            return null;
        var time = ((SurvivalTask)protocol.Task).Time;
        var unit = new StudyWords(protocol).UnitOf(time);
        var value = median.ToString(median < 10 ? "0.0" : "#,0");
        var length = unit.Length > 0 ? $"{value} {unit}" : $"{value}, in the unit of {time}";
        return $"The median follow-up was about {length} (reverse Kaplan-Meier method).";
    }

    public static IEnumerable<string> DescribeCalibration(PredictionCurves? curves)
    {
        if (curves?.CalibrationSlope is { } slope)
            yield return $"The calibration slope is {Show(slope)}; {Interpret(slope)}.";
    }

    private static string Show(MeanInterval figure) =>
        $"{ReportFormat.Value(figure.Mean)} (95 % interval {ReportFormat.Range(figure.Low, figure.High)})";

    private static string Interpret(MeanInterval slope)
    {
        if (slope.High < 1)
            return "below 1, the predicted probabilities are too extreme";
        return slope.Low > 1 ? "above 1, the predicted probabilities are too cautious" : "1 is ideal";
    }

    private static string CountOutcomes(StudyProtocol protocol, GroupFindings group)
    {
        var counts = group.Outcomes;
        if (protocol.Task is SurvivalTask)
            return $"{counts[1]:#,0} had the event";
        if (protocol.Task is MulticlassTask several)
            return ReportFormat.List([.. counts.Zip(several.Classes, (count, name) => $"{count:#,0} had {ReportFormat.Quote(name)}")]);
        var words = new StudyWords(protocol);
        return $"{counts[1]:#,0} had {ReportFormat.Quote(words.PositiveClass)} and {counts[0]:#,0} had "
            + ReportFormat.Quote(words.NegativeClass);
    }
}
