namespace Lamella.Site;

/// <summary>Counts the tissue that pathologists have named in the viewer, and sends the counts that a data steward has seen.</summary>
internal sealed class TissueService(ViewerJobs viewer, SiteAdministration administration, SiteJobs jobs)
{
    /// <summary>Counts as a job, for callers that start one and wait for its end.</summary>
    public SiteJob StartCount(string study, string account) =>
        jobs.Start(SubjectOf(study), $"Count the tissue of study {Readable.Hash(study)}", account,
            async (_, _) => ("The counts are ready to read.", await CountAsync(study)));

    /// <summary>Gets the counts that a study has got, or would get now.</summary>
    /// <param name="study">The study's hash.</param>
    public async Task<TissueCount> CountAsync(string study)
    {
        var job = jobs.Find<TissueCount>(SubjectOf(study))?.Job;
        if (!ReviewOf(study).HasAnswers)
            return new TissueCount(job);
        var reading = ReviewOf(study).Read();
        var progress = new TissueCount(job, Named: reading.Tiles.Count, Drawn: reading.Key.Tiles.Length);
        try
        {
            return progress with { Release = await administration.GetTileCountsAsync(new(study, reading.Key, reading.Readers)) };
        }
        catch (LamellaException refusal)
        {
            return progress with { Fault = LocalFault.Of(refusal) };
        }
    }

    /// <exception cref="LamellaException">The counts have changed, or approval or policy do not allow them.</exception>
    public Task<TileRelease> SendAsync(string study, TileCounts seen, string account)
    {
        var reading = ReviewOf(study).Read();
        return administration.SendTileCountsAsync(new TileCountsRequest(study, reading.Key, reading.Readers, seen), account);
    }

    private static string SubjectOf(string study) => $"tissue {study}";

    private TileReviewFolder ReviewOf(string study) => new(viewer.ReviewOf(study));
}

/// <summary>Contains a review's counts, or why it has none. Both are null before the first answer.</summary>
/// <param name="Named">Number of tiles that readers have named, of those <paramref name="Drawn"/>.</param>
internal sealed record TissueCount(SiteJob? Job = null, TileRelease? Release = null, LocalFault? Fault = null,
    int Named = 0, int Drawn = 0);
