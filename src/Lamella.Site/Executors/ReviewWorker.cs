namespace Lamella.Site;

/// <summary>
/// A worker that has reviewed a study's data, and waits for the study's first job. It has loaded the engine and compiled its code, which
/// is a large part of a small study's work.
/// </summary>
/// <remarks>
/// A sandbox cannot get further folders once it runs. So it shows the review's <c>in</c> and <c>out</c> under the study's paths too, and
/// these two folders become the study's. The worker never sees what a study has stored earlier.
/// </remarks>
/// <param name="review">The review's job folder, with the study's as its successor.</param>
/// <param name="view">What the worker was started with, from <see cref="DescribeView"/>.</param>
internal sealed class ReviewWorker(WorkerProcess process, DiskMonitor disk, JobFolder review, string view) : IAsyncDisposable
{
    /// <summary>Where its two folders wait, because the review's own is deleted.</summary>
    private readonly JobFolder waiting = new($"{review.FullName}-kept");

    public WorkerProcess Process => process;

    /// <summary>
    /// Describes what a sandbox fixes at its start. It keeps showing a file that another has replaced, so each has its inode.
    /// </summary>
    public static string DescribeView(JobSpec job, int? cores, WorkerLimits limits)
    {
        var files = job.Reads.Select(path => $"{FileStatus.Of(path)?.Place} {path}");
        return $"{cores} {limits.MaxMemoryBytes} {job.UsesCuda}\n{string.Join('\n', files)}";
    }

    /// <summary>Sets the worker's folders aside, and deletes the review's files.</summary>
    public void Wait(WorkerLimits limits)
    {
        DurableFile.CreateFolder(waiting.FullName);
        MoveFolders(review, waiting, limits);
        foreach (var file in Directory.GetFiles(waiting.InFolder).Concat(Directory.GetFiles(waiting.OutFolder)))
            File.Delete(file);
    }

    public bool IsFor(JobFolder study) => study.FullName == review.Successor!.FullName;

    /// <summary>Makes the worker's folders those of a study's first job, if the worker sees exactly what a new one would.</summary>
    /// <param name="wanted">What a new worker would be started with.</param>
    public bool TryTakeOver(JobFolder study, string wanted, WorkerLimits limits)
    {
        if (!process.IsRunning || wanted != view || !IsEmpty(study.OutFolder) || !IsEmpty(waiting.OutFolder))
            return false;

        foreach (var file in Directory.GetFiles(study.InFolder))
            File.Move(file, waiting.GetInputFile(Path.GetFileName(file)));
        Directory.Delete(study.InFolder);
        Directory.Delete(study.OutFolder);
        MoveFolders(waiting, study, limits);
        DurableFile.Delete(waiting.FullName);
        return true;
    }

    public async ValueTask DisposeAsync()
    {
        await process.DisposeAsync();
        DurableFile.Delete(waiting.FullName);
    }

    private static bool IsEmpty(string folder) => !Directory.EnumerateFileSystemEntries(folder).Any();

    private void MoveFolders(JobFolder from, JobFolder to, WorkerLimits limits)
    {
        Directory.Move(from.InFolder, to.InFolder);
        disk.MoveFolder(to.OutFolder, limits.MaxDiskBytes);
    }
}
