namespace Lamella.Evidence;

/// <summary>Draws the curves and tables that the findings have for a task.</summary>
internal sealed class CurvesSection(ReportView view, PredictionCurves curves)
{
    private const string Id = "predictions";
    private const string Subject = "the federated model";

    private static readonly string[] Styles = ["federated", "local", "ensemble", "pooled"];
    private static readonly string[] RateHeads = ["Sensitivity", "Specificity", "Positive predictive value", "Negative predictive value"];

    public XElement Build()
    {
        if (curves.Absence is not null)
            return Section(Id, "The predictions", El("p", Class("withheld"), curves.Absence));

        var introduction = El("p", "No prediction for a single patient is needed for these figures. They follow from counts over all "
            + $"hospitals by range of score, each with noise of about {curves.CountNoise:0.0}. Groups of fewer than {Tally.MinGroup} "
            + "patients are left out.");
        return view.Protocol.Task switch
        {
            BinaryTask => Section(Id, "Discrimination, calibration and net benefit", introduction, DrawTwoClasses(), BuildThresholds()),
            MulticlassTask task => Section(Id, "Predicted and true classes", introduction, BuildClasses(task)),
            SurvivalTask => Section(Id, "Survival by predicted risk", new SurvivalSection(view, view.Findings.Effects[0]).Build()),
            _ => Section(Id, "Predicted against measured", introduction, ScatterPlot.Draw(ToPairs(curves.Means), grouped: true, Subject)),
        };
    }

    private static (double X, double Y)[] ToPairs(ImmutableArray<PlotPoint> points) => [.. points.Select(point => (point.X, point.Y))];

    private static XElement? DrawCalibration(string id, ClassCurves ofClass, string subject) =>
        ofClass.Calibration.IsEmpty ? null : CalibrationPlot.Draw(id, ofClass.Calibration, subject);

    private static object?[] BuildRow(DiagnosticRates rates)
    {
        MeanInterval?[] shares = [rates.Sensitivity, rates.Specificity, rates.PositivePredictiveValue, rates.NegativePredictiveValue];
        List<object?> cells = [rates.Name, .. shares.Select(BuildShare)];
        if (rates.NetBenefit is not null)
            cells.Add(ReportFormat.Value(rates.NetBenefit));
        return [.. cells];
    }

    private static XElement BuildShare(MeanInterval? share)
    {
        if (share is null)
            return El("td", Class("withheld"), "too few");
        return El("td", El("b", $"{share.Mean:0.00}"), El("span", Class("sub"), $"{share.Low:0.00} to {share.High:0.00}"));
    }

    private XElement DrawTwoClasses()
    {
        if (curves.CurvesAbsence is not null)
            return El("p", Class("withheld"), curves.CurvesAbsence);

        var positive = curves.Classes[0];
        return El("div", Class("pair"), DrawRoc(positive), DrawCalibration("calibration", positive, Subject), DrawDecisionCurve());
    }

    private XElement DrawRoc(ClassCurves positive)
    {
        if (curves.IsWithinHospitals)
        {
            var within = new PlotCurve("federated", "Federated, within hospitals", ToPairs(positive.Roc));
            return RocPlot.Draw([within], ", with each hospital\u2019s patients in five ranges of its own scores.");
        }

        var auc = view.Findings.Figures.Find(FigureKind.Overall)?.Value;
        var overall = new PlotCurve("federated", $"Federated: AUC {ReportFormat.Value(auc)}", ToPairs(positive.Roc));
        return RocPlot.Draw([overall], ", with a point between each two ranges of score.");
    }

    private XElement? DrawDecisionCurve()
    {
        if (curves.Prevalence is not { } prevalence)
            return null;
        return DecisionPlot.Draw([new PlotCurve("federated", "Federated", ToPairs(curves.NetBenefit))], prevalence, caption: "");
    }

    private XElement? BuildThresholds()
    {
        if (curves.Rates.IsEmpty)
            return null;
        return Table("Patients are called positive from a predicted probability that the protocol fixed beforehand. With 95 % intervals.",
            ["Threshold", .. RateHeads, "Net benefit"], curves.Rates.Select(BuildRow));
    }

    private IEnumerable<XElement> BuildClasses(MulticlassTask task)
    {
        yield return ConfusionTable.Draw(task, curves.Confusion, minimum: 1, "counts are approximate");
        yield return Table("Each class against the others; a patient is given the class with the highest probability. With 95 % intervals.",
            ["Class", .. RateHeads], curves.Rates.Select(BuildRow));

        var rocs = curves.Classes.Select((one, i) => new PlotCurve(Styles[i % Styles.Length], one.Name, ToPairs(one.Roc)));
        var calibrations = curves.Classes.Select((one, i) =>
            DrawCalibration($"calibration-{i + 1}", one, $"the probability of {one.Name}"));
        yield return El("div", Class("pair"), RocPlot.Draw([.. rocs], " of each class against the others."), calibrations);
    }
}
