namespace Lamella.Site;

/// <summary>
/// Limits a sandboxed worker. The kernel limits memory, threads and open files; the site monitors the disk (<see cref="DiskMonitor"/>).
/// </summary>
/// <param name="MaxMemoryBytes">Maximum memory in bytes.</param>
/// <param name="MaxDiskBytes">Maximum number of bytes in the job's <c>out</c> folder.</param>
internal sealed record WorkerLimits(long MaxMemoryBytes, long MaxDiskBytes)
{
    /// <summary>Maximum number of threads and open files, far above what studies need.</summary>
    private const int MaxThreads = 1024, OpenFiles = 4096;

    /// <summary>
    /// Address space. .NET reserves 256 GB, or twice the machine's memory, and uses little of it. Without a limit, a worker could fill
    /// memory with page tables.
    /// </summary>
    private const long Addresses = 512L << 30;

    private const long MinMemoryBytes = 1_000_000_000;

    /// <summary>Temporary files of plain pictures: a billion pixels for each slide that is open.</summary>
    private static readonly long PictureBytes = 3_000_000_000 * Math.Clamp(Environment.ProcessorCount + 2, 4, SlidesJob.MaxSlidesAtOnce);

    private static readonly string[] WantOfMemory = ["out of memory", "cannot allocate", "can't allocate", "bad_alloc"];

    /// <summary>
    /// Gets whether the worker uses a card. Its driver reserves addresses for the memory of the machine and of all cards, so they are not
    /// limited.
    /// </summary>
    public bool HasCard { get; init; }

    /// <summary>
    /// Gets the limits of a job on this machine: three quarters of the site's memory, and twice the estimated disk space of the study.
    /// </summary>
    public static WorkerLimits Of(JobSpec job)
    {
        var memoryBytes = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 4 * 3;
        var pictureBytes = NeedsTemporaryFiles(job) ? PictureBytes : 0;
        var jobBytes = job is RunJob run ? 2 * StudyDisk.GetMaxBytes(run.ReadProtocol()) : pictureBytes;
        return new WorkerLimits(memoryBytes, MinMemoryBytes + jobBytes) { HasCard = job.UsesCuda };
    }

    internal static bool NeedsTemporaryFiles(JobSpec job) => OpensSlides(job) || job is BagsJob or GpuTrialJob;

    /// <summary>Returns true if a job reads the pixels of slides.</summary>
    internal static bool OpensSlides(JobSpec job) =>
        job is SlidesJob or InspectJob or PatientsJob { Slides.IsEmpty: false } or { Scratch: not null };

    /// <summary>
    /// Gets the start of the command line, which makes the kernel enforce the limits. Where the machine's own hard limit is lower, it
    /// cannot be raised, and stays. Shells count in KiB, and differ in their letter for threads.
    /// </summary>
    internal IEnumerable<string> GetCommandPrefix() =>
    [
        "/bin/sh", "-c",
        $"{{ ulimit -d {MaxMemoryBytes >> 10}; ulimit -v {(HasCard ? "unlimited" : $"{(Addresses + (4 * MaxMemoryBytes)) >> 10}")}; "
            + $"ulimit -u {MaxThreads} || ulimit -p {MaxThreads}; ulimit -n {OpenFiles}; ulimit -c 0; }} 2>/dev/null; exec \"$@\"",
        "worker",
    ];

    /// <summary>
    /// Adds the memory limit to the reason if the worker ran out of memory; .NET, libtorch and the C library report that before they abort.
    /// </summary>
    internal string DescribeCause(string cause, string errors) =>
        WantOfMemory.Any(words => errors.Contains(words, StringComparison.OrdinalIgnoreCase))
        ? $"{cause}; it needed more than the allowed {Readable.Bytes(MaxMemoryBytes)} of memory"
        : cause;
}
