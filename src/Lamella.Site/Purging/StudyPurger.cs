namespace Lamella.Site;

/// <summary>Deletes the data of ended studies, one at a time. A repeated purge continues where it was interrupted.</summary>
internal sealed class StudyPurger(ISiteAccess site, SiteId id, SiteFolder folder, SiteWorker worker, TimeProvider time) : IDisposable
{
    /// <summary>How long running work may take to stop before the purge fails.</summary>
    private static readonly TimeSpan StopWait = TimeSpan.FromSeconds(60);

    private readonly SemaphoreSlim turn = new(1);
    private readonly PurgeRecords purges = new(folder);
    private readonly StudyDataDeletion purge = new(folder, worker.Log, time);

    /// <summary>Gets or sets what stops the jobs that people have started with a study's models.</summary>
    internal Func<string, Task> StopJobs { get; set; } = _ => Task.CompletedTask;

    /// <summary>Deletes an ended study's data, and searches for remains.</summary>
    /// <param name="study">The study's hash.</param>
    /// <param name="requestedBy">Who requested the purge.</param>
    /// <exception cref="LamellaException">The study is unknown or has not ended here (<see cref="ErrorCodes.StudyNotEnded"/>), or its work
    /// does not stop.</exception>
    public async Task<PurgeProof> PurgeAsync(string study, string requestedBy, CancellationToken cancellation)
    {
        await turn.WaitAsync(cancellation);
        try
        {
            var (begun, hashes) = await site.RunAsync(agent =>
            {
                var known = agent.RequireStudy(study);
                var begun = purge.Begin(known,
                    PurgeRules.GetBlockingReason(agent.View, known, id, time.GetUtcNow().ToUnixTimeMilliseconds()), requestedBy);

                // From now on no work starts for the study. Stop running work, and remove the study's sent statements from the outbox.
                agent.Tick();
                agent.TrimOutbox();
                return (begun, new StudyTraces(agent.ReadLedger(), id).Of(study, purges.Contains));
            });
            try
            {
                await site.WhenIdleAsync(study).WaitAsync(StopWait, time, cancellation);
            }
            catch (TimeoutException)
            {
                throw new LamellaException(ErrorCodes.StudyNotEnded, $"Work for study {begun.Name} has not stopped yet.",
                    "No new work starts for it. Try again in a few minutes.");
            }

            await StopJobs(study);
            await worker.ReleaseStudyAsync(study);
            return await Task.Run(() => purge.Complete(begun, hashes), cancellation);
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>Gets the studies whose retention time is over, and those with an interrupted purge.</summary>
    /// <param name="days">The policy's retention time in days; null for unlimited.</param>
    public IReadOnlyList<string> GetDue(SiteAgent agent, int? days)
    {
        var unfinished = purges.FindUnfinished().Select(p => p.Study);
        if (days is not { } kept)
            return [.. unfinished];
        var (traces, now) = (new StudyTraces(agent.ReadLedger(), id), time.GetUtcNow());
        return [.. unfinished.Union(agent.View.Studies.Values
            .Where(s =>
                s.Protocol.Sites.Any(x => x.Id == id) && !purges.Contains(s.Study) && PurgeRules.IsDue(kept, traces.EndOf(s.Study), now)
                && PurgeRules.GetBlockingReason(agent.View, s, id, now.ToUnixTimeMilliseconds()) is null && purge.HasData(s.Study))
            .Select(s => s.Study))];
    }

    public void Dispose() => turn.Dispose();
}
