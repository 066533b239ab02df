namespace Lamella.Simulation;

/// <summary>Trains arms of a protocol in a folder of their own.</summary>
/// <param name="gate">Limits how many trainings run at once.</param>
/// <param name="bags">Cached bags, shared by all trainers.</param>
internal sealed class ArmTrainer(SimulationOptions options, SemaphoreSlim gate, BagCache bags)
{
    /// <summary>Gets the path of what the ledger has about the tally of the first strategy.</summary>
    public static string TallyFile { get; } = Path.Combine("state", "tally.json");

    public ModelContext Context { get; init; } = new();

    /// <summary>Trains the arms that are not finished.</summary>
    /// <param name="data">The patients for each seed.</param>
    public async Task TrainAsync(Study study, IReadOnlyDictionary<ulong, StudyData> data, OutputFolder folder,
        CancellationToken cancellation)
    {
        var protocol = study.Protocol;
        var shape = UpdateLayout.ShapeOf(protocol);
        using var handlers = new StudyHandlers(study, shape, data, folder, gate, bags, options) { ReadClinical = Context.ReadClinical };
        if (folder.IsLocal)
        {
            await RunArmsAsync(among: null);
            return;
        }

        // No federation can run retired totals, and a finished study needs none.
        var arms = data.SelectMany(seed => ArmRunner.TrainedArms(protocol, seed.Key).Select(arm => arm.Key).Where(seed.Value.Trains));
        if (protocol.HasRetiredTotals && arms.Select(ArmRunner.RecordFile).Append(TallyFile).All(file => File.Exists(folder.PathOf(file))))
            return;

        var samples = protocol.Sites.ToDictionary(s => s.Id, s => SamplesOf(s.Id, data.Values));
        await using var federation = new InProcessFederation(folder.PathOf("state", "federation"), protocol, samples, handlers,
            options.Time, options.Policy, Context);
        foreach (var file in study.ModelFiles)
            federation.Import(file);
        await RunArmsAsync(federation);

        handlers.OnTested();
        var state = await federation.WhenScoredAsync(cancellation);
        var run = new RunId(study.ProtocolSha256, protocol.Strategies[0].Name, data.Keys.Min());
        if (state.Runs.GetValueOrDefault(run) is { } ended && StudyTally.Read(state.StudyOf(run), ended) is { } tally)
            JsonFile.Replace(folder.PathOf(TallyFile), tally);

        Task RunArmsAsync(InProcessFederation? among)
        {
            List<ArmRunner> seeds = [.. data.Select(seed => new ArmRunner(
                new ArmContext(study, shape, seed.Value, folder, gate, bags, options, among, handlers)
                {
                    ReadRegression = Context.ReadRegression,
                },
                seed.Key))];
            seeds.ForEach(seed => seed.ReportPlan());
            return RunSeedsAsync(seeds, cancellation);
        }
    }

    /// <summary>Counts the rounds and passes of a protocol's arms under one seed, for the progress bar.</summary>
    public static int Units(StudyProtocol protocol)
    {
        var sites = protocol.Sites.Count(s => s.Role == SiteRole.Train);
        var arms = (protocol.Baselines.Local || protocol.Baselines.Ensemble ? sites : 0) + (protocol.Baselines.Pooled ? 1 : 0);
        return (arms * ArmPlanner.CountCentralUnits(protocol)) + protocol.Strategies.Sum(strategy => RunLength.Rounds(protocol, strategy));
    }

    /// <summary>Overlaps seeds, so that no core waits for a seed's last arm. Throws the error of the first seed that has one.</summary>
    private async Task RunSeedsAsync(List<ArmRunner> seeds, CancellationToken cancellation)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var running = new Queue<Task>();
        try
        {
            foreach (var seed in seeds)
            {
                if (running.Count == options.Parallel)
                    await running.Dequeue();
                running.Enqueue(seed.RunAsync(stop.Token));
            }

            while (running.TryDequeue(out var seed))
                await seed;
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Gets the minimum and maximum number of patients of a site's update.</summary>
    private static (long Least, long Most) SamplesOf(SiteId site, IEnumerable<StudyData> seeds)
    {
        var underSeeds = seeds.Select(data => data.Sites.First(s => s.Site.Id == site)).ToList();
        var least = underSeeds.Min(s => s.Data.ReportedCounts.Train);
        var most = underSeeds.Max(s => Math.Max(s.Train.Count + s.Validation.Count, s.Data.ReportedCounts.Train));
        return (Math.Max(1, least), Math.Max(1, most));
    }
}
