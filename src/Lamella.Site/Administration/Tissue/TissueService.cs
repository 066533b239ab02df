namespace Lamella.Site;

/// <summary>Counts the tissue that pathologists have named in the viewer, and sends the counts that a data steward has seen.</summary>
internal sealed class TissueService(ViewerJobs viewer, SiteAdministration administration, SiteJobs jobs, SiteFolder folder,
    IExecutor executor)
{
    /// <summary>Gets the last count of a study since the site started, and its job; both are null before the first.</summary>
    public TissueCount Show(string study) =>
        jobs.Find<TissueCount>(SubjectOf(study)) is var (job, counted) ? (counted ?? new()) with { Job = job } : new();

    /// <summary>Starts to measure how results change without each tissue, and to count the tiles.</summary>
    /// <param name="study">The study's hash.</param>
    /// <exception cref="LamellaException">The study has no tiles, or nobody has named one.</exception>
    public async Task<SiteJob> CountAsync(string study, string account, CancellationToken cancellation)
    {
        var job = await viewer.CreateTilesJobAsync(study, cancellation);
        if (!new TileReviewFolder(job.Output).HasAnswers)
            throw new LamellaException(ErrorCodes.RequestRefused, "No pathologist has named a tile yet.",
                "Ask one to choose 'Review tiles' on this study's page.");
        var title = $"Count the tissue of study {job.Study.ReadProtocol().Study}";
        return jobs.Start(SubjectOf(study), title, account, async (progress, stop) =>
        {
            await new WorkerQuestions(executor, folder.RequirePrivateJobs()).AskAsync(job with { HasAnswers = true },
                r => r.Tiles, progress, stop);
            var reading = Read(study);
            return ("The counts are ready to read.", new TissueCount(null,
                await administration.GetTileCountsAsync(RequestOf(study, reading, null)), reading.Tiles.Count, reading.Key.Tiles.Length));
        });
    }

    /// <exception cref="LamellaException">The counts have changed, or approval or policy do not allow them.</exception>
    public async Task<TileRelease> SendAsync(string study, TileCounts seen, string account) =>
        await administration.SendTileCountsAsync(RequestOf(study, Read(study), seen), account);

    private static string SubjectOf(string study) => $"tissue {study}";

    private static TileCountsRequest RequestOf(string study, TileReading reading, TileCounts? seen) =>
        new(study, reading.Key, reading.Readers, seen) { Tissues = reading.Tissues };

    private TileReading Read(string study) => new TileReviewFolder(viewer.ReviewOf(study)).Read();
}

/// <summary>Contains a job that counts tissue, and its result if it is done.</summary>
/// <param name="Named">Number of tiles that readers have named, of those <paramref name="Drawn"/>.</param>
internal sealed record TissueCount(SiteJob? Job = null, TileRelease? Release = null, int Named = 0, int Drawn = 0);
