namespace Lamella.Evidence;

/// <summary>Lists what a reader must know beside the answers, in the order of the report.</summary>
internal static class StudyWarnings
{
    public static IEnumerable<ReportWarning> List(ResultIndex results, ImmutableArray<ReportedFigure> figures) =>
        [.. ListOrigin(results.Model), .. ListData(results), .. ListModel(results, figures)];

    /// <summary>Lists the warnings that a study's comparisons record.</summary>
    public static IEnumerable<ReportWarning> ListStored(StudyProtocol study, StudyComparisons comparisons)
    {
        if (comparisons.Warning is not null)
            yield return new(WarningKind.Leak, comparisons.Warning);
        if (comparisons.FindOverOwn() is { IsOverfitted: true, IsUnfinished: not true } overfitted)
            yield return new(WarningKind.Model, TrainingAdvice.ForOverfitted(study.ForModel(overfitted.Strategy)));
    }

    private static IEnumerable<ReportWarning> ListOrigin(ReportModel model)
    {
        if (model.Deployment is { ProvesIdentity: false })
        {
            yield return new(WarningKind.Origin, "This ledger uses the signatures of simulations, which anyone can forge.",
                "Signatures prove nothing.");
        }

        if (model.SyntheticData)
            yield return new(WarningKind.Origin, "The patients or tissue in this report are computer-generated.", "Synthetic data.");
        if (model.Protocol.Caution.Length > 0)
            yield return new(WarningKind.Origin, model.Protocol.Caution, "Caution.");
    }

    private static IEnumerable<ReportWarning> ListData(ResultIndex results)
    {
        var leak = results.Model.Comparisons.Warning ?? LeakWarning.Of(results.Model);
        if (leak is not null)
            yield return new(WarningKind.Leak, leak);
        foreach (var doubt in results.Model.Doubts)
            yield return new(WarningKind.Data, doubt);
        if (DescribeMissingHospitals(results) is { } missing)
            yield return new(WarningKind.MissingHospitals, missing);
        foreach (var group in results.Model.ListGroups().Where(group => group.UnhiddenPatients > 0 && !group.HasOnlySize))
        {
            yield return new(WarningKind.MissingHospitals, $"The figures of the {GroupWords.Of(group.Group).Name} lack a hospital with "
                + $"fewer than {results.Protocol.Reporting.MinimumCell} patients, because a sum over two hospitals cannot hide it.");
        }
    }

    private static IEnumerable<ReportWarning> ListModel(ResultIndex results, ImmutableArray<ReportedFigure> figures)
    {
        if (results.Model.HasUncentredTotals)
        {
            yield return new(WarningKind.Model, "Lamella 0.3.0 started this study. Its R\u00B2 within hospitals, and any answer about the "
                + "slides, reward a model for recognising the hospital. Run the study again in an empty folder before you cite them.");
        }

        foreach (var group in results.Model.ListGroups().Where(group => group.HasOutliers))
        {
            yield return new(WarningKind.Model, $"The R\u00B2 of the {GroupWords.Of(group.Group).Name} is withheld, because the outcome "
                + "is skewed or has outliers. The guarantee limits their influence, which would distort R\u00B2. Put the logarithm of the "
                + "outcome into the tables, and predict that.");
        }

        bool LostCode(Variable variable) => CovariateLayout.Columns([variable], [variable.Name]).Any(results.Model.DroppedColumns.Contains);
        if (MergedCodes.FindWarning(results.Protocol, LostCode) is { } ofCodes)
            yield return new(WarningKind.Model, ofCodes);

        // The totals judge the number of tiles in the same way in a simulation and between hospitals.
        var tiles = figures.Find(FigureKind.TileCount);
        if (TileCountWarning.Of(tiles) is { } byTiles)
            yield return new(WarningKind.Model, byTiles);
        if (ShortcutWarning.Of(results.Model.Comparisons, results.Protocol.Inputs, judgesTiles: tiles is null) is { } shortcut)
            yield return new(WarningKind.Model, shortcut);

        // The answer about an unfinished training already gives overfitting as its reason.
        var isUnfinished = results.OwnModels is [{ IsUnfinished: true }, ..];
        if (results.Main is not null && !isUnfinished && TrainingAdvice.IsOverfitted(results.Model, results.Main))
            yield return new(WarningKind.Model, TrainingAdvice.ForOverfitted(results.Protocol));
    }

    /// <summary>Names the hospitals whose patients are not in the totals; null if there are none.</summary>
    private static string? DescribeMissingHospitals(ResultIndex results)
    {
        const string Remedy =
            $"A hospital allows it with \u201C{SiteMetrics.Analyses}\u201D in the metrics of its policy and of its approval.";
        if (results.Model.Tally?.WithoutSilentHospitals() is not { } tally)
            return null;

        var protocol = results.Protocol;
        var expected = protocol.Plan.Recipe.SummingSites;
        var tallied = tally.Hospitals.Concat(tally.Further.SelectMany(group => group.Hospitals));
        var missing = results.JoinNames(expected.Except(tallied.Select(hospital => hospital.Site)));
        if (missing.Length == 0)
            return null;
        return $"{protocol.Texts.Findings.DescribeMissingTotals(results.Model, missing)} {Remedy}";
    }
}
