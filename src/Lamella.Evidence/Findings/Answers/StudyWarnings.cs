namespace Lamella.Evidence;

/// <summary>Lists what a reader must know beside the answers, in the order of the report.</summary>
internal static class StudyWarnings
{
    private const string LacksHospitals = "The totals lack at least one hospital.";

    public static IEnumerable<ReportWarning> List(ResultIndex results, ImmutableArray<ReportedFigure> figures) =>
        [.. ListOrigin(results.Model), .. ListData(results), .. ListModel(results, figures)];

    private static IEnumerable<ReportWarning> ListOrigin(ReportModel model)
    {
        foreach (var warning in model.Basis.ListWarnings())
            yield return warning;
        if (model.SyntheticData)
            yield return new(WarningKind.Origin, "The patients or tissue in this report are computer-generated.", "Synthetic data.");
        if (model.Protocol.Reporting.PermuteOutcome)
            yield return new(WarningKind.Origin, "The outcomes were shuffled before training.", "Negative control.");
        if (model.Protocol.Caution.Length > 0)
            yield return new(WarningKind.Origin, model.Protocol.Caution, "Caution.");
        if (model.Protocol.Inputs.Bags?.Extraction?.DescribeFirstLook() is { } firstLook)
            yield return new(WarningKind.Origin, firstLook, "First look.");

        if (model.TriedStudies > 1)
            yield return TriedStudies.Warn(model.TriedStudies);
    }

    private static IEnumerable<ReportWarning> ListData(ResultIndex results)
    {
        var leak = results.Figures.LeakWarning ?? LeakWarning.Of(results.Model);
        if (leak is not null)
            yield return new(WarningKind.Leak, leak) { Brief = "A predictor may give away the outcome." };
        if (results.Setting.WarnOfOverlap(results.Model) is { } overlap)
            yield return new(WarningKind.Data, overlap) { Brief = "Overlap with the training patients was not checked." };
        foreach (var warning in results.Model.InventoryWarnings)
            yield return new(WarningKind.Data, warning) { Brief = GetFirstSentence(warning) };
        foreach (var doubt in results.Model.Doubts)
            yield return new(WarningKind.Data, doubt) { Brief = GetFirstSentence(doubt) };
        if (DescribeMissingHospitals(results) is { } missing)
            yield return new(WarningKind.MissingHospitals, missing) { Brief = LacksHospitals };
        foreach (var group in results.Model.ListGroups().Where(group => group.UnhiddenPatients > 0 && !group.HasOnlySize))
        {
            var text = $"The figures of the {GroupWords.Of(group).Name} lack a hospital with "
                + $"fewer than {results.Protocol.Reporting.MinimumCell} patients, because a sum over two hospitals cannot hide it.";
            yield return new(WarningKind.MissingHospitals, text) { Brief = LacksHospitals };
        }
    }

    private static IEnumerable<ReportWarning> ListModel(ResultIndex results, ImmutableArray<ReportedFigure> figures)
    {
        // A model that was trained on reversed codes learns them, so only other patients can show a reversal.
        var tested = figures.Find(FigureKind.External) ?? figures.Find(FigureKind.Overall);
        if (results.Protocol.Task is not RegressionTask && tested?.High < 0.5 && results.Setting.WasTestedElsewhere(results))
        {
            const string Reversed = "The model is worse than guessing, so check whether the codes of the outcome are reversed.";
            yield return new(WarningKind.Model, Reversed);
        }

        foreach (var group in results.Model.ListGroups().Where(group => group.HasOutliers))
        {
            var text = $"The R\u00B2 of the {GroupWords.Of(group).Name} is uncertain, because the outcome "
                + "is skewed or has outliers. Differential privacy limits their influence, so the interval is wider. Put the "
                + "logarithm of the outcome into the tables, and predict that.";
            yield return new(WarningKind.Model, text) { Brief = "The outcome is skewed." };
        }

        bool LostCode(Variable variable) => CovariateLayout.Columns([variable], [variable.Name]).Any(results.Model.DroppedColumns.Contains);
        if (MergedCodes.FindWarning(results.Protocol, LostCode) is { } ofCodes)
            yield return new(WarningKind.Model, ofCodes) { Brief = "Rare codes may be scored wrongly." };

        foreach (var ofSlides in results.Model.SlideShortcuts)
            yield return SlideShortcutText.ForReport(ofSlides);

        // The totals judge the number of tiles in the same way in a simulation and between hospitals.
        var tiles = figures.Find(FigureKind.TileCount);
        if (TileCountWarning.Of(tiles) is { } byTiles)
            yield return new(WarningKind.Model, byTiles) { Brief = "The amount of tissue alone predicts the outcome." };
        if (ShortcutWarning.Of(results.Figures, results.Protocol.Inputs, judgesTiles: tiles is null) is { } shortcut)
            yield return new(WarningKind.Model, shortcut) { Brief = "The model may recognise something other than disease." };

        if (results.Setting.WarnOfTraining(results) is { } untrained)
            yield return new(WarningKind.Model, untrained) { Brief = "The training has not converged." };

        // The answer about an unfinished training already gives overfitting as its reason.
        var isUnfinished = results.Figures.OverOwn is { IsUnfinished: true };
        if (!isUnfinished && TrainingAdvice.IsOverfitted(results.Model, results.Main))
            yield return new(WarningKind.Model, TrainingAdvice.ForOverfitted(results.Protocol)) { Brief = "The model overfits." };
    }

    private static string GetFirstSentence(string text) => text.Split(". ")[0].TrimEnd('.') + ".";

    /// <summary>Names the hospitals whose patients are not in the totals; null if there are none.</summary>
    private static string? DescribeMissingHospitals(ResultIndex results)
    {
        if (results.Model.ReadTotals()?.Tally is not { } tally)
            return null;

        var protocol = results.Protocol;
        var expected = protocol.Plan.Recipe.SummingSites;
        var tallied = tally.Hospitals.Concat(tally.Further.SelectMany(group => group.Hospitals));
        var missing = results.JoinNames(expected.Except(tallied.Select(hospital => hospital.Site)));
        if (missing.Length == 0)
            return null;
        return $"The figures and tables of this report lack the patients of {missing}, which came too late, had left the study or did "
            + "not allow their totals.";
    }
}
