namespace Lamella.Worker;

/// <summary>The models with which a hospital compares a federated one in a tally. Scores are [test patients, outputs].</summary>
internal interface IComparedModels
{
    /// <summary>Scores the test patients with the hospital's own model, which it trains first if necessary.</summary>
    float[] ScoreOwn(SiteExamples patients, Action<StepProgress> progress, CancellationToken cancellation);

    /// <summary>Gets the scores of the study's model on clinical variables alone; null if there are none.</summary>
    float[]? ReadClinical(IReadOnlyList<Example> patients);

    /// <summary>Keeps the federated model's scores, for the tallies of the study's other models.</summary>
    void Keep(IReadOnlyList<SeedScores> groups)
    {
    }
}
