namespace Lamella.Worker;

/// <summary>Examines a folder of slides, or extracts feature bags from them.</summary>
internal static class SlidesHandler
{
    /// <summary>Runs the job: a trial, a scan without a store, a share of an extraction with a queue, and otherwise a whole one.</summary>
    /// <param name="id">The job's id.</param>
    /// <exception cref="LamellaException">A file is missing or invalid, or the store is unusable.</exception>
    public static JobResult Run(string id, SlidesJob asked, Action<JobProgress> progress, CancellationToken cancellation)
    {
        var contract = asked.ContractFile is { } file ? ExtractionContract.Read(file) : ExtractionContract.Usual;
        var started = TimeProvider.System.GetTimestamp();
        var isEightBits = StoreArithmetic.ChooseEightBits(asked);
        if (isEightBits)
            asked = asked with { CudaRuntime = null };
        using var encoder = ContractEncoder.Open(contract, asked.Threads, asked.CudaRuntime, asked.Encoders, isEightBits);
        var job = new ExtractionJob
        {
            SlideFolder = asked.Slides,
            Contract = contract,
            Encoder = encoder,
            MicronsPerPixel = asked.MicronsPerPixel,
            Overrides = asked.Overrides is { } overrides ? OverrideTable.Read(overrides) : OverrideTable.Empty,
            Patients = asked.OnlySlide is null ? ReadTable(asked) : null,
            RegionFolder = asked.Regions,
            AllowsUnusedRegions = asked.AllowsUnusedRegions,
            TruthClass = asked.TruthClass,
            Readers = asked.Readers,
            ReusedStores = asked.ReusedStores ?? [],
            Withdrawn = (asked.Withdrawn ?? []).ToHashSet(ComposedText.Comparer),
            SkipsUnlinked = asked.SkipsUnlinked,
            Progress = new Reporter(progress),
        };

        if (asked.OnlySlide is not null)
            return JobAnswers.Extraction.Write(id, CorrectionHandler.Extract(asked, job, cancellation));

        // Without slides, or with a table of others, no store is created or changed.
        if (asked is { Archive: { } name, Scratch: { } scratch })
            job = job with { Archive = new(name, new FetchFolder(scratch), job.Patients!), Overrides = job.Overrides.ForArchive() };
        else if (asked.Worker is null)
            job = Link(asked, job, cancellation);
        if (asked.IsTrial)
            return JobAnswers.Trial.Write(id, TrialHandler.Run(asked, job, job.Time.GetElapsedTime(started), cancellation));
        if (asked.Store is null)
            return WorkerAnswers.Scan.Write(id, SlideScanner.Run(job, cancellation));
        if (asked is { Queue: { } shared, Worker: { } worker })
        {
            SharedExtraction.Work(job, asked.Store, shared, worker, cancellation);
            return JobAnswers.Queue.Write(id, new QueueWorkDone());
        }

        Action wait = () => Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, cancellation).GetAwaiter().GetResult();
        using var store = SlideStore.OpenForWriting(asked.Store, contract, asked.WaitsForStore ? wait : null, job.Arithmetic);
        if (asked.Queue is { } queue)
        {
            SharedExtraction.Plan(job, store, queue, cancellation);
            return JobAnswers.Queue.Write(id, new QueueWorkDone());
        }

        var summary = job.Archive is null ? Extractor.Run(job, store, cancellation) : ArchiveExtraction.Run(job, store, cancellation);
        var report = new ExtractionReport(summary, contract.ToFeatureContract(encoder.Dimension).Hash(), SlideOwners.Of(job.Patients));
        return JobAnswers.Extraction.Write(id, report.ToAnswer());
    }

    /// <summary>Gets the job with the way of linking that fits its folder.</summary>
    /// <exception cref="LamellaException">The table lists none of the slides, or its guessed ids seem not to be people.</exception>
    private static ExtractionJob Link(SlidesJob asked, ExtractionJob job, CancellationToken cancellation)
    {
        var folder = new FolderOfSlides(job, asked.Store, cancellation);
        folder.Job.RequirePatients(folder.Slides);
        if (asked is { Table: not null, PatientColumn: null, Store: not null })
            ExtractionInventory.RequirePeople(ExtractionInventory.Take(folder, isIdGuessed: true));
        return folder.Job;
    }

    private static SlidePatients? ReadTable(SlidesJob asked) => (asked.Table, asked.Archive) switch
    {
        (null, null) => null,
        (not null, null) => SlidePatients.Read(asked.TableEntry!, asked.SlideColumn, asked.Owners),
        ({ } table, _) => SlidePatients.ReadIdentifiers(table, asked.PatientColumn, asked.SlideColumn),
        _ => throw new LamellaException(ErrorCodes.UsageWrong, "Slides from an archive need a table that lists them.",
            "Give the extraction a table with the patients and their accession numbers, study numbers or file names."),
    };

    private sealed class Reporter(Action<JobProgress> report) : IProgress<ExtractionProgress>
    {
        public void Report(ExtractionProgress value) =>
            report(new JobProgress(value.SlidesDone, value.SlidesTotal, TilesPerSecond: value.TilesPerSecond,
                SecondsLeft: value.Left?.TotalSeconds)
            { Pace = value.Pace });
    }
}
