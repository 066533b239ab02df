namespace Lamella.Bench;

/// <summary>The predictions of a study's federated models for their test patients. </summary>
/// <param name="models">The rows of each model: there is one model for each seed and fold.</param>
internal sealed class TestPredictions(IReadOnlyList<IReadOnlyList<PredictionRow>> models)
{
    /// <summary>Reads the predictions of the given runs from the output folder of a simulation.</summary>
    public static TestPredictions Read(string folder, IEnumerable<RunResult> runs) => new(
    [
        .. from run in runs
           let file = Path.Combine(folder, PredictionsCsv.FolderName, PredictionsCsv.FileName(run.Arm, run.Strategy, run.Seed))
           from model in PredictionsCsv.Read(file).Rows.Where(row => row.Split == PredictionTable.Test).GroupBy(row => row.Group)
           select model.ToList(),
    ]);

    /// <summary>Selects the patients who must lead the report: those of the external hospitals, if there are any.</summary>
    public TestPredictions SelectLeading(IReadOnlyCollection<SiteId> external) =>
        external.Count == 0 ? this : new([.. models.Select(rows => rows.Where(row => external.Contains(row.Site)).ToList())]);

    /// <summary>Computes the metric on the test patients of all hospitals together, and averages it over the models.</summary>
    public Figure? ComputeOverAll() => ToFigure(models.Average(PairMetric.Compute));

    /// <summary>Computes the metric on the test patients of all hospitals and folds together, as a tally does.</summary>
    public Figure? ComputeAcrossFolds() => ToFigure(PairMetric.Compute([.. models.SelectMany(rows => rows)]));

    private Figure? ToFigure(double? value) =>
        value is null ? null : new Figure(value.Value, GroupSize.Of([.. models.SelectMany(rows => rows)]));
}
