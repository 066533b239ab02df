namespace Lamella.Worker;

/// <summary>Keeps a run's data between jobs: the site's patients, the trainer and the round handler.</summary>
internal sealed class RunSession : IDisposable
{
    private readonly JobFolder folder;
    private readonly StudyProtocol study, protocol;
    private readonly SiteData data;
    private readonly ModelShape shape;
    private readonly SiteRunPlan plan;
    private readonly LocalTrainer trainer;
    private readonly SiteRoundHandler handler;
    private readonly ModelScoring scoring;

    /// <summary>Reads the site's data.</summary>
    /// <exception cref="LamellaException">The data are missing or invalid.</exception>
    public RunSession(JobFolder folder, RunJob spec, StudyProtocol study, SiteSource source, BagCache bags)
    {
        (this.folder, this.study, protocol) = (folder, study, study.ForModel(spec.Run.Strategy));
        var site = protocol.Sites.FirstOrDefault(s => s.Id == spec.Site)
            ?? throw new LamellaException(ErrorCodes.NotApproved, $"Site {spec.Site} is not in the protocol "
                + $"of study {protocol.Study}.", "Add the site to the protocol, and propose the study again.");
        data = new SiteDataLoader(protocol, site, source).Load(spec.Run.Seed);
        shape = UpdateLayout.ShapeOf(protocol);
        plan = SiteRunPlan.Create(protocol, spec.Run, data, shape);
        trainer = new LocalTrainer(shape, protocol.Task, protocol.Training, plan.Optimiser, LearningOptions.Default, bags);
        scoring = new ModelScoring(folder, study, Run, data, shape, trainer, bags)
        {
            PrivateOwn = protocol.Plan.Guarantee is not null ? new PrivateOwnModel(protocol, data, source, bags) : null,
        };
        var comparing = plan with { Compared = scoring, UpdateScoring = new UpdateScoring(folder, study, data, source, bags) };
        handler = new SiteRoundHandler(comparing, trainer, new SiteStateStore(folder.StateOf(spec.Run)));
    }

    public RunId Run => plan.Run;

    public void Dispose() => trainer.Dispose();

    /// <summary>Trains a round.</summary>
    /// <exception cref="LamellaException">The round failed.</exception>
    public UpdateMade Round(RoundJob spec, Action<StepProgress> progress, CancellationToken cancellation)
    {
        using var model = Open(spec, JobFolder.Model)!;
        using var control = Open(spec, JobFolder.Control);
        using var totals = Open(spec, JobFolder.Aggregates);
        var earlier = spec.Inputs.Where(input => input.Name is JobFolder.EarlierWeights or JobFolder.EarlierScaling);
        var earlierBytes = earlier.Sum(input => new FileInfo(folder.GetInputFile(input.Name)).Length);
        var inputs = new RoundInputs(model, control, totals) { AreChecked = true, EarlierBytes = earlierBytes };
        return handler.Handle(spec.Order, inputs, progress, cancellation).Update;
    }

    /// <summary>Tests the final federated model, and the site's own one, on the site's test patients.</summary>
    /// <exception cref="LamellaException">The test failed.</exception>
    public ImmutableArray<SiteScore> Score(ScoreJob spec, Action<StepProgress> progress, CancellationToken cancellation)
    {
        var totals = StudyPatients.ReadTotals(folder, spec, protocol);
        var patients = data.WithTotals(totals);
        if (totals is not null)
            DurableFile.Replace(Path.Combine(folder.LocalOf(study, Run), StartSpec.ScalingName), totals.Write);
        var sha256 = spec.Inputs.Single(i => i.Name == JobFolder.Model).Sha256;
        return scoring.Score(ReadFederated(spec), sha256, patients, progress, cancellation);
    }

    /// <summary>Writes the site's own model for the other hospitals.</summary>
    public void WriteOwnModel(OwnModelJob spec, Action<StepProgress> progress, CancellationToken cancellation)
    {
        var patients = data.WithTotals(StudyPatients.ReadTotals(folder, spec, protocol));
        var weights = scoring.TrainOwn(patients, progress, cancellation);
        var scale = ScoreScale.Of(protocol.Task, () => FoldModels.Score(protocol, trainer, weights, patients.Train, cancellation));
        DurableFile.Replace(Path.Combine(folder.LocalOf(study, Run), JobFolder.SentModel), new OwnModel(weights, scale).Write);
    }

    /// <summary>Tests the own models that the site has received.</summary>
    public ImmutableArray<RivalFigure> TestRivals(RivalsJob spec, CancellationToken cancellation)
    {
        var patients = data.WithTotals(StudyPatients.ReadTotals(folder, spec, protocol)).Test;
        var files = File.ReadAllBytes(folder.GetInputFile(JobFolder.ReceivedModels));
        var models = files.Chunk(files.Length / spec.Senders.Length).Select(file => OwnModel.Read(file)).ToList();
        var arms = spec.Senders.Select(ArmNames.Local);
        var rivals = arms.Zip(models, (arm, model) => new RivalScores(arm, Predict(model.Weights).Scores)).ToList();
        if (protocol.Baselines.Ensemble && models.Count > 1)
            rivals.Add(RivalScores.Average(rivals, models.ConvertAll(model => model.Scale)));

        var figures = new RivalFigures(protocol, data.Site.Id, Predict(ReadFederated(spec)), data.Draws);
        return data.Site.Role == SiteRole.Train ? figures.MeasureAtTrainer(rivals) : figures.MeasureAtTester(rivals);

        ScoredPatients Predict(float[] weights) => TestScores.Predict(protocol, trainer, weights, patients, cancellation).Scored;
    }

    /// <summary>Reads the final model, with the models of its folds if the job brings them.</summary>
    private float[] ReadFederated(RunJob spec)
    {
        using var file = Open(spec, JobFolder.Model)!;
        var published = Safetensors.Read(file, shape.Finished, "The final model");
        if (spec.Rescaling is { } rescaling)
            return rescaling.ApplyToWeights(shape, published);

        using var fits = Open(spec, JobFolder.Control);
        return fits is not null ? FoldModels.Read(protocol, Run, fits) : published;
    }

    private FileStream? Open(JobSpec spec, string name) =>
        spec.Inputs.Any(i => i.Name == name) ? File.OpenRead(folder.GetInputFile(name)) : null;
}
