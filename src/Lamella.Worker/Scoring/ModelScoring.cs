namespace Lamella.Worker;

/// <summary>Tests a run's models on the site's test patients; trains the site's own ones first.</summary>
internal sealed class ModelScoring(JobFolder folder, StudyProtocol study, RunId run, SiteData data, ModelShape shape, LocalTrainer trainer,
    BagCache bags) : IComparedModels
{
    private readonly StudyProtocol protocol = study.ForModel(run.Strategy);

    /// <summary>Gets the own model of a study with differential privacy; null in other studies.</summary>
    public PrivateOwnModel? PrivateOwn { get; init; }

    /// <summary>Tests the federated model, and the models that the study asks for beside it.</summary>
    /// <param name="weights">The federated model.</param>
    /// <param name="sha256">Hash of its file.</param>
    /// <param name="patients">The site's patients, scaled.</param>
    /// <exception cref="LamellaException">The test failed.</exception>
    public ImmutableArray<SiteScore> Score(float[] weights, string sha256, SiteExamples patients, Action<StepProgress> progress,
        CancellationToken cancellation)
    {
        if (!protocol.Plan.Methods[0].TestsTrainingPatients && data.Site.Role == SiteRole.Train)
            patients = patients with { Test = patients.HeldOut };

        var tested = new Dictionary<string, TestedModel>();
        var scores = new SiteScoring(study, run, data).Score(Test);
        var federated = tested[ArmNames.Federated].Patients;
        var own = tested.GetValueOrDefault(ArmNames.OwnModels)?.Patients ?? PrivateOwn?.Test([.. federated.Patients], cancellation);
        new OwnFigures(patients.Test.Count, Measure(federated), Measure(own)).Write(folder, run);
        return scores;

        TestedModel Test(string arm)
        {
            tested[arm] = arm switch
            {
                ArmNames.Federated => new TestedModel(sha256, Predict(weights, patients, cancellation)),
                ArmNames.OwnModels => TestOwn(patients, progress, cancellation),
                _ => throw new NotSupportedException($"A site cannot test the arm '{arm}'."),
            };
            return tested[arm];
        }

        ScoredMetric? Measure(SeedScores? model)
        {
            if (model is not { Scored.Count: > 0 })
                return null;
            var seed = data.Draws.GetBootstrapSeed(run.Seed);
            return ScopeScores.MeasureUnsuppressed(protocol, model.Scored, seed, ScopeNames.Site(data.Site.Id));
        }
    }

    public float[] ScoreOwn(SiteExamples patients, Action<StepProgress> progress, CancellationToken cancellation) =>
        TestOwn(patients, progress, cancellation).Patients.Scored.Scores;

    public float[]? ReadClinical(IReadOnlyList<Example> patients) =>
        new KeptScores(folder, study, run).ReadClinical([.. patients.Select(p => p.PatientId)]);

    public void Keep(IReadOnlyList<SeedScores> groups)
    {
        var tested = new TestedPatients(
            Patients: [.. groups.SelectMany(group => group.Patients)],
            Federated: [.. groups.SelectMany(group => group.Scored.Scores)]);
        new KeptScores(folder, study, run).Save(tested);
    }

    /// <summary>Gets the weights of the site's own model, and trains it first if it is missing.</summary>
    public float[] TrainOwn(SiteExamples patients, Action<StepProgress> progress, CancellationToken cancellation)
    {
        var model = new LocalModel(folder.LocalOf(study, run), progress);
        return model.Train(protocol, shape, data.Draws.Named(ArmNames.Local(data.Site.Id)), run.Seed, patients, bags, cancellation);
    }

    private TestedModel TestOwn(SiteExamples patients, Action<StepProgress> progress, CancellationToken cancellation)
    {
        var own = TrainOwn(patients, progress, cancellation);
        return new TestedModel(Hash(own), Predict(own, patients, cancellation));
    }

    private string Hash(float[] models)
    {
        using var hashed = new HashingStream(Stream.Null);
        Safetensors.Write(hashed, shape.Finished, FoldModels.Select(protocol, models, null));
        return hashed.Sha256;
    }

    private SeedScores Predict(float[] weights, SiteExamples patients, CancellationToken cancellation) =>
        TestScores.Predict(protocol, trainer, weights, patients.Test, cancellation);
}
