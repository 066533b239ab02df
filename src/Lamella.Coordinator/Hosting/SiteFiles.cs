using System.Collections.Concurrent;

namespace Lamella.Coordinator;

/// <summary>
/// Decides which files a site may download and upload: files of its rounds, models of ended runs that it may score, their passports,
/// the weights of its questions and studies, the own models that are encrypted for it, and its own updates.
/// </summary>
/// <param name="state">Gets the current state of the federation.</param>
/// <param name="incoming">Updates that are being received.</param>
/// <param name="arrived">Remembers updates without a statement.</param>
/// <param name="meters">Counts bytes.</param>
internal sealed class SiteFiles(Func<FederationState> state, FileBlobStore blobs, IncomingBlobs incoming, ArrivedFiles arrived,
    CoordinatorMetrics meters, TimeProvider time) : ISiteFiles
{
    private readonly ConcurrentDictionary<RunId, long> maxUpdateBytes = [];

    /// <summary>Gets the function that exports the passport of a study's model for a site; null: sites get no passports.</summary>
    public Func<SiteId, string, string?, Task<Stream>>? ExportPassport { get; init; }

    /// <summary>Gets the encoders whose weights sites get; null for none.</summary>
    public SharedEncoders? Encoders { get; init; }

    public Task<Stream> OpenAsync(SiteId site, string sha256)
    {
        var mayRead = RunsOf(site).SelectMany(run => PublishedFor(site, run))
            .Concat(RunsOf(site).SelectMany(run => EarlierModel.FindForRound(state(), run, site)?.Files ?? []))
            .Concat(ScoredBy(site).SelectMany(ToScore))
            .Concat(ScoredBy(site).SelectMany(run => OwnModelRules.ListFiles(state(), run, site, Now)))
            .Contains(sha256);
        // The site checks the file's hash; the coordinator need not hash it for each site.
        if (mayRead)
            return Task.Run(() => blobs.OpenUnchecked(sha256));
        if (Encoders?.Open(state(), site, sha256) is { } weights)
            return Task.FromResult(weights);
        return OpenPassport(site, sha256) ?? throw NotForSite(site);
    }

    public void RecordSent(int bytes) => meters.Sent(bytes);

    public Task<(long Length, bool Whole)> FindAsync(SiteId site, string sha256)
    {
        RequireOrder(site);
        if (!blobs.Contains(sha256))
            return Task.FromResult((incoming.LengthOf(site.Value, sha256), false));

        // Another run had the same update; the site will not send it again.
        arrived.Add(site, sha256);
        return Task.FromResult((0L, true));
    }

    public Task<IUpdateUpload> ReceiveAsync(SiteId site, string sha256, long length)
    {
        var most = RequireOrder(site);
        if (length > most)
            throw new LamellaException(ErrorCodes.UpdateRefused, $"The update has {length} bytes; at most {most} are allowed.",
                "Install the same version of Lamella at the site and the coordinator.");

        // U6 receive
        return Task.Run<IUpdateUpload>(
            () => new Incoming(incoming.OpenOrResume(site.Value, sha256), () => arrived.Add(site, sha256), meters));
    }

    private static LamellaException NotForSite(SiteId site) =>
        new(ErrorCodes.CallerRefused, $"Site {site} may not read this file now.", "No action needed if a round has just ended.");

    private static IEnumerable<string?> Published(RunState run) =>
        [run.Model, run.Aggregates, run.CurrentRound?.Base, .. run.CurrentRound?.ServerState ?? [], run.BestModel?.Model,
            .. run.Masks?.GetPreviousFiles() ?? []];

    private static IEnumerable<string?> ToScore(RunState run) => [run.Model, run.Aggregates, run.Masks?.Fits];

    private long Now => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>A site that only tests gets the finished model and the files of the tally, but nothing of the training.</summary>
    private IEnumerable<string?> PublishedFor(SiteId site, RunState run)
    {
        if (!state().StudyOf(run.Run).IsTester(site))
            return Published(run);
        if (run.CurrentRound is not { Kind: RoundKind.Tally } round)
            return [];
        var fits = state().StudyOf(run.Run).Plan[run.Run.Strategy].HasFinalFit ? round.ServerState[0] : null;
        return [round.Base, run.Aggregates, fits, .. run.Masks!.ForTester().GetPreviousFiles()];
    }

    /// <summary>Exports the passport with a name; null unless the site may read its model.</summary>
    private Task<Stream>? OpenPassport(SiteId site, string name) =>
        (from run in RunsOf(site).Where(run => run.IsScorable).Concat(ScoredBy(site)).Concat(ListRetired(site))
         let model = state().StudyOf(run.Run).Protocol.Models is null ? null : run.Run.Strategy
         where PassportArchive.NameOf(run.Run.ProtocolSha256, model) == name
         select ExportPassport?.Invoke(site, run.Run.ProtocolSha256, model)).FirstOrDefault();

    /// <summary>Lists the runs in whose rounds the site takes part.</summary>
    private IEnumerable<RunState> RunsOf(SiteId site)
    {
        var federation = state();
        return federation.Runs.Values.Where(run => federation.StudyOf(run.Run).SummingSites.Contains(site)
            && federation.StudyOf(run.Run).GetBlockingReason(federation.Sites.GetValueOrDefault(site), Now) is null);
    }

    /// <summary>Lists the completed runs whose models the site may score; it need not have trained.</summary>
    private IEnumerable<RunState> ScoredBy(SiteId site)
    {
        var federation = state();
        return federation.Runs.Values.Where(run =>
            run.IsScorable && federation.StudyOf(run.Run).GetScoringBlockingReason(federation.Sites.GetValueOrDefault(site), Now) is null);
    }

    /// <summary>Lists the completed runs of the retired studies that the site has approved.</summary>
    private IEnumerable<RunState> ListRetired(SiteId site)
    {
        var federation = state();
        var approved = federation.Studies.Values.Where(study => study is { IsRetired: true, Cancellation: null }
            && study.GetMissingApprovalReason(federation.Sites.GetValueOrDefault(site), Now) is null);
        return approved.SelectMany(study => study.Runs).Select(federation.RunOf).Where(run => run.IsScorable);
    }

    /// <summary>Gets the maximum length of an update that the site may send now, late ones included.</summary>
    private long RequireOrder(SiteId site)
    {
        var open = RunsOf(site).Where(run => run.Phase is not (RunPhase.Queued or RunPhase.Ended)).ToList();
        List<long> lengths = [.. open.Select(GetMaxUpdateBytes), .. ListOwnModelLengths(site)];
        return lengths.Count > 0 ? lengths.Max() : throw NotForSite(site);
    }

    private IEnumerable<long> ListOwnModelLengths(SiteId site) =>
        from study in state().Studies.Values
        let run = OwnModelRules.FindRun(state(), study)
        where run is not null && OwnModelRules.CanUpload(state(), run, site, Now)
        select OwnModelRules.GetFileLength(study, run.Run, study.SummingSites.Length);

    private long GetMaxUpdateBytes(RunState run) =>
        maxUpdateBytes.GetOrAdd(run.Run, id => UpdateLayout.GetMaxUpdateBytes(state().StudyOf(id).Protocol, id.Strategy));

    private sealed class Incoming(IncomingBlob blob, Action completed, CoordinatorMetrics meters) : IUpdateUpload
    {
        public long Length => blob.Length;

        public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes)
        {
            blob.Write(bytes.Span);
            meters.Received(bytes.Length);
            return ValueTask.CompletedTask;
        }

        public ValueTask CompleteAsync()
        {
            completed();
            blob.Commit();
            return ValueTask.CompletedTask;
        }

        public ValueTask DisposeAsync()
        {
            blob.Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
