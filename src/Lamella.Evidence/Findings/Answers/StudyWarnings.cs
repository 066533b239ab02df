namespace Lamella.Evidence;

/// <summary>Lists what a reader must know beside the answers, in the order of the report.</summary>
internal static class StudyWarnings
{
    private const string LacksHospitals = "The totals lack at least one hospital.";

    public static IEnumerable<ReportWarning> List(ReportView view) =>
        [.. ListOrigin(view), .. ListData(view), .. ListRivals(view), .. ListModel(view), .. CalibrationText.ListWarnings(view)];

    private static IEnumerable<ReportWarning> ListOrigin(ReportView view)
    {
        const string Forgeable = "This ledger uses the signatures of simulations, which anyone can forge.";
        if (view.Course.Deployment is { ProvesIdentity: false })
            yield return new(WarningKind.Origin, Forgeable, "Signatures prove nothing.");
        if (view.Course.SyntheticData)
            yield return new(WarningKind.Origin, "The patients or tissue in this report are computer-generated.", "Synthetic data.");
        if (view.Protocol.Reporting.PermuteOutcome)
            yield return new(WarningKind.Origin, "The outcomes were shuffled before training.", "Negative control.");
        if (view.Protocol.Caution.Length > 0)
            yield return new(WarningKind.Origin, view.Protocol.Caution, "Caution.");
        if (view.Protocol.Inputs.Bags?.Extraction?.DescribeFirstLook() is { } firstLook)
            yield return new(WarningKind.Origin, firstLook, "First look.");

        if (TimingText.Warn(view) is { } changed)
            yield return changed;

        var tried = $"This project has tried {view.Course.TriedStudies} studies. The best of several flatters, so report all of them.";
        if (view.Course.TriedStudies > 1)
            yield return new(WarningKind.Origin, tried, "One of several.");
    }

    private static ReportWarning[] ListRivals(ReportView view) => ElsewhereAnswer.WarnOfRivals(view) is { } warning ? [warning] : [];

    private static IEnumerable<ReportWarning> ListData(ReportView view)
    {
        if (view.Figures.LeakWarning is { } leak)
            yield return new(WarningKind.Leak, leak) { Brief = "A predictor may give away the outcome." };
        if (view.IsLocal && view.Setting.IsTest && !view.Course.IsOverlapChecked)
        {
            const string Overlap = "Overlap with the training patients was not checked, because the model\u2019s files do not identify "
                + "them. If it was trained on some of these patients, its results are too high.";
            yield return new(WarningKind.Data, Overlap) { Brief = "Overlap with the training patients was not checked." };
        }

        foreach (var doubt in view.Course.Doubts)
            yield return new(WarningKind.Data, doubt) { Brief = GetFirstSentence(doubt) };
        if (!view.Course.MissingHospitals.IsEmpty)
        {
            var text = $"The figures and tables of this report lack the patients of {view.JoinNames(view.Course.MissingHospitals)}, which "
                + "came too late, had left the study or did not allow their totals.";
            yield return new(WarningKind.MissingHospitals, text) { Brief = LacksHospitals };
        }

        foreach (var group in view.Findings.Groups.Where(group => group.Totals.LacksSmallHospital))
        {
            var text = $"The figures of the {GroupWords.Of(group).Name} lack a hospital with "
                + $"fewer than {view.Protocol.Reporting.MinimumCell} patients, because a sum over two hospitals cannot hide it.";
            yield return new(WarningKind.MissingHospitals, text) { Brief = LacksHospitals };
        }
    }

    private static IEnumerable<ReportWarning> ListModel(ReportView view)
    {
        var figures = view.Findings.Figures;

        // A model that was trained on reversed codes learns them, so only other patients can show a reversal.
        var tested = view.FindAccuracy(FigureKind.External) ?? view.FindAccuracy(FigureKind.Overall);
        if (view.Protocol.Task is not RegressionTask && tested?.High < 0.5 && HospitalLimits.WasTestedElsewhere(view))
        {
            const string Reversed = "The model is worse than guessing, so check whether the codes of the outcome are reversed.";
            yield return new(WarningKind.Model, Reversed);
        }

        foreach (var group in view.Findings.Groups.Where(group => group.Totals.HasOutliers))
        {
            var text = $"The R\u00B2 of the {GroupWords.Of(group).Name} is uncertain, because the outcome "
                + "is skewed or has outliers. Differential privacy limits their influence, so the interval is wider. Put the "
                + "logarithm of the outcome into the tables, and predict that.";
            yield return new(WarningKind.Model, text) { Brief = "The outcome is skewed." };
        }

        bool LostCode(Variable variable) => CovariateLayout.Columns([variable], [variable.Name]).Any(view.Course.DroppedColumns.Contains);
        if (MergedCodes.FindWarning(view.Protocol, LostCode) is { } ofCodes)
            yield return new(WarningKind.Model, ofCodes) { Brief = "Rare codes may be scored wrongly." };

        foreach (var ofSlides in view.Course.Artefacts)
            yield return SlideShortcutText.ForReport(ofSlides);

        // The totals judge the number of tiles in the same way in a simulation and between hospitals.
        var tiles = figures.Find(FigureKind.TileCount);
        if (TileCountWarning.Of(tiles) is { } byTiles)
            yield return new(WarningKind.Model, byTiles) { Brief = "The amount of tissue alone predicts the outcome." };
        if (ShortcutWarning.Of(view.Figures, view.Protocol.Inputs, judgesTiles: tiles is null) is { } shortcut)
            yield return new(WarningKind.Model, shortcut) { Brief = "The model may recognise something other than disease." };

        if (view.Course.IsOverfitted)
            yield return new(WarningKind.Model, TrainingAdvice.ForOverfitted(view.Protocol)) { Brief = "The model overfits." };
        else if (TrainingAdvice.ForUntrainedRegression(view) is { } untrained)
            yield return new(WarningKind.Model, untrained) { Brief = "The training has not converged." };
    }

    private static string GetFirstSentence(string text) => text.Split(". ")[0].TrimEnd('.') + ".";
}
