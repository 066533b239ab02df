namespace Lamella.Pathology.Tests;

public sealed class SharedExtractionTests : ExtractionTests
{
    private const int SlideCount = 40, Workers = 8, Deaths = 3, MaxReports = 10;
    private const string Queue = "queue";

    public SharedExtractionTests() => Contract = Contract with { LeaveOut = ExtractionContract.UsualDefects };

    [Fact]
    [Trait("Tier", "long")]
    public void Workers_that_are_killed_at_any_moment_end_in_the_store_of_one_process()
    {
        Paint(SlideCount - 3);
        File.Copy(SlideOf("s00.tif"), SlideOf("copy.tif"));
        new SlideZoo(Slides).DamagedPixels();
        Assert.Equal(SlideCount, Directory.GetFiles(Slides).Length);
        File.WriteAllText(PathOf("clinical.csv"), "patient,slide\n"
            + string.Concat(Directory.GetFiles(Slides).Order(StringComparer.Ordinal).Skip(2)
                .Select((file, i) => $"P{i:D3},{Path.GetFileName(file)}\n")));
        ExtractionJob WithTable(ExtractionJob job) => job with { Patients = SlidePatients.Read(PathOf("clinical.csv")) };
        var alone = Extract(WithTable);
        var expected = ReadStore();
        foreach (var folder in Directory.GetDirectories(Store).Where(folder => Path.GetFileName(folder) != "private"))
            Directory.Delete(folder, recursive: true);
        File.Delete(Path.Combine(Store, "private", "catalogue.db"));

        Plan(WithTable);
        var deaths = 0;
        Parallel.For(0, Workers, new ParallelOptions { MaxDegreeOfParallelism = Workers }, worker =>
        {
            for (var life = 0; ; life++)
            {
                var stream = new RandomStream(1, $"worker {worker}", "death", (ulong)life);
                if (Work($"w{worker}x{life}", WithTable, life < Deaths ? stream.NextInt(MaxReports) : null))
                    return;
                Interlocked.Increment(ref deaths);
            }
        });
        var together = Extract(WithTable);

        Assert.InRange(deaths, Deaths, Deaths * Workers);
        Assert.Equal((alone.Made, 0, alone.Refused), (together.Made, together.Kept, together.Refused));
        Assert.Equal(expected, ReadStore());
        Assert.Empty(Directory.GetDirectories(Path.Combine(Store, "private", "queues")));
    }

    [Fact]
    public async Task A_worker_without_a_heartbeat_loses_its_slide_to_another_and_a_second_plan_queues_nothing_twice()
    {
        Paint(3);
        var time = new ManualTime();
        Plan(job => job);
        var slides = new SlideQueue(Store, Queue);
        var silent = new QueueMember(slides, "silent", time);
        var (ticket, _) = silent.TakeAll(default).First();
        silent.Dispose();

        Plan(job => job);
        Assert.Equal(3, slides.CountSlides());
        var other = Task.Run(() => Work("other", job => job with { Time = time }, death: null)).WaitAsync(Eventually.Longest);
        while (!other.IsCompleted)
        {
            time.Advance(QueueMember.HeartbeatInterval);
            await Task.Yield();
        }

        Assert.True(await other);
        Assert.Equal(0, slides.CountSlides());
        slides.Finish(ticket, new SlideRecord { File = "late", Slide = "late" });
        Assert.Equal((3, 0), Extract() is var summary ? (summary.Made, summary.Refused) : default);
        Assert.Equal(3, Catalogue().Count);
    }

    [Fact]
    public void A_large_slide_is_taken_first_and_one_that_has_its_bag_is_not_queued()
    {
        Paint(2);
        Extract();
        File.WriteAllBytes(SlideOf("small.tif"), new byte[10]);
        File.WriteAllBytes(SlideOf("large.tif"), new byte[1000]);
        Plan(job => job);
        using var member = new QueueMember(new SlideQueue(Store, Queue), "one", TimeProvider.System);

        Assert.Equal("large.tif", member.TakeAll(default).First().File);
        Assert.Equal(["large.tif"], new SlideQueueFolder(Store, Queue).ListTaken("one"));
        Assert.Equal(["small.tif"], member.TakeAll(default).Select(taken => taken.File));
    }

    /// <summary>Paints slides of different sizes.</summary>
    private void Paint(int count)
    {
        for (var i = 0; i < count; i++)
            PyramidWriter.Write(SlideOf($"s{i:D2}.tif"), 640 + (8 * i), 560, new PlainTissue(50, 50, 560, 460),
                new PyramidOptions { MicronsPerPixel = 0.5 }, CancellationToken.None);
    }

    private void Plan(Func<ExtractionJob, ExtractionJob> change)
    {
        using var encoder = new BuiltInEncoder(Contract.TileSize, Contract.MicronsPerPixel);
        using var store = SlideStore.OpenForWriting(Store, Contract);
        SharedExtraction.Plan(change(new ExtractionJob { SlideFolder = Slides, Contract = Contract, Encoder = encoder }), store, Queue);
    }

    /// <summary>Works until the queue is empty, or until death. Returns false if it died.</summary>
    /// <param name="death">The number of reports after which it dies; null: it lives.</param>
    private bool Work(string worker, Func<ExtractionJob, ExtractionJob> change, int? death)
    {
        using var encoder = new BuiltInEncoder(Contract.TileSize, Contract.MicronsPerPixel);
        var job = change(new ExtractionJob { SlideFolder = Slides, Contract = Contract, Encoder = encoder, Readers = 1 });
        try
        {
            SharedExtraction.Work(job with { Progress = death is { } reports ? new DiesAfter(reports) : null }, Store, Queue, worker);
            return true;
        }
        catch (DeathException)
        {
            new SlideQueueFolder(Store, Queue).End(worker);
            return false;
        }
    }

    /// <summary>Reads all rows, without times, and the hashes of all files that contain results.</summary>
    private List<string> ReadStore() =>
    [
        .. Catalogue().Select(row => JsonSerializer.Serialize(row with { Examined = default, Seconds = 0 })),
        .. Directory.GetFiles(Store, "*", SearchOption.AllDirectories).Where(file => Path.GetFileName(file) != "catalogue.db")
            .Order(StringComparer.Ordinal).Select(file => $"{Path.GetRelativePath(Store, file)} {FileDigest.Sha256(file)}"),
    ];

    private sealed class DiesAfter(int reports) : IProgress<ExtractionProgress>
    {
        private int left = reports;

        public void Report(ExtractionProgress value)
        {
            if (left-- == 0)
                throw new DeathException();
        }
    }

    private sealed class DeathException : Exception;
}
