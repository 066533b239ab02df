namespace Lamella.Worker;

/// <summary>Tests a run's models on the site's test patients; trains the site's own ones first.</summary>
internal sealed class ModelScoring(JobFolder folder, StudyProtocol study, RunId run, SiteData data, ModelShape shape, LocalTrainer trainer,
    BagCache bags)
{
    private readonly StudyProtocol protocol = study.ForModel(run.Strategy);

    /// <summary>Tests the federated model, and the models that the study asks for beside it.</summary>
    /// <param name="weights">The federated model.</param>
    /// <param name="sha256">Hash of its file.</param>
    /// <param name="patients">The site's patients, scaled.</param>
    /// <exception cref="LamellaException">The test failed.</exception>
    public ImmutableArray<SiteScore> Score(float[] weights, string sha256, SiteExamples patients, Action<StepProgress> progress,
        CancellationToken cancellation)
    {
        return new SiteScoring(folder, study, run, data).Score(arm => arm switch
        {
            ArmNames.OwnModels => TestOwn(patients.AtHome(), progress, cancellation),
            ArmNames.FineTuned => TestFineTuned(weights, patients, cancellation),
            _ => new TestedModel(sha256, Predict(weights, patients, cancellation)),
        });
    }

    private TestedModel TestOwn(SiteExamples patients, Action<StepProgress> progress, CancellationToken cancellation)
    {
        var model = new LocalModel(folder.LocalOf(study, run), progress);
        var own = model.Train(protocol, shape, data.Draws.Named(ArmNames.Local(data.Site.Id)), run.Seed, patients, bags, cancellation);
        return new TestedModel(Hash(own), Predict(own, patients, cancellation), model.IsUnfinished);
    }

    private TestedModel TestFineTuned(float[] weights, SiteExamples patients, CancellationToken cancellation)
    {
        var tuned = new FineTuning(protocol, protocol.Strategies.First(s => s.Name == run.Strategy), shape, bags)
            .Run(weights, patients.Train, data.Site.Id, data.Draws, run.Seed, cancellation);
        return new TestedModel(Hash(tuned), Predict(tuned, patients, cancellation));
    }

    private string Hash(float[] models)
    {
        using var hashed = new HashingStream(Stream.Null);
        Safetensors.Write(hashed, shape.Manifest, FoldModels.Select(protocol, models, null));
        return hashed.Sha256;
    }

    private SeedScores Predict(float[] weights, SiteExamples patients, CancellationToken cancellation)
    {
        // Predict in reading order: the last bits of a product depend on its neighbours in the batch.
        var width = protocol.Task.Outputs;
        var all = FoldModels.Score(protocol, trainer, weights, patients.Test, cancellation);
        var rows = patients.Test.Select((e, i) => (Patient: e, Scores: all[(i * width)..((i + 1) * width)]))
            .OrderBy(r => r.Patient.PatientId, StringComparer.Ordinal).ToList();
        return new SeedScores([.. rows.Select(r => r.Patient.PatientId)], new ScoredPatients(
            [.. rows.Select(r => r.Patient.Outcome.Value)], [.. rows.SelectMany(r => r.Scores)], width,
            protocol.Task is SurvivalTask ? [.. rows.Select(r => r.Patient.Outcome.Time)] : null)
        {
            Groups = [.. rows.Select(r => r.Patient.Fold).OfType<int>()],
        });
    }
}
