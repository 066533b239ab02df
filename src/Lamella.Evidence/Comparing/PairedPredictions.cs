namespace Lamella.Evidence;

/// <summary>The predictions of two studies' models for the patients whom both have tested.</summary>
/// <param name="First">The first model's rows; <paramref name="Second"/> has the same patients in the same order.</param>
internal sealed record PairedPredictions(List<PredictionRow> First, List<PredictionRow> Second)
{
    /// <summary>With fewer common patients than this share of either study, their difference is no longer that of the studies.</summary>
    private const double MinCommonShare = 0.8;

    /// <summary>Pairs the predictions behind two figures; null unless both are on this computer and about the same patients.</summary>
    public static PairedPredictions? Find(ComparedFigure first, ComparedFigure second)
    {
        var firstRows = ReadRows(first);
        var secondRows = ReadRows(second);

        // Ids may repeat between hospitals. Where they do not, one study may have pooled the hospitals.
        var needsSite = new[] { firstRows, secondRows }.Any(rows => rows.DistinctBy(row => row.Id).Count() < rows.Count);
        (SiteId? Site, string Id) KeyOf(PredictionRow row) => (needsSite ? row.Site : null, row.Id);

        var pairs = firstRows.Join(secondRows, KeyOf, KeyOf, (one, other) => (First: one, Second: other)).ToList();
        if (pairs.Count == 0 || pairs.Count < MinCommonShare * Math.Max(firstRows.Count, secondRows.Count))
            return null;

        // Two cohorts can number their patients alike, but do not give them the same outcomes.
        if (pairs.Exists(pair => pair.First.Outcome != pair.Second.Outcome || pair.First.Time != pair.Second.Time))
            return null;
        return new PairedPredictions(pairs.ConvertAll(pair => pair.First), pairs.ConvertAll(pair => pair.Second));
    }

    /// <summary>Measures the second model's figure minus the first one's; null if it is undefined.</summary>
    /// <param name="varianceFactor">See <see cref="Estimate.VarianceFactor"/>.</param>
    public Estimate? Subtract(TaskSpec task, double varianceFactor)
    {
        var difference = PatientMetric.Compare(task, PredictionTable.Score(Second), PredictionTable.Score(First).Scores);
        return difference is null ? null : difference with { VarianceFactor = varianceFactor };
    }

    /// <summary>Reads the predictions of the first seed behind a figure over patients; empty if there are none.</summary>
    private static List<PredictionRow> ReadRows(ComparedFigure compared)
    {
        var protocol = compared.Study.Protocol;
        var model = compared.Model ?? protocol.Strategies[0].Name;
        if (compared.Study.Folder is not { } results)
            return [];
        if (compared.Figure.Kind == FigureKind.External && !protocol.Plan.Groups.Further.Contains(PatientGroup.External))
            return CohortPredictions.ReadAll(results, model);

        var ofModel = Path.Combine(results, StudyFiles.ByModelName, model);
        var name = PredictionsCsv.FileName(ArmNames.Federated, model, protocol.Seeds.Min());
        var file = Path.Combine(Directory.Exists(ofModel) ? ofModel : results, PredictionsCsv.FolderName, name);

        // Under other splits, a figure is a mean over seeds or folds, which one file does not give.
        if (!protocol.TestsEveryPatient || !File.Exists(file))
            return [];

        var table = PredictionsCsv.Read(file, model).WithoutFolds();
        var main = table.TestRows(ScopeNames.Pooled).Where(row => protocol.MainSites.Contains(row.Site));
        var heldOut = table.Rows.Where(row => row.Split == PredictionTable.Test);
        var sites = protocol.Plan.Groups;
        return compared.Figure.Kind switch
        {
            FigureKind.Overall => [.. main],
            FigureKind.External => [.. heldOut.Where(row => sites.ListSites(PatientGroup.External).Contains(row.Site))],
            FigureKind.TestSet => [.. heldOut.Where(row => sites.ListSites(PatientGroup.TestSet).Contains(row.Site))],
            _ => [],
        };
    }
}
