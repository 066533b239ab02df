namespace Lamella.Evidence;

/// <summary>Shows what was observed in a group beside what the model expected, and its calibration slope.</summary>
internal static class ExpectedTable
{
    /// <returns>Null if the group has no such comparison.</returns>
    public static XElement? Build(StudyProtocol protocol, PredictionCurves curves)
    {
        if (curves.ObservedExpected.IsEmpty)
            return null;

        var isNumber = protocol.Task is RegressionTask;
        var caption = isNumber ? "The mean predicted and measured number" : "Expected and observed events, as shares of the patients";
        caption += ", with 95 % intervals.";
        if (curves.CalibrationSlope is { } slope)
            caption += $" The calibration slope is {ReportFormat.WithInterval(slope, ReportFormat.Value)}; 1 is ideal.";

        List<string> heads = ["Outcome", "Expected", "Observed"];
        if (!isNumber)
            heads.Add("Observed / expected");
        return Table(caption, heads, curves.ObservedExpected.Select(compared => BuildRow(protocol, compared)[..heads.Count]));
    }

    /// <summary>Shows the same for each external hospital; null if none has enough patients.</summary>
    public static XElement? BuildByHospital(ReportView view, GroupFindings group)
    {
        var protocol = view.Protocol;
        if (group.CalibrationByHospital is not { } hospitals)
            return null;

        const string Caption =
            "Calibration in each cohort or hospital that has enough patients, with 95 % intervals. A slope of 1 is ideal.";
        var rows = hospitals.SelectMany(hospital => hospital.ObservedExpected.Select(compared => BuildHospitalRow(hospital, compared)));
        return Table(Caption, ["Where", "Outcome", "Expected", "Observed", "Calibration slope"], rows);

        object?[] BuildHospitalRow(HospitalFit fit, ObservedExpected compared) =>
            [view.SiteName(fit.Site.Value), .. BuildRow(protocol, compared)[..3], BuildCell(fit.CalibrationSlope, ReportFormat.Value)];
    }

    private static object?[] BuildRow(StudyProtocol protocol, ObservedExpected compared)
    {
        string Format(double? value) => CalibrationText.Format(protocol.Task, value);

        var name = protocol.Task is RegressionTask ? new StudyWords(protocol).Outcome : compared.Name;
        if (protocol.Task is SurvivalTask)
            name = $"Event {CalibrationText.DescribePeriod(protocol, compared)}";
        return [name, Format(compared.Expected), BuildCell(compared.Observed, Format), BuildCell(compared.Ratio, ratio => $"{ratio:0.00}")];
    }

    private static XElement BuildCell(MeanInterval? estimate, Func<double?, string> format)
    {
        if (estimate is null)
            return El("td", ReportFormat.Dash);
        return El("td", El("b", format(estimate.Mean)), El("span", Class("sub"), $"{format(estimate.Low)} to {format(estimate.High)}"));
    }
}
