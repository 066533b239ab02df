namespace Lamella.Site.Tests;

/// <summary>What a purge deletes, keeps, finds and resumes.</summary>
public sealed class StudyPurgeTests : FolderTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 1, 8, 0, 0, TimeSpan.Zero);
    private static readonly RunId Run = EgressStudy.Run;
    private static readonly string Study = Run.ProtocolSha256, Another = LedgerBuilder.CreateBlobName("another study"),
        Model = LedgerBuilder.CreateBlobName("a model"), Theirs = LedgerBuilder.CreateBlobName("their model");
    private readonly SiteFolder place;
    private readonly WorkerIncidentLog log;
    private readonly StudyDataDeletion purge;

    public StudyPurgeTests()
    {
        place = new SiteFolder(PathOf("site"));
        log = new WorkerIncidentLog(place.WorkerLog);
        purge = new StudyDataDeletion(place, log, new ManualTime(Now));
        foreach (var (study, model) in ((string, string)[])[(Study, Model), (Another, Theirs)])
        {
            Put($"jobs/{study[..16]}/in/job.json", $"{{\"protocol\":\"{study}\"}}");
            Put($"jobs/{study[..16]}/in/model.safetensors", "weights");
            Put($"jobs/{study[..16]}/out/state/0a1b2c3d-1/round-1-{model[..16]}/state.bin", "private head");
            Put($"jobs/{study[..16]}/out/local/1/model.safetensors", "own model");
            Put($"jobs/{study[..16]}/out/result.json", "scores");
            Put($"jobs/{study[..16]}/updates/0a1b2c3d-1/{model}", "update");
            Put($"studies/{study}.json", "binding");
            Put($"studies/{study}.made", $"{{\"what\":\"{model}\"}}");
            Put($"inbox/{model}", "a received model");
            Put($"inbox/{model}.part", "a piece");
            log.Add(new WorkerIncident(Now, Run with { ProtocolSha256 = study }, "died", null, "patient 4711 of " + study[..6]));
        }

        Put("ledger.db", $"...{Study}...{Another}");
        Put("egress.log", $"{Study}\n");
        Put("answers.log", $"{Study}\n");
        Put("policy.yaml", "studies: [\"*\"]\n");
    }

    private static HashSet<string> Hashes => [Study, Model];

    [Fact]
    public void All_of_the_study_goes_all_of_others_stays_and_the_proof_says_both()
    {
        var others = Files().Where(f => f.Contains(Another[..16]) || f.Contains(Theirs)).ToList();
        var proof = purge.Complete(Begin(), Hashes);

        Assert.DoesNotContain(Files(),
            f => !f.StartsWith("purges/", StringComparison.Ordinal) && (f.Contains(Study[..16]) || f.Contains(Model[..16])));
        Assert.Equal(10, others.Count);
        Assert.Empty(others.Except(Files()));
        Assert.DoesNotContain(Study[..6], File.ReadAllText(place.WorkerLog));
        Assert.Contains(Another[..6], File.ReadAllText(place.WorkerLog));
        Assert.Equal(Another, Assert.Single(log.Recent).Run.ProtocolSha256);

        Assert.True(proof.IsComplete);
        Assert.Equal(
            ["received models and totals 3", "states of training, with the updates made 1", "models of the hospital alone 1",
                "updates to be sent 1", "orders, scores and other files of work 2",
                "records of the cohort that was used 2", "lines of worker.log 1"],
            proof.Deleted.Select(d => $"{d.Kind} {d.Files}"));
        Assert.Equal("weights".Length + "a received model".Length + "a piece".Length, proof.Deleted[0].Bytes);
        Assert.Equal(["answers.log", "egress.log", "ledger.db"], proof.Kept.Select(k => k.File));
        Assert.All(proof.Kept, k => Assert.True(k.Why.Length > 20));
        Assert.Equal(2, proof.SearchedFor);
        Assert.Equal(Files().Count() - 2, proof.SearchedFiles);
        Assert.Equal(proof.Words, new PurgeRecords(place).Find(Study)!.Words);
        Assert.Contains("only the files below contain them", string.Join(' ', proof.Words));
    }

    /// <summary>A process loses its locks on a file when it closes any handle of that file (fcntl(2)).</summary>
    [Fact]
    public void The_running_site_keeps_its_lock_on_the_ledger()
    {
        File.Delete(place.Ledger);
        using var ledger = new SqliteEventStore(place.Ledger);
        var before = LocksOn(place.Ledger);
        Assert.NotEmpty(before);
        Assert.True(purge.Complete(Begin(), Hashes).IsComplete);
        Assert.Equal(before, LocksOn(place.Ledger));
    }

    [Fact]
    public void A_purge_that_was_interrupted_goes_on_and_still_says_what_there_was()
    {
        var begun = Begin();
        Assert.Equal(Study, Assert.Single(new PurgeRecords(place).FindUnfinished()).Study);
        Assert.True(new PurgeRecords(place).Contains(Study));

        // It died when it had counted and had deleted some.
        new PurgeRecords(place).Save(begun with { Deleted = [new PurgedKind("what was counted", 12, 345)] });
        Directory.Delete(Path.Combine(place.JobsOf(Study), "out"), recursive: true);
        File.Delete(Path.Combine(place.Inbox, Model));

        var again = new StudyDataDeletion(place, new WorkerIncidentLog(place.WorkerLog), new ManualTime(Now.AddDays(1)));
        var proof = again.Complete(again.Begin(State(), "whatever stands now", "somebody else"), Hashes);
        Assert.True(proof.IsComplete);
        Assert.Equal(("what was counted", "Dr North", Now), (Assert.Single(proof.Deleted).Kind, proof.By, proof.Asked));
        Assert.False(Directory.Exists(place.JobsOf(Study)) || File.Exists(Path.Combine(place.Inbox, Model + ".part")));
        Assert.Empty(new PurgeRecords(place).FindUnfinished());
    }

    [Fact]
    public void What_it_does_not_know_is_found_named_and_not_deleted()
    {
        // Across the blocks in which files are read.
        var far = new byte[(1 << 16) + 100];
        Encoding.ASCII.GetBytes(Model).CopyTo(far, (1 << 16) - 10);
        Directory.CreateDirectory(Path.Combine(place.FullName, "notes"));
        File.WriteAllBytes(Path.Combine(place.FullName, "notes", "far.bin"), far);
        Put($"copy-of-{Model[..16]}", "by its name");
        Put("upper.txt", Model.ToUpperInvariant());

        var proof = purge.Complete(Begin(), Hashes);
        Assert.False(proof.IsComplete);
        Assert.Equal([$"copy-of-{Model[..16]}", "notes/far.bin"], proof.Found);
        Assert.Contains("FOUND in copy-of-", string.Join(' ', proof.Words));

        File.Delete(Path.Combine(place.FullName, "notes", "far.bin"));
        File.Delete(Path.Combine(place.FullName, $"copy-of-{Model[..16]}"));
        Assert.True(purge.Complete(Begin(), Hashes).IsComplete);
    }

    [Fact]
    public void What_others_left_of_a_study_in_jobs_on_a_shared_disk_is_found()
    {
        Directory.Move(place.Jobs, PathOf("shared"));
        Directory.CreateSymbolicLink(Path.Combine(place.FullName, SiteFolder.JobsName), PathOf("shared"));
        var planted = Path.Combine(PathOf("shared"), "question-1", "in", "job.json");
        Directory.CreateDirectory(Path.GetDirectoryName(planted)!);
        File.WriteAllText(planted, Study);

        var proof = purge.Complete(Begin(), Hashes);
        Assert.Equal(["jobs/question-1/in/job.json"], proof.Found);
        File.Delete(planted);
        var complete = purge.Complete(Begin(), Hashes);
        Assert.True(complete.IsComplete);
        Assert.Equal(proof.SearchedFiles - 1, complete.SearchedFiles);
    }

    [Fact]
    public void Links_that_a_worker_left_go_and_what_they_lead_to_stays()
    {
        File.WriteAllText(PathOf("table.csv"), "the hospital's");
        File.CreateSymbolicLink(Path.Combine(place.JobsOf(Study), "out", "link"), PathOf("table.csv"));
        File.CreateSymbolicLink(Path.Combine(place.JobsOf(Study), "out", "nowhere"), PathOf("gone"));
        Directory.CreateDirectory(PathOf("slides"));
        File.WriteAllText(PathOf("slides", "one.svs"), "a slide");
        Directory.CreateSymbolicLink(Path.Combine(place.JobsOf(Study), "out", "folder"), PathOf("slides"));
        Assert.True(purge.Complete(Begin(), Hashes).IsComplete);
        Assert.False(Directory.Exists(place.JobsOf(Study)));
        Assert.True(File.Exists(PathOf("table.csv")) && File.Exists(PathOf("slides", "one.svs")));
    }

    [Fact]
    public void A_study_that_is_not_over_is_not_purged_and_nothing_of_it_is_marked()
    {
        var before = Files().ToList();
        Assert.ThrowsCode(ErrorCodes.StudyNotEnded,
            () => purge.Begin(State(), "its runs are not over", "Dr North"), "its runs are not over");
        Assert.Equal(before, Files());
    }

    [Fact]
    public void Whether_a_study_has_left_anything_is_known()
    {
        Assert.True(purge.HasData(Study));
        Directory.Delete(place.JobsOf(Study), recursive: true);
        File.Delete(Path.Combine(place.Studies, Study + ".json"));
        File.Delete(Path.Combine(place.Studies, Study + ".made"));
        Assert.True(purge.HasData(Study));
        log.DeleteStudy(Study);
        Assert.False(purge.HasData(Study));
        Assert.True(purge.HasData(Another));
    }

    [Fact]
    public void Where_the_proof_cannot_be_written_nothing_is_deleted()
    {
        using var disk = new SmallDisk(kilobytes: 512);
        var small = new SiteFolder(Path.Combine(disk.Folder, "site"));
        var jobs = Path.Combine(small.JobsOf(Study), "in", "model.safetensors");
        Directory.CreateDirectory(Path.GetDirectoryName(jobs)!);
        File.WriteAllText(jobs, "weights");
        var full = new StudyDataDeletion(small, new WorkerIncidentLog(small.WorkerLog), new ManualTime(Now));
        disk.Fill(leave: 0);
        Assert.ThrowsCode(ErrorCodes.DiskFull, () => full.Begin(State(), null, "Dr North"));
        Assert.True(File.Exists(jobs));
        Assert.False(new PurgeRecords(small).Contains(Study));
    }

    [Fact]
    public void A_study_that_left_nothing_has_a_proof_too()
    {
        var other = new StudyDataDeletion(new SiteFolder(PathOf("empty")), new WorkerIncidentLog(PathOf("empty", "worker.log")),
            new ManualTime(Now));
        var proof = other.Complete(other.Begin(State(), null, "Dr North"), Hashes);
        Assert.True(proof.IsComplete);
        Assert.Empty(proof.Deleted);
    }

    /// <summary>
    /// The locks of this process on an open file (proc_pid_fdinfo(5)). /proc/locks repeats and skips lines while other processes lock.
    /// </summary>
    private static List<string> LocksOn(string path) =>
    [
        .. Directory.EnumerateFiles("/proc/self/fd").Where(f => new FileInfo(f).LinkTarget == path)
            .SelectMany(f => File.ReadLines($"/proc/self/fdinfo/{Path.GetFileName(f)}"))
            .Where(l => l.StartsWith("lock:", StringComparison.Ordinal)),
    ];

    private PurgeProof Begin() => purge.Begin(State(), null, "Dr North");

    private static StudyState State() => new(Study, EgressStudy.Protocol, new StudyProposed(Study, "", "research", [], "Dr Study"));

    private IEnumerable<string> Files() => Directory.EnumerateFiles(place.FullName, "*", SearchOption.AllDirectories)
        .Select(f => Path.GetRelativePath(place.FullName, f)).Order();

    private void Put(string name, string text)
    {
        var path = Path.Combine(place.FullName, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }
}
