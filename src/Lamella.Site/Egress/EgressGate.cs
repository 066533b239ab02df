using System.Net;

namespace Lamella.Site;

/// <summary>
/// Sends everything that leaves a site. Each message must be of a declared kind, within its limits and allowed by an approval, and is
/// logged before it is sent. Nothing else in this project opens a connection; a test checks this.
/// </summary>
internal sealed class EgressGate : ICoordinatorConnection, IDisposable
{
    private readonly SiteIdentity identity;
    private readonly EgressLog log;
    private readonly EgressRules rules;
    private readonly IWebProxy? proxy;
    private readonly SiteConnection line;
    private readonly BlobTransfer blobs;
    private FederationState allowed = FederationState.Empty;

    /// <summary>Creates the gate without connecting.</summary>
    /// <param name="log">The egress log; the caller disposes it.</param>
    /// <param name="proxy">The hospital's proxy; null for none.</param>
    public EgressGate(SiteIdentity identity, EgressLog log, SitePolicies policy, TimeProvider time,
        IWebProxy? proxy)
    {
        (this.identity, this.log, this.proxy) = (identity, log, proxy);
        rules = new EgressRules(policy, time);
        line = new SiteConnection(identity, time, proxy) { OnHello = bytes => log.Count(EgressKinds.Hello, "", bytes) };
        blobs = new BlobTransfer(identity, time, proxy)
        {
            Connection = line,
            OnRequest = bytes => log.Count(EgressKinds.Request, "", bytes),
            GetMaxBytesPerSecond = policy.GetMaxBytesPerSecond,
        };
    }

    /// <summary>Gets whether the site is connected.</summary>
    public bool IsConnected => line.IsConnected;

    /// <summary>Gets how far this machine's clock was ahead of the coordinator's at the last connection; null when unknown.</summary>
    public TimeSpan? ClockAhead => line.ClockAhead;

    /// <summary>Gets whether small files can travel with their statement. Under a bandwidth limit they are uploaded at its pace.</summary>
    internal bool CanCarryFiles => !HasBandwidthLimit;

    /// <summary>Gets whether the policy limits the speed of a transfer.</summary>
    internal bool HasBandwidthLimit => blobs.GetMaxBytesPerSecond() is not null;

    /// <summary>Gets the federation as of the last <see cref="UpdateApprovals"/>.</summary>
    internal FederationState View => Volatile.Read(ref allowed);

    /// <summary>Joins a federation, and logs it.</summary>
    public static Task<SiteIdentity> JoinAsync(JoinCode code, string folder, EgressLog log, IWebProxy? proxy,
        CancellationToken cancellation) =>
        SiteEnrolment.JoinAsync(code, folder, proxy, (bytes, sha256) => log.Append(EgressKinds.Join.Name, code.Site.Value, bytes, sha256),
            cancellation);

    /// <summary>Updates the site's approvals; call it after each change.</summary>
    public void UpdateApprovals(FederationState view) => Volatile.Write(ref allowed, view);

    /// <summary>Keeps the site connected until it is cancelled or the coordinator refuses the site.</summary>
    /// <param name="events">Receives incoming messages.</param>
    public Task RunAsync(ISiteConnectionEvents events, CancellationToken cancellation) => line.RunAsync(events, cancellation);

    public void Send(SiteReport report)
    {
        if (!line.IsConnected)
            return;
        var bytes = SiteConnection.SizeOf(report);
        var about = report.Work is { } work ? $"{work.Run.ToText()} round {work.Round}" : "";
        RequireLength(EgressKinds.Report, about, bytes);
        log.Count(EgressKinds.Report, about, bytes);
        line.Send(report);
    }

    /// <exception cref="LamellaException">The statement may not leave (<see cref="ErrorCodes.EgressRefused"/>), or cannot be
    /// logged.</exception>
    public void Send(SignedStatement statement) => Send(statement, []);

    public void OnWithdrawn(SignedStatement statement) => log.AppendWithdrawal(statement.Statement);

    /// <summary>Sends an update's file.</summary>
    /// <exception cref="LamellaException">The update may not leave (<see cref="ErrorCodes.EgressRefused"/>), or the coordinator rejects
    /// it.</exception>
    public Task UploadAsync(UpdateSubmitted update, string path, CancellationToken cancellation) =>
        UploadAsync(update, new OutgoingFile(StatementFile.ListOf(update)[0], path), cancellation);

    /// <summary>Sends a statement together with its small files; see <see cref="CanCarryFiles"/>.</summary>
    /// <exception cref="LamellaException">Something may not leave (<see cref="ErrorCodes.EgressRefused"/>), or cannot be
    /// logged.</exception>
    internal void Send(SignedStatement statement, IReadOnlyList<OutgoingFile> files)
    {
        if (!line.IsConnected)
            return;
        foreach (var file in files)
            RequireAllowed(statement.Statement, file);
        var bytes = SiteConnection.SizeOf(statement);
        var about = $"{statement.Statement.GetType().Name} {statement.Statement.Number}";
        Require(EgressKinds.Statement, about, GetBlockingReason(statement.Statement));
        RequireLength(EgressKinds.Statement, about, bytes);
        var contents = files.Select(file => ImmutableArray.Create(File.ReadAllBytes(file.Path))).ToList();
        // A5 log and send
        log.Append(
        [
            .. files.Select(file => (EgressKinds.Update.Name, file.Named.About, file.Named.Bytes, file.Named.Sha256, 0L)),
            (EgressKinds.Statement.Name, about, bytes, Convert.ToHexStringLower(SHA256.HashData(statement.Body.AsSpan())), 0),
        ]);
        line.Send(statement, contents);
    }

    /// <summary>Sends a file ahead of the statement that names it.</summary>
    /// <exception cref="LamellaException">The file may not leave (<see cref="ErrorCodes.EgressRefused"/>), or the coordinator rejects
    /// it.</exception>
    internal async Task UploadAsync(SiteStatement statement, OutgoingFile file, CancellationToken cancellation)
    {
        var (sha256, length, about) = file.Named;
        RequireAllowed(statement, file);
        await blobs.UploadAsync(sha256, file.Path, Leaving, StillAllowed, cancellation);

        void Leaving(long offset)
        {
            StillAllowed();
            log.Append(EgressKinds.Update.Name, about, length - offset, sha256, offset);
        }

        // If the approval ends during the upload, the upload stops.
        void StillAllowed() => Require(EgressKinds.Update, about, GetBlockingReason(statement));
    }

    /// <summary>Downloads a file of a round or encoder, up to its maximum size; only the file's name leaves the site.</summary>
    public Task DownloadAsync(string sha256, string path, long maxBytes, CancellationToken cancellation) =>
        blobs.DownloadAsync(sha256, path, maxBytes, cancellation);

    /// <summary>Downloads the archive of a model's passport, unchecked; only its name leaves the site.</summary>
    internal Task DownloadPassportAsync(StudyState study, string? model, string path, CancellationToken cancellation) => blobs
        .DownloadSignedAsync(PassportArchive.NameOf(study.Study, model), path, PassportArchive.GetMaxBytes(study.Protocol), cancellation);

    /// <exception cref="LamellaException">The contacts are invalid, or cannot be logged.</exception>
    internal void Send(HospitalContacts contacts) =>
        line.Send(contacts.Normalise(), (bytes, sha256) => log.Append(EgressKinds.Contacts.Name, identity.Site.Value, bytes, sha256));

    /// <summary>Renews the certificate on a separate connection, and reconnects with it.</summary>
    public async Task RenewAsync(CancellationToken cancellation)
    {
        await SiteEnrolment.RenewAsync(identity, proxy,
            (bytes, sha256) => log.Append(EgressKinds.Renew.Name, identity.Site.Value, bytes, sha256), cancellation);
        line.Reconnect();
    }

    public void Dispose() => blobs.Dispose();

    private string? GetBlockingReason(SiteStatement statement) => rules.GetBlockingReason(View, statement)?.Reason;

    /// <summary>
    /// Gets the reason why an update's file may not leave: it may contain only the numbers that the protocol requests, and no other byte.
    /// </summary>
    private string? GetBlockingReason(UpdateSubmitted update, string path)
    {
        using var file = File.OpenRead(path);
        if (file.Length != update.Bytes)
            return $"the file has {file.Length} bytes instead of {update.Bytes}";
        var method = View.StudyOf(update.Run).Plan[update.Run.Strategy];
        return file.Length == method.Layout.LengthOf(method.KindOf(update.Round)) ? null : "it is not a masked file of its round";
    }

    private void RequireAllowed(SiteStatement statement, OutgoingFile file) => Require(EgressKinds.Update, file.Named.About,
        GetBlockingReason(statement) ?? statement switch
        {
            UpdateSubmitted update => GetBlockingReason(update, file.Path),
            OwnModelSent sent => new FileInfo(file.Path).Length == sent.Bytes ? null : "it is not the encrypted own model",
            _ => "no rule allows the file of such a statement",
        });

    private void RequireLength(EgressKind kind, string about, long bytes) =>
        Require(kind, about, bytes > kind.MaxBytes ? $"it has {bytes} bytes; the maximum is {kind.MaxBytes}" : null);

    private void Require(EgressKind kind, string about, string? blockingReason)
    {
        if (blockingReason is null)
            return;
        log.Append(EgressRecord.BlockedPrefix + kind.Name, $"{about}: {blockingReason}", 0, "");
        throw new LamellaException(ErrorCodes.EgressRefused,
            $"This site did not send a message of kind '{kind.Name}' ({about}): {blockingReason}.",
            new NextStep("Check the study's approval", "site status"));
    }
}
