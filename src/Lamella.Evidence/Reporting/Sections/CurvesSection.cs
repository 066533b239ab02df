namespace Lamella.Evidence;

/// <summary>Draws the curves and tables that the findings have for a task.</summary>
internal sealed class CurvesSection(ReportView view, GroupFindings group)
{
    private const string ClinicalName = "Clinical data alone";

    private static readonly string[] Styles = ["federated", "local", "ensemble", "pooled"];
    private static readonly string[] RateHeads = ["Sensitivity", "Specificity", "Positive predictive value", "Negative predictive value"];

    private readonly PredictionCurves curves = group.Curves;
    private readonly string idPrefix = view.GetIdPrefix(group.Group);

    public string Heading => view.Protocol.Task switch
    {
        _ when curves.Absence is not null => "The predictions",
        BinaryTask => "Discrimination, calibration and net benefit",
        MulticlassTask => "Predicted and true classes",
        SurvivalTask => "Survival by predicted risk",
        _ => "Predicted against measured",
    };

    private int SmallestCell => ExactBins.GetSmallestCell(view.Protocol);

    private string Subject =>
        group.Group == PatientGroup.Development ? $"the {view.Setting.Federated}model" : "the released model";

    private string Before => group.Rescaling is null ? "" : " before rescaling";

    /// <summary>Gets the name of the model in a legend, which also says whom a figure is about if it stands alone.</summary>
    private string ModelName => view.Setting.Label + (idPrefix.Length == 0 ? "" : $", {GroupWords.Of(group).Name}");

    public XElement Build() => Section("predictions", Heading, ListContent());

    public IEnumerable<XElement?> ListContent()
    {
        if (curves.Absence is not null)
            return [El("p", Class("withheld"), curves.Absence)];

        var introduction = El("p", group.Totals.Source);
        var rescaled = group.Rescaling is { } rescaling
            ? El("p", $"The calibration below is that before rescaling. {CalibrationText.DescribeRescaling(rescaling)}")
            : null;
        XElement?[] expected = [ExpectedTable.Build(view.Protocol, curves), ExpectedTable.BuildByHospital(view, group)];
        XElement?[] content = view.Protocol.Task switch
        {
            BinaryTask => [introduction, DrawTwoClasses(), .. expected, BuildCalibration(), BuildThresholds(), BuildCounts("Threshold")],
            MulticlassTask task => [introduction, .. BuildClasses(task), .. expected, BuildCalibration()],
            SurvivalTask => [DescribeFollowUp(), .. new SurvivalSection(view, view.Findings.EffectsOf(group.Group)).Build(), .. expected],
            RegressionTask => [introduction, DrawNumbers(), .. expected],
        };
        return [content[0], rescaled, .. content[1..]];
    }

    private XElement? DrawCalibration(string id, ClassCurves ofClass, string subject)
    {
        if (ofClass.Calibration.IsEmpty)
            return null;

        var plot = PredictionPlots.DrawCalibration(idPrefix + id, ofClass.Calibration, "Predicted probability", "Share that was positive");
        var groups = ReportFormat.Count(ofClass.Calibration.Length, "group");
        return Figure(plot, El("b", $"Calibration{Before}"), $" of {subject}: {groups} of patients "
            + "by predicted probability, with 95 % intervals. On the dotted line, the predicted probability equals the observed share.");
    }

    private static object?[] BuildRow(DiagnosticRates rates)
    {
        MeanInterval?[] shares = [rates.Sensitivity, rates.Specificity, rates.PositivePredictiveValue, rates.NegativePredictiveValue];
        return [rates.Name, .. shares.Select(BuildShare)];
    }

    private static object?[] BuildCalibrationRow(string name, PredictionCurves model) =>
        [name, BuildFigure(model.BrierScore), BuildFigure(model.CalibrationSlope), $"{model.MeanProbability:0.00}"];

    private static XElement BuildFigure(MeanInterval? figure)
    {
        if (figure is null)
            return El("td", Class("withheld"), "too uncertain");
        return El("td", El("b", ReportFormat.Value(figure.Mean)), El("span", Class("sub"), ReportFormat.Range(figure.Low, figure.High)));
    }

    private static XElement BuildShare(MeanInterval? share)
    {
        if (share is null)
            return El("td", Class("withheld"), "too few");
        return El("td", El("b", $"{share.Mean:0.00}"), El("span", Class("sub"), $"{share.Low:0.00} to {share.High:0.00}"));
    }

    public XElement DrawTwoClasses()
    {
        var positive = curves.Classes[0];
        return El("div", Class("pair"), DrawRoc(positive), DrawCalibration("calibration", positive, Subject), DrawDecisionCurve());
    }

    private XElement DrawRoc(ClassCurves positive)
    {
        List<PlotCurve> lines = [new("federated", $"{ModelName}: AUC {ReportFormat.Value(curves.Auc)}", positive.Roc)];
        if (group.ClinicalCurves is { Classes: [var ofClinical] } clinical)
            lines.Add(new PlotCurve("local", $"{ClinicalName}: AUC {ReportFormat.Value(clinical.Auc)}", ofClinical.Roc));

        var smoothed = group.ClinicalCurves is { IsSmoothed: true } ? " That of the clinical data is smoothed." : "";
        var points = view.IsExact ? "" : ", with a point between each two ranges of score";
        return PredictionPlots.DrawRoc($"{idPrefix}roc", lines, $"{points}.{smoothed}");
    }

    private XElement? DrawDecisionCurve()
    {
        if (curves.Prevalence is not { } prevalence)
            return null;
        List<PlotCurve> lines = [new("federated", ModelName, curves.NetBenefit)];
        if (group.ClinicalCurves is { NetBenefit.IsEmpty: false } clinical)
            lines.Add(new PlotCurve("local", ClinicalName, clinical.NetBenefit));
        return PredictionPlots.DrawNetBenefit($"{idPrefix}decision", lines, prevalence);
    }

    private XElement? DescribeFollowUp() => OutcomeText.DescribeFollowUp(view.Protocol, group) is { } text ? El("p", text) : null;

    private XElement? BuildCalibration()
    {
        if (curves.BrierScore is null)
            return null;
        List<object?[]> rows = [BuildCalibrationRow(ModelName, curves)];
        if (group.ClinicalCurves is { BrierScore: not null } clinical)
            rows.Add(BuildCalibrationRow(ClinicalName, clinical));

        const string Caption = "How well the probabilities match the outcomes, with 95 % intervals. A lower Brier score is better.";
        if (curves.Prevalence is null)
            return Table(Caption, ["Model", "Brier score"], rows.Select(row => row[..2]));
        var ideals = $" A slope of 1 is ideal, and so is a mean probability of {curves.Prevalence:0.00}, the observed share.";
        return Table(Caption + ideals, ["Model", "Brier score", $"Calibration slope{Before}", "Mean probability"], rows);
    }

    private XElement? BuildThresholds()
    {
        if (curves.Rates.IsEmpty)
            return null;

        var caption = "Patients are called positive from a predicted probability that the protocol names. With 95 % intervals."
            + TimingText.Note(view, StudyPart.Thresholds);
        if (curves.Rates.Any(rates => rates.NetBenefit is null))
            caption += $" Too few: fewer than {SmallestCell} patients lie on one side of the threshold, or between the two.";

        var rows = curves.Rates.Select(rates => BuildRow(rates).Append(ReportFormat.Value(rates.NetBenefit)).ToArray());
        return Table(caption, ["Threshold", .. RateHeads, "Net benefit"], rows);
    }

    private XElement? BuildCounts(string head)
    {
        var rows = new List<object?[]>();
        foreach (var rates in curves.Rates)
        {
            if (rates.Counts is not { } calls)
                continue;

            double[] cells = [calls.TruePositives, calls.FalsePositives, calls.FalseNegatives, calls.TrueNegatives];
            rows.Add([rates.Name, .. cells.Select(count => $"{count:#,0}")]);
        }

        string[] heads = [head, "True positive", "False positive", "False negative", "True negative"];
        return rows.Count == 0 ? null : Table("The two-by-two tables behind these rates, in patients.", heads, rows);
    }

    private string DescribeConfusion()
    {
        if (curves.CountNoise > 0)
            return "counts are approximate";
        if (curves.Confusion[0].Contains(null))
            return $"a dash hides a class that was predicted for fewer than {SmallestCell} patients, or would give such a one away";
        return "counts are exact";
    }

    /// <summary>Only exact totals give a class's curve the area of its AUC.</summary>
    private string NameCurve(ClassCurves ofClass)
    {
        if (!group.IsExact)
            return ofClass.Name;

        var trapezoids = ofClass.Roc.Zip(ofClass.Roc.Skip(1), (left, right) => (right.X - left.X) * (left.Y + right.Y) / 2);
        return $"{ofClass.Name}: area {trapezoids.Sum():0.00}";
    }

    private IEnumerable<XElement?> BuildClasses(MulticlassTask task)
    {
        yield return ConfusionTable.Draw(task, curves.Confusion, DescribeConfusion());
        yield return Table("Each class against the others; a patient is given the class with the highest probability. With 95 % intervals.",
            ["Class", .. RateHeads], curves.Rates.Select(BuildRow));
        yield return BuildCounts("Class");
        yield return DrawClasses();
    }

    public XElement? DrawNumbers() => PredictionPlots.DrawNumbers($"{idPrefix}scatter", view.Protocol, curves, Subject);

    public XElement DrawClasses()
    {
        var rocs = curves.Classes.Select((one, i) => new PlotCurve(Styles[i % Styles.Length], NameCurve(one), one.Roc));
        var calibrations = curves.Classes.Select((one, i) =>
            DrawCalibration($"calibration-{i + 1}", one, $"the probability of {one.Name}"));
        var mean = group.IsExact ? " The model\u2019s AUC is the mean over the classes." : "";
        var roc = PredictionPlots.DrawRoc($"{idPrefix}roc", [.. rocs], $" of each class against the others.{mean}");
        return El("div", Class("pair"), roc, calibrations);
    }
}
