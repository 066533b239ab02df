namespace Lamella.Worker;

/// <summary>Scores a hospital's test patients.</summary>
internal static class TestScores
{
    /// <summary>Gets the part of their scores that the slides give, with all clinical values at 0; null if no analysis needs it.</summary>
    public static float[]? PredictSlides(StudyProtocol protocol, LocalTrainer trainer, float[] weights, IReadOnlyList<Example> patients,
        CancellationToken cancellation)
    {
        if (protocol.Plan.Methods[0].Tally is not { NeedsSlideScores: true })
            return null;
        return Predict(protocol, trainer, weights, WithoutClinicalValues(patients), cancellation).Scored.Scores;
    }

    public static List<Example> WithoutClinicalValues(IReadOnlyList<Example> patients) =>
        [.. patients.Select(patient => patient with { Covariates = new float[patient.Covariates.Length] })];

    /// <summary>Gets their scores in the order of their ids; in a cross-validation each by the model that never saw them.</summary>
    public static SeedScores Predict(StudyProtocol protocol, LocalTrainer trainer, float[] weights, IReadOnlyList<Example> patients,
        CancellationToken cancellation)
    {
        // Predict in reading order: the last bits of a product depend on its neighbours in the batch.
        return Sort(protocol, patients, FoldModels.Score(protocol, trainer, weights, patients, cancellation));
    }

    /// <summary>Puts patients and their scores, [patients, outputs], into the order of their ids.</summary>
    public static SeedScores Sort(StudyProtocol protocol, IReadOnlyList<Example> patients, float[] all)
    {
        var width = protocol.Task.Outputs;
        var rowsById = Enumerable.Range(0, patients.Count).OrderBy(row => patients[row].PatientId, StringComparer.Ordinal).ToList();

        var sorted = rowsById.ConvertAll(row => patients[row]);
        var scores = rowsById.SelectMany(row => all[(row * width)..((row + 1) * width)]);
        var outcomes = sorted.Select(patient => patient.Outcome.Value);
        var times = sorted.Select(patient => patient.Outcome.Time);
        var scored = new ScoredPatients([.. outcomes], [.. scores], width, protocol.Task is SurvivalTask ? [.. times] : null)
        {
            Groups = [.. sorted.Select(patient => patient.Fold).OfType<int>()],
        };
        return new SeedScores([.. sorted.Select(patient => patient.PatientId)], scored);
    }
}
