namespace Lamella.Site.Tests;

/// <summary>A cluster that runs one job at a time. Its queue is a lock on a file, and its worker a script that answers every job.</summary>
public sealed class OneSlotTests : FolderTests
{
    private const string Worker = """
        while read -r job; do
          id=$(sha256sum < "$job/in/job.json" | cut -c1-64)
          echo "{\"job\":\"$id\",\"slides\":1}" > "$job/out/result.json"
          echo "{\"end\":\"$id\"}"
        done
        """;

    private int Submissions => Directory.GetFiles(PathOf(), "*.pid").Length;

    [Fact]
    public async Task An_idle_worker_gives_way_to_another_study_and_to_a_question()
    {
        await using var executor = Open();

        foreach (var job in new[] { Study("first"), Study("first"), Study("second"), Question(), Study("first") })
            await CompleteAsync(executor, job);

        Assert.Equal(4, Submissions);
    }

    [Fact]
    public async Task A_question_is_answered_between_the_rounds_of_a_study_that_never_pauses()
    {
        await using var executor = Open();
        await CompleteAsync(executor, Study("busy"));

        var asking = CompleteAsync(executor, Question());
        while (!asking.IsCompleted)
            await CompleteAsync(executor, Study("busy"));
        await asking;
        await CompleteAsync(executor, Study("busy"));

        Assert.Equal(3, Submissions);
    }

    [Fact]
    public async Task The_worker_of_a_site_that_was_killed_gives_way()
    {
        await using var killed = Open();
        await CompleteAsync(killed, Study("left"));
        await using var restarted = Open();

        await CompleteAsync(restarted, Question());
        await CompleteAsync(restarted, Study("left"));

        Assert.Equal(3, Submissions);
    }

    [Theory]
    [InlineData(40, false)]
    [InlineData(41, true)]
    public async Task A_place_that_took_twenty_minutes_to_get_is_kept_for_twice_as_long(int minutes, bool givesWay)
    {
        var scheduler = new Scheduler(
            new ClusterSettings { Submit = "true {name} {script}", State = "true {name}", Cancel = "true {name}" }, TimeProvider.System);
        var places = new ClusterPlaces();
        var holder = Study("holder");
        var queued = Study("queued");
        foreach (var job in new[] { holder, queued })
        {
            places.Register(job, isKept: true);
            await new ClusterWorker(scheduler, job, "data", "", disk: null, TimeProvider.System).SendAsync(job.FullName, default);
        }

        var script = new FileInfo(ClusterWorker.FindFiles(holder)!.Script);
        script.LastWriteTimeUtc = script.Directory!.CreateSubdirectory(ClusterScript.Started).LastWriteTimeUtc.AddMinutes(-20);

        Assert.Equal(givesWay ? holder.FullName : null, places.FindObstacle(queued, TimeSpan.FromMinutes(minutes))?.FullName);
    }

    private static async Task CompleteAsync(ClusterExecutor executor, JobFolder job) =>
        Assert.IsType<JobCompleted>(await executor.RunAsync(job, _ => { }, default).WaitAsync(Eventually.Longest));

    private ClusterExecutor Open()
    {
        var pid = PathOf("{name}.pid");
        var cancelled = PathOf("{name}.cancelled");
        var settings = new ClusterSettings
        {
            Submit = $"setsid flock {PathOf("slot")} bash {{script}} > /dev/null 2>&1 & echo $! > {pid}",
            State = $"[ -e {cancelled} ] || echo RUNNING",
            Cancel = $"kill -KILL -$(cat {pid}); touch {cancelled}",
        };
        var command = new WorkerCommand("/bin/bash", ["-c", Worker]);
        return new ClusterExecutor(settings, command, WorkerSandbox.None("it is a script"), PathOf("site"), new HastyTime())
        {
            AllowsUnconfinedWork = () => true,
        };
    }

    private JobFolder Question() => Write("question", new SelfTestJob());

    private JobFolder Study(string name) => Write(name, new ScoreJob
    {
        Protocol = CohortService.JsonOf(PolicedSite.Protocol),
        Site = EgressStudy.Me,
        Run = new RunId(ProtocolEncoding.Hash(PolicedSite.Protocol), "fedavg", 1),
        Map = Protocols.MapReader.ParseOrThrow("tables: [{file: none.csv, patient: id}]", "map.yaml"),
        MapFile = "map.yaml",
        Data = "data",
        Cohort = "cohort",
    });

    private JobFolder Write(string name, JobSpec spec)
    {
        var job = new JobFolder(PathOf("jobs", name));
        job.WriteJob(spec, ImmutableDictionary<string, string>.Empty);
        return job;
    }

    /// <summary>Measures each wait as ten times its length.</summary>
    private sealed class HastyTime : TimeProvider
    {
        public override long TimestampFrequency => base.TimestampFrequency / 10;
    }
}
