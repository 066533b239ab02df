namespace Lamella.Site;

/// <summary>
/// Keeps the files that running studies need, and downloads only those that the site has neither sent nor computed. Each is hashed once:
/// when it arrives, or when a restarted site finds it.
/// </summary>
/// <param name="gate">Downloads the files.</param>
/// <param name="steps">Computes the files of a masked regression.</param>
internal sealed class Inbox(SiteFolder site, EgressGate gate, StepChecker steps)
{
    /// <summary>Each download takes a connection, of which the coordinator allows <see cref="ConnectionLimits.MaxPerSite"/>.</summary>
    private const int MaxDownloads = 8;

    private readonly UpdateStore updates = new(site);
    private readonly HashSet<string> checkedFiles = [];

    /// <summary>The largest file of the study that came last. Finding it lays out all models, which is too slow for every round.</summary>
    private SizeLimit? maxBytes;

    /// <summary>Gets the files of an order, and deletes those that no run needs any more. One call at a time.</summary>
    /// <exception cref="LamellaException">A download failed, or the order does not follow from the round before.</exception>
    public async Task<RoundFiles> FetchAsync(SiteOrder order, StudyState study, CancellationToken cancellation)
    {
        var round = order as RoundOrder;
        var run = round?.Attempt.Run;
        HashSet<string> previous = [.. run?.Masks?.GetPreviousFiles() ?? []];
        if (run is not null && study.Plan[order.Run.Strategy].RepeatsSteps)
        {
            await GetAsync(previous, order.Run, GetMaxBytes(study), cancellation);
            foreach (var (sha256, content) in steps.Require(round!, study.Protocol, name => File.OpenRead(PathOf(name))))
                Keep(sha256, content);
        }

        var received = (order as ScoreOrder)?.Received ?? [];
        foreach (var sent in received)
            await GetAsync([sent.File], order.Run, sent.Bytes, cancellation);

        HashSet<string> unread = [.. previous, .. received.Select(sent => sent.File)];
        HashSet<string> needed = [.. unread, .. RoundFiles.InputsOf(order).Select(input => input.Sha256)];
        await GetAsync(needed, order.Run, GetMaxBytes(study), cancellation);
        KeepOnly([.. needed, .. run?.GetReferencedBlobs() ?? [], .. ListReferenced(study)]);

        return RoundFiles.Locate(order, PathOf) with { Unread = unread.ToDictionary(sha256 => sha256, PathOf) };
    }

    private long GetMaxBytes(StudyState study)
    {
        if (maxBytes?.Study != study.Study)
            maxBytes = new SizeLimit(study.Study, UpdateLayout.GetMaxModelBytes(study.Protocol));
        return maxBytes.Bytes;
    }

    private async Task GetAsync(HashSet<string> files, RunId run, long limit, CancellationToken cancellation)
    {
        var missing = files.Where(sha256 => !Contains(sha256) && !TryLinkOwn(run, sha256)).ToList();

        // The limit of bandwidth holds for each transfer, so several at a time would exceed it.
        var atOnce = gate.HasBandwidthLimit ? 1 : MaxDownloads;
        var options = new ParallelOptions { MaxDegreeOfParallelism = atOnce, CancellationToken = cancellation };
        await Parallel.ForEachAsync(missing, options, async (sha256, stop) =>
        {
            // U1 download
            await gate.DownloadAsync(sha256, PartOf(sha256), limit, stop);
            File.Move(PartOf(sha256), PathOf(sha256), overwrite: true);
        });
        checkedFiles.UnionWith(files);
    }

    private bool Contains(string sha256) =>
        checkedFiles.Contains(sha256) ? File.Exists(PathOf(sha256)) : JobFolder.HasHash(PathOf(sha256), sha256);

    /// <summary>Takes an update from those that the site has sent; returns false if it is not there, or damaged.</summary>
    private bool TryLinkOwn(RunId run, string sha256)
    {
        if (updates.Find(run, sha256) is not { } own || !JobFolder.HasHash(own, sha256))
            return false;
        File.Delete(PathOf(sha256));
        checkedFiles.Remove(sha256);
        HardLink.CreateOrCopy(own, PathOf(sha256));
        return true;
    }

    private void Keep(string sha256, byte[] content)
    {
        if (Contains(sha256))
            return;
        DurableFile.WriteUnflushed(PartOf(sha256), file => file.Write(content));
        File.Move(PartOf(sha256), PathOf(sha256), overwrite: true);
        checkedFiles.Add(sha256);
    }

    /// <summary>Lists the files of the runs that take turns with this one, and of those that are yet to be scored.</summary>
    private IEnumerable<string> ListReferenced(StudyState study)
    {
        var view = gate.View;
        return view.OpenRuns.Union(study.Runs).SelectMany(run => view.Runs.GetValueOrDefault(run)?.GetReferencedBlobs() ?? []);
    }

    private void KeepOnly(HashSet<string> files)
    {
        checkedFiles.IntersectWith(files);
        foreach (var old in Directory.GetFiles(site.Inbox).Where(path => !files.Contains(Path.GetFileName(path))))
            File.Delete(old);
    }

    private string PathOf(string sha256) => Path.Combine(site.Inbox, sha256);

    private string PartOf(string sha256) => PathOf(sha256) + DurableFile.TemporaryExtension;

    private sealed record SizeLimit(string Study, long Bytes);
}
