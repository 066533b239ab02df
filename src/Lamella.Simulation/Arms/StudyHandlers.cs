using System.Collections.Concurrent;

namespace Lamella.Simulation;

/// <summary>Does the work of a study's sites, with their patients and one trainer for each site and run.</summary>
internal sealed class StudyHandlers(Study study, ModelShape shape, IReadOnlyDictionary<ulong, StudyData> data, OutputFolder folder,
    SemaphoreSlim gate, BagCache bags, SimulationOptions options)
    : ISimulatedWork, IDisposable
{
    private readonly TaskCompletionSource tested = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentDictionary<(RunId Run, SiteId Site), (SiteRoundHandler Handler, LocalTrainer Trainer)> handlers = [];

    public bool ScoresModels => true;

    /// <summary>Gets the function that reads the predictions of the study's model on clinical variables; null without one.</summary>
    public Func<ulong, PredictionTable>? ReadClinical { get; init; }

    public async Task<(UpdateMade Update, string Path)> TrainAsync(SiteId site, RoundOrder order, RoundInputs inputs,
        CancellationToken cancellation)
    {
        var label = KeyOf(order.Run).Label;
        return await gate.RunAsync(() => Of(order.Run, site).Handler.Handle(order, inputs,
            step => options.Progress.OnStepFinished(label, site.Value, step.Done, step.Steps), cancellation), cancellation);
    }

    public SummedPatients DescribeSums(SiteId site, RunId run, byte[] nameKey)
    {
        var own = SiteOf(run, site);
        return new SummedPatients(study.Sites[site].Map, [.. own.Cohort.Summed.Select(p => PatientPseudonym.Of(nameKey, p.Id))],
            own.Data.ReportedCounts.Train)
        {
            Contract = data[run.Seed].Features?.Hash(),
        };
    }

    public async Task<ImmutableArray<SiteScore>> ScoreAsync(SiteId site, ScoreOrder order, CancellationToken cancellation)
    {
        var run = order.Run;
        await tested.Task.WaitAsync(cancellation);
        var scoring = new SiteScoring(study.Protocol, run, SiteOf(run, site).Data);
        return await gate.RunAsync(() => scoring.Score(arm => ReadTested(site, run, arm)), cancellation);
    }

    /// <summary>Lets the sites score: every arm has its predictions.</summary>
    public void OnTested() => tested.SetResult();

    public void Failed(RunId run, SiteId site, string message) => options.Progress.WriteNote($"{KeyOf(run).Label}, {site}: {message}");

    /// <summary>Gets the folder of a run's site state and curve.</summary>
    public string FolderOf(RunId run) => folder.PathOf("state", "runs", KeyOf(run).FileName);

    /// <summary>Releases the trainers of a finished run.</summary>
    public void Forget(RunId run)
    {
        foreach (var key in handlers.Keys.Where(k => k.Run == run))
        {
            if (handlers.TryRemove(key, out var made))
                made.Trainer.Dispose();
        }
    }

    public void Dispose()
    {
        foreach (var (_, trainer) in handlers.Values)
            trainer.Dispose();
    }

    private static ArmKey KeyOf(RunId run) => new(ArmNames.Federated, run.Strategy, run.Seed);

    private StudySite SiteOf(RunId run, SiteId site) => data[run.Seed].Sites.First(s => s.Site.Id == site);

    /// <summary>Reads what an arm predicted for a site.</summary>
    private TestedModel ReadTested(SiteId site, RunId run, string arm)
    {
        var trained = arm == ArmNames.OwnModels ? new ArmKey(ArmNames.Local(site), null, run.Seed) : KeyOf(run);
        var record = ArmRecord.Read(folder.PathOf(ArmRunner.RecordFile(trained)))!;
        var predictions = folder.ReadPredictions(trained);
        var folds = SiteOf(run, site).Patients.Predicted.ToDictionary(p => p.PatientId, p => p.Fold);
        var rows = predictions.TestRows(ScopeNames.Site(site)).Select(row => row with { Group = folds[row.Id] }).ToList();
        return new TestedModel(record.ModelSha256!, new SeedScores([.. rows.Select(row => row.Id)], PredictionTable.Score(rows)));
    }

    private (SiteRoundHandler Handler, LocalTrainer Trainer) Of(RunId run, SiteId site) =>
        handlers.GetOrAdd((run, site), key => Make(key.Run, key.Site));

    private (SiteRoundHandler Handler, LocalTrainer Trainer) Make(RunId run, SiteId id)
    {
        var protocol = study.Protocol;
        var plan = SiteRunPlan.Create(protocol, run, SiteOf(run, id).Data, shape) with
        {
            Compared = new PredictedModels(id, () => folder.ReadPredictions(new ArmKey(ArmNames.Local(id), null, run.Seed)),
                () => ReadClinical?.Invoke(run.Seed)),
        };
        var trainer = new LocalTrainer(shape, protocol.Task, protocol.Training, plan.Optimiser, LearningOptions.Default, bags);
        return (new SiteRoundHandler(plan, trainer, new SiteStateStore(Path.Combine(FolderOf(run), "sites", id.Value))), trainer);
    }
}
