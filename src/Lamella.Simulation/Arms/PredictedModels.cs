namespace Lamella.Simulation;

/// <summary>The models that a simulated hospital compares with in a tally. They are arms that have been tested already.</summary>
internal sealed class PredictedModels(SiteId site, Func<PredictionTable> readOwn, Func<PredictionTable?> readClinical) : IComparedModels
{
    public float[] ScoreOwn(SiteExamples patients, Action<StepProgress> progress, CancellationToken cancellation) => ScoresOf(readOwn());

    public float[]? ReadClinical(IReadOnlyList<Example> patients) => readClinical() is { } clinical ? ScoresOf(clinical) : null;

    private float[] ScoresOf(PredictionTable table) => [.. table.TestRows(ScopeNames.Site(site)).SelectMany(row => row.Scores)];
}
