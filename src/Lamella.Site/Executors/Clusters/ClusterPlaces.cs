namespace Lamella.Site;

/// <summary>
/// Knows the workers that keep a place on the cluster between jobs, and chooses the one that gives way to a queued job. The site cannot see
/// whether that job waits for other users or for the site's own place. So a place is kept the longer, the longer it took to get.
/// </summary>
internal sealed class ClusterPlaces
{
    /// <summary>How long a scheduler may take to start a job although it has room.</summary>
    private static readonly TimeSpan UsualDelay = TimeSpan.FromSeconds(10);

    private readonly Lock gate = new();
    private volatile ImmutableHashSet<string>? folders;

    /// <summary>Registers a job before its worker is submitted.</summary>
    /// <param name="isKept">Whether the worker stays after the job.</param>
    public void Register(JobFolder job, bool isKept)
    {
        lock (gate)
        {
            // What is on record before the first submission was left by a site that was killed.
            var known = folders ?? [.. Directory.GetDirectories(Path.GetDirectoryName(job.FullName)!).Where(IsOnRecord)];
            folders = isKept ? known.Add(job.FullName) : known.Remove(job.FullName);
        }
    }

    /// <summary>Finds the folder whose worker must give way to a job; null for none, or if the job is not queued.</summary>
    public JobFolder? FindObstacle(JobFolder job, TimeSpan waited)
    {
        if (ClusterWorker.FindFiles(job) is not { HasStarted: false })
            return null;
        var due =
            from folder in folders!.Remove(job.FullName)
            let files = ClusterWorker.FindFiles(new JobFolder(folder))
            where files is { HasStarted: true, HasEnded: false } && waited >= GetPatience(files)
            orderby files.LastUse
            select new JobFolder(folder);
        return due.FirstOrDefault();
    }

    private static bool IsOnRecord(string folder) => ClusterWorker.FindFiles(new JobFolder(folder)) is not null;

    private static TimeSpan GetPatience(ClusterFiles holder)
    {
        var patience = 2 * holder.QueueTime;

        // A worker for which another had to give way shows that places are scarce.
        return holder.HadWayMade ? patience : patience + UsualDelay;
    }
}
