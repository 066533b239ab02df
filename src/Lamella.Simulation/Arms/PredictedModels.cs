namespace Lamella.Simulation;

/// <summary>The models that a simulated hospital compares with in a tally. They are arms that have been tested already.</summary>
internal sealed class PredictedModels(SiteId site, Func<PredictionTable> readOwn, Func<PredictionTable?> readClinical) : IComparedModels
{
    public float[] ScoreOwn(SiteExamples patients, Action<StepProgress> progress, CancellationToken cancellation) =>
        [.. readOwn().TestRows(ScopeNames.Site(site)).SelectMany(row => row.Scores)];

    public float[]? ReadClinical(IReadOnlyList<Example> patients)
    {
        if (readClinical() is not { } clinical)
            return null;
        var rows = clinical.Rows.Where(row => row.Site == site && row.Split != PredictionTable.Train).ToDictionary(row => row.Id);
        return [.. patients.SelectMany(patient => rows[patient.PatientId].Scores)];
    }
}
