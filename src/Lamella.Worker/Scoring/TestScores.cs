namespace Lamella.Worker;

/// <summary>Scores a hospital's test patients.</summary>
internal static class TestScores
{
    /// <summary>Gets the part of their scores that the slides give, with all clinical values at 0; null if no analysis needs it.</summary>
    public static float[]? PredictSlides(StudyProtocol protocol, LocalTrainer trainer, float[] weights, IReadOnlyList<Example> patients,
        CancellationToken cancellation) => protocol.Plan.Methods[0].Tally is not { Effects.NeedsSlideScores: true } ? null
        : Predict(protocol, trainer, weights, [.. patients.Select(p => p with { Covariates = new float[p.Covariates.Length] })],
        cancellation).Scored.Scores;

    /// <summary>Gets their scores in the order of their ids; in a cross-validation each by the model that never saw them.</summary>
    public static SeedScores Predict(StudyProtocol protocol, LocalTrainer trainer, float[] weights, IReadOnlyList<Example> patients,
        CancellationToken cancellation)
    {
        // Predict in reading order: the last bits of a product depend on its neighbours in the batch.
        var width = protocol.Task.Outputs;
        var all = FoldModels.Score(protocol, trainer, weights, patients, cancellation);
        var rows = patients.Select((e, i) => (Patient: e, Scores: all[(i * width)..((i + 1) * width)]))
            .OrderBy(r => r.Patient.PatientId, StringComparer.Ordinal).ToList();
        return new SeedScores([.. rows.Select(r => r.Patient.PatientId)], new ScoredPatients(
            [.. rows.Select(r => r.Patient.Outcome.Value)],
            [.. rows.SelectMany(r => r.Scores)],
            width,
            protocol.Task is SurvivalTask ? [.. rows.Select(r => r.Patient.Outcome.Time)] : null)
        {
            Groups = [.. rows.Select(r => r.Patient.Fold).OfType<int>()],
        });
    }
}
