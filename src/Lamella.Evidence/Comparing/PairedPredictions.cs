namespace Lamella.Evidence;

/// <summary>The predictions of two studies' models for the patients whom both have tested.</summary>
/// <param name="First">The first model's rows; <paramref name="Second"/> has the same patients in the same order.</param>
internal sealed record PairedPredictions(List<PredictionRow> First, List<PredictionRow> Second)
{
    /// <summary>Fewer common patients give no useful interval, and two cohorts could agree in their ids and outcomes by chance.</summary>
    private const int MinPatients = 20;

    /// <summary>Figures about fewer patients are paired if they have this share of them in common.</summary>
    private const double MinCommonShare = 0.8;

    /// <summary>Gets whether a figure also has patients whom the other lacks.</summary>
    public bool IsPart { get; init; }

    /// <summary>Pairs the predictions behind two figures; null unless both are on this computer and have patients in common.</summary>
    public static PairedPredictions? Find(ComparedFigure first, ComparedFigure second)
    {
        var firstRows = ReadRows(first);
        var secondRows = ReadRows(second);
        var pairs = Join(firstRows, secondRows);
        if (pairs is null)
            return null;
        return pairs with { IsPart = pairs.First.Count < Math.Max(CountTested(first, firstRows), CountTested(second, secondRows)) };
    }

    /// <summary>Measures a model on the patients behind another study's figure; null unless it has tested enough of them.</summary>
    public static ComparedFigure? MeasureOn(ComparedFigure held, ComparedFigure model)
    {
        var standIn = model with { Figure = new ReportedFigure(held.Figure.Kind, held.Figure.Method), IsStandIn = true };
        if (Find(held, standIn) is not { } pairs)
            return null;
        if (PatientMetric.Measure(model.Study.Protocol.Task, PredictionTable.Score(pairs.Second)) is not { } estimate)
            return null;
        return standIn with { Figure = standIn.Figure with { Value = estimate.Value, Patients = pairs.Second.Count } };
    }

    /// <summary>Measures the second model's figure minus the first one's; null if it is undefined.</summary>
    /// <param name="varianceFactor">See <see cref="Estimate.VarianceFactor"/>.</param>
    public Estimate? Subtract(TaskSpec task, double varianceFactor)
    {
        var difference = PatientMetric.Compare(task, PredictionTable.Score(Second), PredictionTable.Score(First).Scores);
        return difference is null ? null : difference with { VarianceFactor = varianceFactor };
    }

    /// <summary>A stand-in's rows are all that its study has tested, but its figure is about some of them.</summary>
    private static int CountTested(ComparedFigure compared, List<PredictionRow> rows) =>
        compared.IsStandIn ? compared.Figure.Patients : rows.Count;

    private static PairedPredictions? Join(List<PredictionRow> firstRows, List<PredictionRow> secondRows)
    {
        // Ids may repeat between hospitals. Where they do not, one study may have pooled the hospitals.
        var needsSite = new[] { firstRows, secondRows }.Any(rows => rows.DistinctBy(row => row.Id).Count() < rows.Count);
        (SiteId? Site, string Id) KeyOf(PredictionRow row) => (needsSite ? row.Site : null, row.Id);

        var pairs = firstRows.Join(secondRows, KeyOf, KeyOf, (one, other) => (First: one, Second: other)).ToList();
        var needed = Math.Min(MinPatients, MinCommonShare * Math.Max(firstRows.Count, secondRows.Count));
        if (pairs.Count == 0 || pairs.Count < needed)
            return null;

        // Two cohorts can number their patients alike, but do not give them the same outcomes.
        if (pairs.Exists(pair => pair.First.Outcome != pair.Second.Outcome || pair.First.Time != pair.Second.Time))
            return null;
        return new PairedPredictions(pairs.ConvertAll(pair => pair.First), pairs.ConvertAll(pair => pair.Second));
    }

    /// <summary>Reads the predictions of the first seed behind a figure over patients; empty if there are none.</summary>
    private static List<PredictionRow> ReadRows(ComparedFigure compared)
    {
        var protocol = compared.Study.Protocol;
        var model = compared.Model ?? protocol.Strategies[0].Name;
        if (compared.Study.Folder is not { } results)
            return [];

        var hasCohorts = !protocol.Plan.Groups.Further.Contains(PatientGroup.External);
        if (compared.Figure.Kind == FigureKind.External && hasCohorts && !compared.IsStandIn)
            return CohortPredictions.ReadAll(results, model);

        var ofModel = Path.Combine(results, StudyFiles.ByModelName, model);
        var name = PredictionsCsv.FileName(ArmNames.Federated, model, protocol.Seeds.Min());
        var file = Path.Combine(Directory.Exists(ofModel) ? ofModel : results, PredictionsCsv.FolderName, name);
        if (!File.Exists(file))
            return [];

        var table = PredictionsCsv.Read(file, model).WithoutFolds();
        if (compared.IsStandIn)
            return [.. table.Rows.Where(row => row.Split != PredictionTable.Train)];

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
