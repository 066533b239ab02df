namespace Lamella.Simulation;

/// <summary>Runs the unfinished arms of one seed, and saves a record, predictions and a model for each.</summary>
internal sealed class ArmRunner(ArmContext context, ulong seed)
{
    private readonly StudyProtocol protocol = context.Study.Protocol;
    private readonly LeftOutHospitals leftOut = new(context.Study.Protocol, context.Data, context.Folder, seed);

    private IEnumerable<(ArmKey Key, StrategySpec? Strategy)> Asked =>
        TrainedArms(protocol, seed).Where(a => context.Data.Trains(a.Key));

    /// <summary>Gets the arms to train. A local study trains each in one place, and that of one hospital trains no baseline.</summary>
    private IEnumerable<(ArmKey Key, StrategySpec? Strategy)> Selected => context.Folder.IsLocal
        ? Asked.Where(arm => protocol.IsPooled || arm.Strategy is not null).Select(arm => (arm.Key, (StrategySpec?)null))
        : Asked;

    /// <summary>Gets the arms of a seed that are trained, in the order of the report.</summary>
    public static IEnumerable<(ArmKey Key, StrategySpec? Strategy)> TrainedArms(StudyProtocol protocol, ulong seed)
    {
        if (protocol.Baselines.Local || protocol.Baselines.Ensemble)
        {
            foreach (var site in protocol.Sites.Where(s => s.Role == SiteRole.Train).OrderBy(s => s.Id))
                yield return (new ArmKey(ArmNames.Local(site.Id), null, seed), null);
        }

        if (protocol.Baselines.Pooled && !protocol.IsPooled)
            yield return (new ArmKey(ArmNames.Pooled, null, seed), null);
        foreach (var strategy in protocol.Strategies)
            yield return (new ArmKey(ArmNames.Federated, strategy.Name, seed), strategy);
    }

    /// <summary>Gets the path of an arm's record.</summary>
    public static string RecordFile(ArmKey key) => Path.Combine("state", "arms", key.FileName + ".json");

    /// <summary>Gets the path of an arm's model.</summary>
    public static string ModelFile(ArmKey key) => ResultsModels.FileOf(results: "", key.Arm, key.Strategy, key.Seed);

    /// <summary>Reports the expected work of the arms.</summary>
    public void ReportPlan()
    {
        foreach (var (key, strategy) in Selected)
        {
            context.Progress.OnArmPlanned(ArmPlanner.Plan(protocol, context.Data, key, strategy));
            if (Finished(key))
                context.Progress.OnArmFinished(key.Label);
        }

        leftOut.ReportPlan(context.Progress);
    }

    /// <summary>Runs the arms, as many at once as the options allow.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        // A tally compares with the hospitals' own models, so these come first.
        foreach (var stage in Selected.Where(a => !Finished(a.Key)).GroupBy(a => ArmNames.SiteOf(a.Key.Arm) is not null))
        {
            await Parallel.ForEachAsync(stage,
                new ParallelOptions { MaxDegreeOfParallelism = context.Options.Parallel, CancellationToken = cancellation },
                async (arm, stop) => await TrainNamedAsync(arm.Key, arm.Strategy, stop));
        }

        await leftOut.TrainAsync(context, cancellation);
    }

    private bool Finished(ArmKey key) => File.Exists(context.Folder.PathOf(RecordFile(key)));

    /// <summary>Trains an arm, and names it in errors.</summary>
    private async Task TrainNamedAsync(ArmKey key, StrategySpec? strategy, CancellationToken cancellation)
    {
        try
        {
            await TrainAsync(key, strategy, cancellation);
        }
        catch (LamellaException fault) when (!fault.Fault.StartsWith(key.Label, StringComparison.Ordinal))
        {
            throw new LamellaException(fault.Code, $"{key.Label}: {fault.Fault}", fault.Remedy, fault);
        }

        context.Progress.OnArmFinished(key.Label);
    }

    private async Task TrainAsync(ArmKey key, StrategySpec? strategy, CancellationToken cancellation)
    {
        var started = context.Options.Time.GetTimestamp();
        var (status, outcomes) = (RunStatus.Completed, ImmutableArray<RoundOutcome>.Empty);
        Rescaling? rescaling = null;
        ArmModel model;
        if (strategy is null && protocol.IsEvaluation)
        {
            var weights = Worker.ModelFile.Read(context.Shape, context.Study.ModelFiles[0]);
            model = new ArmModel(Units: 0, weights, Curve: []);
        }
        else if (strategy is null)
        {
            model = await context.Gate.RunAsync(() => Central(key).Run(cancellation), cancellation);
        }
        else
        {
            var finished = await new FederatedArm(context, key, strategy).RunAsync(cancellation);
            model = finished.Model;
            rescaling = finished.Run.Rescaling;
            status = finished.Run.Status;
            outcomes = [.. finished.Run.Rounds];
        }

        using var trainer = context.CreateTrainer(protocol.Training.Optimiser, protocol.Training.Batch);
        float[] Score(IReadOnlyList<Example> examples) => FoldModels.Score(protocol, trainer, model.Weights, examples, cancellation);
        SavePredictions(key, Score, rescaling);
        leftOut.TestOwnModel(key, Score);
        var sha256 = SaveModel(key, model.Weights);
        if (context.Folder.IsLocal && !protocol.IsPooled && key.Strategy == protocol.Strategies[0].Name)
            SaveBaselines(key, model);
        var seconds = context.Options.Time.GetElapsedTime(started).TotalSeconds;
        Save(new ArmRecord(key, model.Units, seconds, sha256, model.Curve, status, outcomes,
            TileMetrics.Of(Evidence(trainer, model), seed, protocol.Reporting.Bootstrap)));
    }

    /// <summary>One hospital's own model and its pooled one are the study's model, so their files get copies of it.</summary>
    private void SaveBaselines(ArmKey trained, ArmModel model)
    {
        var rows = context.Folder.ReadPredictions(trained).Rows.Select(row => row with { SlideScores = [] }).ToImmutableArray();
        foreach (var key in Asked.Where(arm => arm.Strategy is null).Select(arm => arm.Key))
        {
            var predictions = new PredictionTable(key.Arm, Strategy: null, seed, rows);
            PredictionsCsv.Write(context.Folder.PathOf(PredictionsCsv.FolderName), predictions, protocol.Task);
            var sha256 = SaveModel(key, model.Weights);
            Save(new ArmRecord(key, model.Units, Seconds: 0, sha256, Curve: [], RunStatus.Completed, Outcomes: [], TileMetrics: []));
        }
    }

    /// <summary>
    /// Gets the tile scores of the test patients whose bags contain the tiles' truth; none if the head has no tile scores.
    /// </summary>
    private List<TileEvidence> Evidence(LocalTrainer trainer, ArmModel model)
    {
        var evidence = new List<TileEvidence>();
        var isAttention = protocol.Model.Blocks.Any(b => b is GatedAttentionBlock or LinearAttentionBlock or ClassTokenBlock);
        foreach (var site in context.Data.Sites)
        {
            foreach (var patient in site.Test)
            {
                var weights = FoldModels.Select(protocol, model.Weights, patient.Fold);
                if ((patient.Bag as PatientBag)?.TileLabels() is not { } truth || trainer.TileScores(weights, patient) is not { } scores)
                    return [];
                evidence.Add(new TileEvidence(site.Site.Id, [.. scores.Select(s => isAttention ? s * scores.Length : s)],
                    [.. truth.Select(t => (float)t)]));
            }
        }

        return evidence;
    }

    private CentralArm Central(ArmKey key)
    {
        var isAtOneSite = ArmNames.SiteOf(key.Arm) is not null;
        var sites = context.Data.Training.Where(s => !isAtOneSite || key.Arm == ArmNames.Local(s.Site.Id)).ToList();
        var draws = isAtOneSite ? sites[0].Data.Draws.Named(key.Arm) : ArmNames.Pooled;
        var trained = key.Strategy is null ? protocol : protocol.ForOneComputer(protocol.Plan[key.Strategy].Spec);
        return new CentralArm(context, trained, key, draws, [.. sites.Select(s => s.Patients)]);
    }

    /// <param name="rescaling">That of a federation's model; a local study fits its own.</param>
    private void SavePredictions(ArmKey key, Func<IReadOnlyList<Example>, float[]> scores, Rescaling? rescaling)
    {
        // Training patients set the risk groups of survival reports, and the scale of an ensemble's members.
        var rows = context.Rows(key, scores, withTraining: protocol.Task is SurvivalTask);
        bool IsHeldOut(PredictionRow row) => row.Group == FoldFits.FoldsOf(protocol);
        if (context.Folder.IsLocal && key.Arm == ArmNames.Federated && protocol.Plan.Methods[0].Tally is { Rescales: true } plan)
        {
            var outOfFold = rows.RemoveAll(row => IsHeldOut(row) || row.Split == PredictionTable.Train);
            rescaling = plan.Slope!.FitRescaling(PredictionTable.Score(outOfFold));
        }

        if (rescaling is not null)
            rows = [.. rows.Select(row => IsHeldOut(row) ? Rescale(row) : row)];

        var table = new PredictionTable(key.Arm, key.Strategy, key.Seed, rows);
        PredictionsCsv.Write(context.Folder.PathOf(PredictionsCsv.FolderName), table, protocol.Task);

        PredictionRow Rescale(PredictionRow row) => row with
        {
            Scores = [.. rescaling.Apply(protocol.Task, row.Scores)],
            SlideScores = [.. rescaling.Apply(protocol.Task, row.SlideScores)],
        };
    }

    private string SaveModel(ArmKey key, float[] weights)
    {
        var manifest = context.Shape.Finished;
        using var bytes = new MemoryStream();
        Safetensors.Write(bytes, manifest, weights.AsMemory(0, manifest.TotalCount));
        context.Folder.Write(ModelFile(key), stream => bytes.WriteTo(stream));
        return Convert.ToHexStringLower(SHA256.HashData(bytes.GetBuffer().AsSpan(0, (int)bytes.Length)));
    }

    private void Save(ArmRecord record)
    {
        context.Folder.Write(RecordFile(record.Key), record.Write);
        File.Delete(context.Folder.PathOf("state", "arms", record.Key.FileName + ".checkpoint"));
        var run = Path.Combine(context.Folder.FullName, "state", "runs", record.Key.FileName);
        if (Directory.Exists(run))
            Directory.Delete(run, recursive: true);
    }
}
