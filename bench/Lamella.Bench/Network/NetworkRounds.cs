using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>
/// A coordinator and its sites with mutual TLS on loopback and everything durable: the time of each round by the ledger's own events.
/// </summary>
internal sealed class NetworkRounds : IAsyncDisposable
{
    /// <summary>Training patients each site claims.</summary>
    public const int Samples = 10;

    private readonly string folder;
    private readonly StudyProtocol protocol;
    private readonly List<RunningSite> sites = [];
    private readonly TaskCompletionSource ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<long> recorded = [];
    private TaskCompletionSource recordedNow = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private RunningCoordinator coordinator = null!;

    private NetworkRounds(string folder, StudyProtocol protocol) => (this.folder, this.protocol) = (folder, protocol);

    private RunId Run => new(ProtocolEncoding.Hash(protocol), "FedAvg", 1);

    /// <summary>Entries a round has in the ledger.</summary>
    public double EntriesPerRound => (double)coordinator.State.Head.Index / protocol.Training.Rounds;

    /// <summary>Creates a study whose second seed is run, because that run ends without a tally.</summary>
    /// <param name="width">Width of the head: the model has about 4096 x width numbers when large.</param>
    public static StudyProtocol CreateStudy(int siteCount, int width, bool isLarge, int rounds) => new()
    {
        Study = "network",
        Title = "Rounds without training",
        Seeds = [0, 1],
        Sites = [.. Enumerable.Range(0, siteCount).Select(i => new SiteSpec(new SiteId($"site-{i:000}"), SiteRole.Train))],
        Dictionary = [SampleStudy.Outcome with { Name = "response" }],
        Task = new BinaryTask("response", "yes"),
        Inputs = new InputSpec { Bags = new BagInput { Dimension = isLarge ? 4096 : 8 } },
        Split = new ColumnSplit(),
        Model = HeadPresets.Create("deepmil", new HeadOptions { Width = width, Attention = 4, Hidden = [4], Dropout = 0 }),
        Training = new TrainingSpec
        {
            Rounds = rounds,
            RoundSteps = 1,
            Batch = 1,
            Optimiser = new OptimiserSpec { Kind = OptimiserKind.Sgd, LearningRate = 0.1 }
        },
        Strategies = [new FedAvgSpec { Name = "FedAvg" }],
        Baselines = new BaselineSpec(),
        SecureAggregation = new SecureAggregationSpec(),
        Analyses = new AnalysesSpec { Version = AnalysesSpec.NewestVersion },
    };

    /// <summary>Begins the study of <see cref="CreateStudy"/>, without training.</summary>
    /// <param name="folder">For everything.</param>
    /// <param name="relay">What sites dial in the coordinator's place; null: nothing.</param>
    public static Task<NetworkRounds> BeginAsync(string folder, int siteCount, int width, bool isLarge, int rounds,
        ShapedRelay? relay = null) => BeginAsync(folder, CreateStudy(siteCount, width, isLarge, rounds), train: null, relay);

    /// <param name="folder">For everything.</param>
    /// <param name="train">Does a round's work for the site with a number; null: no training.</param>
    /// <param name="relay">What sites dial in the coordinator's place; null: nothing.</param>
    public static async Task<NetworkRounds> BeginAsync(string folder, StudyProtocol study, SiteTraining? train, ShapedRelay? relay = null)
    {
        var federation = new NetworkRounds(folder, study);
        await federation.StartAsync(train, relay);
        return federation;
    }

    public RunningCoordinator Coordinator => coordinator;

    /// <summary>Where the coordinator listens.</summary>
    public int Port { get; } = Ports.FindFree();

    /// <summary>Rounds that were recorded so far.</summary>
    public int Recorded
    {
        get
        {
            lock (recorded)
                return recorded.Count;
        }
    }

    /// <summary>Faults of the coordinator that nobody waited for.</summary>
    public IReadOnlyCollection<string> Broken => coordinator.Faults;

    /// <summary>Until the run is over.</summary>
    /// <returns>Seconds of each round but the first.</returns>
    public async Task<double[]> EndAsync()
    {
        await ended.Task;
        if (coordinator.State.RunOf(Run) is { Status: not RunStatus.Completed } run)
            throw new InvalidOperationException($"{run.Status}: {run.Reason}");
        return [.. recorded.Zip(recorded.Skip(1), (a, b) => Stopwatch.GetElapsedTime(a, b).TotalSeconds)];
    }

    /// <summary>Until so many rounds were recorded.</summary>
    public async Task RoundsAsync(int count)
    {
        while (true)
        {
            var next = Volatile.Read(ref recordedNow).Task;
            if (Recorded >= count)
                return;
            await next;
        }
    }

    /// <summary>Stops the coordinator and starts it again.</summary>
    public async Task RestartAsync()
    {
        await coordinator.DisposeAsync();
        coordinator = await RunningCoordinator.StartAsync(CoordinatorFolder.Open(Path.Combine(folder, "hub")), hear: Hear);
    }

    /// <summary>The identity of a site that joins and takes part in nothing; the caller disposes it.</summary>
    public async Task<SiteIdentity> JoinAsync(SiteId site)
    {
        var place = new SiteFolder(Path.Combine(folder, site.Value));
        using var log = new EgressLog(place.EgressLog, TimeProvider.System);
        var identity = await EgressGate.JoinAsync(JoinCode.Parse(coordinator.Invite(site).Code), place.Identity, log, null,
            CancellationToken.None);
        await coordinator.AdmitAsync(site, identity.Words);
        return identity;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var site in sites)
            await site.DisposeAsync();

        await coordinator.DisposeAsync();
    }

    private async Task StartAsync(SiteTraining? train, ShapedRelay? relay)
    {
        relay?.Target = Port;
        var settings = new CoordinatorSettings
        {
            Federation = "bench",
            Listen = $"127.0.0.1:{Port}",
            PublicAddress = $"127.0.0.1:{relay?.Port ?? Port}"
        };
        coordinator = await RunningCoordinator.StartAsync(
            CoordinatorFolder.Create(Path.Combine(folder, "hub"), settings, TimeProvider.System), hear: Hear);
        var manifest = ModelShape.Create(protocol.Model, protocol.Inputs, protocol.Task, 0).Manifest;
        for (var i = 0; i < protocol.Sites.Length; i++)
            await StartSiteAsync(protocol.Sites[i].Id, i, manifest, train);
        await coordinator.AskAsync(c =>
        {
            c.Propose(protocol, "bench", "bench");
            return true;
        });
        await Task.WhenAll(sites.Select(async s =>
        {
            s.Bind(Run.ProtocolSha256);
            await s.Host.WhenAsync(a => a.View.Studies.ContainsKey(Run.ProtocolSha256));
            await s.Host.RunAsync(a =>
            {
                a.Approve(Run.ProtocolSha256, "bench", SiteMetrics.AskedBy(protocol), "bench", "bench", null, 1, Samples);
                return true;
            });
        }));
        await coordinator.AskAsync(c =>
        {
            c.Queue(Run, "bench");
            return true;
        });
    }

    private async Task StartSiteAsync(SiteId site, int number, ParameterManifest manifest, SiteTraining? train)
    {
        var place = new SiteFolder(Path.Combine(folder, site.Value));
        (await JoinAsync(site)).Dispose();
        Directory.CreateDirectory(place.Jobs);
        var work = new NoTraining(manifest, number);
        sites.Add(new RunningSite(place, (round, job, _, _) => train?.Invoke(number, round, job) ?? work.Train(round, job),
            TimeProvider.System));
    }

    private void Hear(LedgerEvent e, FederationState state)
    {
        if (e is RoundRecorded)
        {
            lock (recorded)
                recorded.Add(Stopwatch.GetTimestamp());
            Interlocked.Exchange(ref recordedNow, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously))
                .TrySetResult();
        }

        if (e is RunEnded)
            ended.TrySetResult();
    }
}
