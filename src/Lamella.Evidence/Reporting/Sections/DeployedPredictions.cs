namespace Lamella.Evidence;

/// <summary>Plots calibration and net benefit in a deployed study, from the counts that hospitals signed.</summary>
internal static class DeployedPredictions
{
    private const double Size = 400, Left = 46, Right = 386, Top = 30, Bottom = 370;

    public static XElement Build(ReportView view)
    {
        if (view.Calibrations.Count == 0)
            return Section("predictions", "The predictions", El("p", "Predictions for single patients stay at the hospitals, so this "
                + "report has no ROC or survival curves."
                + (view.Protocol.Task is BinaryTask ? " Hospitals sign calibration in counts if the study asks for it "
                    + "(\u201Creporting: probabilityBins\u201D); this study did not." : "")));
        var bins = view.Protocol.Reporting.ProbabilityBins!.Value;
        var patients = new BinnedPatients(view.Calibrations.Select(c => c.Calibration), bins);
        return Section(
            "predictions",
            "Calibration and net benefit",
            El("p", "Predictions for single patients stay at the hospitals. "
                + $"{ReportFormat.Count(view.Calibrations.Count, "hospital")} signed how many patients of each class have "
                + $"which predicted probability. {Auc(patients)}"),
            El("div", Class("pair"), CalibrationPlot(view, bins), DecisionPlot(view, patients, bins)),
            CalibrationTable.Build(view));
    }

    private static string Auc(BinnedPatients patients)
    {
        if (patients.Auc() is not { } limits)
            return "";

        var middle = ReportFormat.Value((limits.Low + limits.High) / 2);
        var maxError = ReportFormat.Value((limits.High - limits.Low) / 2);
        return $"From this follows the AUC over all {patients.Count:#,0} patients: {middle}, with an error of at most {maxError} from "
            + "counting. It also compares patients of different hospitals.";
    }

    private static XElement CalibrationPlot(ReportView view, int bins)
    {
        var x = new Axis(0, 1, Left, Right);
        var y = new Axis(0, 1, Bottom, Top);
        var content = PredictionSection.UnitFrame(x, y, Left, Bottom, "Predicted probability", "Share that was positive").ToList();
        var words = new List<string>();
        foreach (var (name, calibration) in view.Calibrations)
        {
            for (var i = 0; i < calibration.Bins.Length; i++)
            {
                var (from, positives, negatives) = calibration.Bins[i];
                if (positives + negatives == 0)
                    continue;
                var to = i + 1 < calibration.Bins.Length ? calibration.Bins[i + 1].From : bins;
                var share = positives / (double)(positives + negatives);
                content.Add(Svg.Line(x[(double)from / bins], y[share], x[(double)to / bins], y[share], "interval federated"));
                words.Add($"{name}, predicted {(double)from / bins:0.00} to {(double)to / bins:0.00}: {share:0.00}");
            }
        }

        return Figure(
            Svg.Plot("calibration", Size, Bottom + 44, "Calibration at the hospitals", string.Join("; ", words), content),
            El("b", "Calibration"),
            $" of {PredictionSection.DescribeRun(view)}. Each line: patients of one hospital in a range of predicted probability. Where it "
                + "crosses the dotted line, the prediction fits the observed share.");
    }

    private static XElement DecisionPlot(ReportView view, BinnedPatients patients, int bins)
    {
        var points = Enumerable.Range(1, bins - 1)
            .Select(from => (Threshold: (double)from / bins, Benefit: patients.NetBenefit(from))).ToList();
        var positives = view.Calibrations.Sum(c => c.Calibration.Bins.Sum(b => b.Positives)) / patients.Count;
        var x = new Axis(0, 1, Left, Right);
        var y = new Axis(-positives / 4, positives * 1.05, Bottom, Top);
        var content = Svg.Grid(x, y);
        content.Add(Svg.Line(Left, y[0], Right, y[0], "zero"));
        content.Add(Svg.Path(Enumerable.Range(0, 100).Select(i => i / 100.0)
            .Select(t => (t, Benefit: positives - ((1 - positives) * t / (1 - t)))).TakeWhile(p => p.Benefit >= y.Low)
            .Select(p => (x[p.t], y[p.Benefit])), "curve all"));
        foreach (var (threshold, (low, high)) in points.Where(p => p.Benefit.High >= y.Low))
        {
            content.Add(Svg.Line(x[threshold], y[low], x[threshold], y[high], "interval federated"));
            if (low + high >= 2 * y.Low)
                content.Add(Svg.Mark("federated", x[threshold], y[(low + high) / 2]));
        }

        content.Add(Svg.Text((Left + Right) / 2, Bottom + 34, "Probability from which a patient is treated", "small", "middle"));
        content.Add(Svg.Text(Left, Top - 10, "Net benefit", "small"));
        return Figure(
            Svg.Plot("decision", Size, Bottom + 44, "Decision curve over all hospitals", string.Join("; ", points.Select(
                p => $"{ReportFormat.Range(p.Benefit.Low, p.Benefit.High)} at {p.Threshold:0.00}")), content),
            El("b", "Decision curve"),
            " over all patients: " + Evidence.DecisionPlot.Meaning + " Lines: what the counts leave open.");
    }
}
