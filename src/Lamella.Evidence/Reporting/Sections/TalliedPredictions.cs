namespace Lamella.Evidence;

/// <summary>Draws the curves and tables of a task from the totals.</summary>
internal sealed class TalliedPredictions(ReportView view, TalliedFigures figures)
{
    private const string Subject = "the federated model";

    private static readonly string[] Kinds = ["federated", "local", "ensemble", "pooled"];

    private readonly TalliedCurves curves = new(figures);

    public XElement Build() => (curves.HasBorders ? figures.Overall is null : figures.Patients < Tally.MinGroup)
        ? Section("predictions", "The predictions", El("p", Class("withheld"), "Withheld: too few patients of an outcome were tested."))
        : view.Protocol.Task switch
        {
            BinaryTask =>
                Section("predictions", "Discrimination, calibration and net benefit", Introduction(), OfTwoClasses(), Thresholds()),
            MulticlassTask task => Section("predictions", "Predicted and true classes", Introduction(), OfClasses(task)),
            SurvivalTask =>
                Section("predictions", "Survival by predicted risk", new SurvivalSection(view, TalliedEffects.List(view.Model)[0]).Build()),
            _ => Section("predictions", "Predicted against measured", Introduction(), OfNumbers()),
        };

    private XElement Introduction() => El("p", "No prediction for a single patient is needed for these figures. They follow from counts "
        + $"over all hospitals by range of score, each with noise of about {figures.Totals.CountNoise:0.0}. Groups of fewer than "
        + $"{Tally.MinGroup} patients are left out.");

    private XElement OfTwoClasses()
    {
        if (view.Protocol.Plan.CoversTests && figures.Patients < PrivateCounts.MinForCurves)
            return El("p", Class("withheld"),
                $"There are no curves: with fewer than {PrivateCounts.MinForCurves} test patients they would be mostly noise.");
        if (!curves.HasBorders)
            return El("div", Class("pair"), RocPlot.Draw([new("federated", "Federated, within hospitals", curves.GetRoc(0))],
                ", with each hospital\u2019s patients in five ranges of its own scores."), Calibrate("calibration", 0, Subject));
        var (positives, benefit) = curves.GetBenefit();
        return El("div", Class("pair"),
            RocPlot.Draw([new("federated", $"Federated: AUC {ReportFormat.Value(figures.Overall!.Value)}", curves.GetRoc(0))],
                ", with a point between each two ranges of score."),
            Calibrate("calibration", 0, Subject),
            DecisionPlot.Draw([new("federated", "Federated", benefit)], positives, ""));
    }

    private XElement? Calibrate(string id, int output, string subject) =>
        curves.GetCalibration(output) is { IsEmpty: false } groups ? CalibrationPlot.Draw(id, groups, subject) : null;

    private XElement? Thresholds() => view.Protocol.Analyses!.Thresholds is not { } thresholds ? null : Table(
        "Patients are called positive from a predicted probability that the protocol fixed beforehand. With 95 % intervals.",
        ["Threshold", .. CallHeads, "Net benefit"],
        thresholds.Zip(figures.Totals[ScoreBins.Calls].Chunk(4), (threshold, cells) => (object?[])
        [
            $"{threshold}", .. Calls(cells[3], cells[2], cells[1], cells[0], 1),
            ReportFormat.Value(TalliedCurves.GetBenefit(cells[3], cells[1], threshold) / cells.Sum()),
        ]));

    private static string[] CallHeads => ["Sensitivity", "Specificity", "Positive predictive value", "Negative predictive value"];

    private IEnumerable<object> Calls(double found, double missed, double alarms, double cleared, int cells) =>
        new[] { (found, missed), (cleared, alarms), (found, alarms), (cleared, missed) }.Select(pair =>
            curves.GetShare(pair.Item1, pair.Item2, cells) is not { } share ? El("td", Class("withheld"), "too few")
                : El("td", El("b", $"{share.Mean:0.00}"), El("span", Class("sub"), $"{share.Low:0.00} to {share.High:0.00}")));

    private IEnumerable<XElement?> OfClasses(MulticlassTask task)
    {
        var (classes, cells) = (task.Classes, figures.Totals[ScoreBins.Calls].Chunk(task.Classes.Length).ToArray());
        var shown = new int[classes.Length, classes.Length];
        for (var i = 0; i < shown.Length; i++)
            shown[i / classes.Length, i % classes.Length] = (int)Math.Max(0, Math.Round(cells[i / classes.Length][i % classes.Length]));
        yield return ConfusionTable.Draw(task, shown, minimum: 1, "counts are approximate");
        yield return Table("Each class against the others; a patient is given the class with the highest probability. With 95 % intervals.",
            ["Class", .. CallHeads],
            from c in Enumerable.Range(0, classes.Length)
            let missed = cells[c].Sum() - cells[c][c]
            let alarms = cells.Sum(row => row[c]) - cells[c][c]
            select (object?[])[classes[c],
                .. Calls(cells[c][c], missed, alarms, cells.Sum(row => row.Sum()) - cells[c].Sum() - alarms, classes.Length - 1)]);
        yield return El("div", Class("pair"),
            RocPlot.Draw([.. classes.Select((name, c) => new PlotCurve(Kinds[c % Kinds.Length], name, curves.GetRoc(c)))],
                " of each class against the others."),
            classes.Select((name, c) => Calibrate($"calibration-{c + 1}", c, $"the probability of {name}")));
    }

    private XElement OfNumbers()
    {
        var outcome = TallyPlan.ScaleOf(view.Protocol);
        double Unscale(double value) => outcome.Typical!.Value + (outcome.Spread!.Value * value);
        return ScatterPlot.Draw([.. curves.GetMeans().Select(m => (Unscale(m.Predicted), Unscale(m.Measured)))], grouped: true, Subject);
    }
}
