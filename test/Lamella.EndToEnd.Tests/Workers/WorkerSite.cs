namespace Lamella.EndToEnd.Tests;

/// <summary>A site with a small table, its folder, and the first round of a run in which it trains long enough to be interrupted.</summary>
internal sealed class WorkerSite : ExecutorMedium
{
    private const int Steps = 400;
    private readonly TableConsortium consortium = new();
    private readonly TemporaryFolder folder = new();
    private readonly Study study;
    private readonly ModelShape shape;
    private readonly string model;
    private int jobs;

    public WorkerSite()
    {
        study = Study.Load(consortium.StudyFile, consortium.Data, ["inputs.standardise=site", $"training.roundSteps={Steps}"]);
        var protocol = study.Protocol;
        shape = ModelShape.Create(protocol.Model, protocol.Inputs, protocol.Task, CovariateLayout.Columns(protocol).Length);
        model = folder.File("model");
        using (var file = File.Create(model))
            Safetensors.Write(file, shape.Manifest,
                shape.Manifest.InitialWeights(Run.Seed).AsMemory(0, shape.Manifest.TotalCount));
        Order = new RoundOrder(Run, 1, RoundKind.Training, Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(model))), null, null,
            3, [SiteMetrics.TrainingLoss])
        {
            Attempt = new AttemptOrder(1, protocol.Sites.Length, [], KeepsState: true)
            {
                Context = new Head(1, MaskedFiles.Context),
                Run = new RunState(Run) { Masks = new MaskedRun(1) },
            },
        };
        Directory.CreateDirectory(Home);
        File.WriteAllText(Path.Combine(Home, "key"), "secret");
    }

    /// <summary>The site's folder.</summary>
    public string Home => folder.File("site");


    public Study Study => study;

    public SiteId Site { get; } = new("north");

    public RunId Run => new(study.ProtocolSha256, study.Protocol.Strategies[0].Name, 1);

    public RoundOrder Order { get; }

    internal override JobFolder NewJob() => NewJob(study.Protocol);

    internal override JobFolder NewEndlessJob() =>
        NewJob(study.Protocol with { Training = study.Protocol.Training with { RoundSteps = 1_000_000 } });

    private JobFolder NewJob(StudyProtocol protocol)
    {
        var job = new JobFolder(Path.Combine(Home, "jobs", $"job-{jobs++}"));
        var cohorts = new TestCohorts(new SiteFolder(Home));
        var cohort = cohorts.Add("all", study.Sites[Site].MapFile, study.Sites[Site].Folder, null, null, DateTimeOffset.UnixEpoch);
        job.WriteJob(
            new RoundJob
            {
                Protocol = JsonElement.Parse(ProtocolEncoding.Encode(protocol)),
                Site = Site,
                Run = Run,
                Map = cohort.ToMap(),
                MapFile = cohort.MapFile,
                Data = cohorts.Fingerprint(cohort),
                Cohort = cohorts.Fingerprint(cohort),
                Inputs = [new JobInput(JobFolder.Model, Order.ModelSha256)],
                Order = Order,
            },
            new Dictionary<string, string> { [JobFolder.Model] = model });
        return job;
    }

    internal override UpdateMade Expected()
    {
        var protocol = study.Protocol;
        var secret = StudySecrets.FileOf(new SiteFolder(Home).Studies, Run.ProtocolSha256);
        var source = study.Sites[Site] with { Secret = File.Exists(secret) ? File.ReadAllBytes(secret) : null };
        var data = new SiteDataLoader(protocol, protocol.Sites.Single(s => s.Id == Site), source).Load(Run.Seed);
        var plan = SiteRunPlan.Create(protocol, Run, data, shape);
        using var trainer = new LocalTrainer(shape, protocol.Task, protocol.Training, plan.Optimiser);
        using var published = File.OpenRead(model);
        return new SiteRoundHandler(plan, trainer,
            new SiteStateStore(folder.File("in-process"))).Handle(Order, new RoundInputs(published), null, default).Update;
    }

    /// <summary>The site's half of the work, with all patients in the study.</summary>
    public SiteWorker WorkOf(IExecutor executor)
    {
        var (folder, source) = (new SiteFolder(Home), study.Sites[Site]);
        var cohorts = new TestCohorts(folder);
        cohorts.Add("all", source.MapFile, source.Folder, null, null, DateTimeOffset.UnixEpoch);
        cohorts.Bind(Run.ProtocolSha256, "all");
        return new SiteWorker(folder, Site, executor, cohorts.Service, TimeProvider.System);
    }

    /// <summary>
    /// Trains a round as the only site of an attempt. Each call gets a new key, so that changed patients reach the worker, and equal
    /// updates give equal files.
    /// </summary>
    /// <param name="order">Null for the first round.</param>
    /// <param name="published">The file of the model; null for the first one.</param>
    public Task<UpdateMade> TrainAsync(SiteWorker work, RoundOrder? order = null, string? published = null)
    {
        var masks = work.Pipeline.Masks;
        masks.KeepOnly([]);
        var keys = ImmutableSortedDictionary<SiteId, string>.Empty.Add(Site, masks.CreateKey(Run.ProtocolSha256, 1));
        var state = SampleStudy.StateOf(study.Protocol) with { Attempt = new AttemptState(1, keys, 0, "") { Keys = keys } };
        return work.TrainAsync(order ?? Order, state, new RoundFiles(published ?? model, null, null));
    }

    /// <summary>The cluster that runs its jobs; null: this process starts workers.</summary>
    public SlurmCluster? Cluster { get; init; }

    internal override IExecutor Open() => Cluster?.Open(WorkerCommand.Find(), Home) ?? OpenAt(Home);

    /// <summary>The executor of another site's folder.</summary>
    public static IExecutor OpenAt(string home) => new LocalExecutor(
        WorkerCommand.Find(), WorkerSandbox.Detect(), home, TimeProvider.System)
    {
        AllowsUnconfinedWork = () => true,
    };

    internal override IExecutor OpenScript(string script) => Cluster?.Open(new WorkerCommand("/bin/bash", ["-c", script]), Home)
        ?? new LocalExecutor(new WorkerCommand("/bin/bash", ["-c", script]), WorkerSandbox.Detect(), Home, TimeProvider.System)
        {
            AllowsUnconfinedWork = () => true,
            Cores = () => Cores,
            Limits = job => Limits ?? WorkerLimits.Of(job),
        };

    /// <summary>Maximum number of processors of a script that replaces the worker; null: all.</summary>
    public int? Cores { get; set; }

    /// <summary>What such a script may take of the machine; null: what a worker may.</summary>
    public WorkerLimits? Limits { get; set; }

    public override void KillWorker()
    {
        foreach (var worker in Workers())
        {
            try
            {
                System.Diagnostics.Process.GetProcessById(worker).Kill();
            }
            catch (ArgumentException)
            {
                // It has ended since it was listed.
            }
        }
    }

    /// <summary>
    /// This site's workers: the test's own children, wherever they stand among the processes that lock them in, or processes of a cluster.
    /// </summary>
    public IReadOnlyList<int> Workers()
    {
        var found = new List<int>();
        foreach (var process in Directory.EnumerateDirectories("/proc").Select(Path.GetFileName).Where(n => int.TryParse(n, out _)))
        {
            try
            {
                // Where it is locked in, its folder stands among the words; elsewhere it works in it.
                var words = File.ReadAllText($"/proc/{process}/cmdline");
                if (words.Contains(WorkerCommand.Name + ".dll") && (Cluster is not null || Parent(process!) == Environment.ProcessId)
                    && (words.Contains(Home)
                        || new FileInfo($"/proc/{process}/cwd").LinkTarget?.StartsWith(Home, StringComparison.Ordinal) is true))
                    found.Add(int.Parse(process!));
            }
            catch (IOException)
            {
                // It ended while it was looked at.
            }
        }

        return found;
    }

    protected override void Dispose(bool disposing)
    {
        consortium.Dispose();
        folder.Dispose();
    }

    private static int Parent(string process) =>
        int.Parse(File.ReadLines($"/proc/{process}/status").First(l => l.StartsWith("PPid:", StringComparison.Ordinal))[5..]);
}
