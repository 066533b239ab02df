using System.IO.Compression;
using Microsoft.Extensions.Logging;

namespace Lamella.Coordinator;

/// <summary>Carries out the commands of the coordinator's administrators. <see cref="FederationViews"/> shows the current state.</summary>
/// <param name="enrolment">Admits sites.</param>
/// <param name="views">Shows studies.</param>
internal sealed class CoordinatorAdministration(
    CoordinatorHost host, EnrolmentHandler enrolment, FederationViews views, SiteConnections connections, CoordinatorFolder folder,
    CoordinatorKeys keys, FileBlobStore blobs, SharedEncoders encoders, ILogger<CoordinatorAdministration> log)
{
    /// <summary>Writes one passport at a time: each reads the whole ledger, and all sites may ask at once.</summary>
    private readonly TaskFactory passports = new(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler);

    /// <summary>Creates a join code for a site; an older code becomes invalid.</summary>
    /// <param name="request">The site, and whether the code may replace a site that has joined under this name.</param>
    /// <param name="account">The caller's account on this machine.</param>
    /// <exception cref="LamellaException">A site has already joined under this name, and the request does not replace it.</exception>
    public Invitation Invite(InviteRequest request, string account)
    {
        var site = RequireSite(request.Site);
        if (!request.Replace && host.State.Sites.GetValueOrDefault(site) is { IsRemoved: false })
        {
            throw new LamellaException(
                ErrorCodes.RequestRefused, $"A site named \"{site}\" has already joined. {connections.DescribeLastSeen(site)}",
                new NextStep("For another hospital, choose another name. To replace this site", "coordinator invite",
                    $"{ShellWord.Quote(folder.Root)} {site} --replace")
                {
                    OnPage = "For another hospital, choose another name. Otherwise tick “Replace the member of this name”.",
                });
        }

        var (code, hours) = enrolment.CreateCode(site);
        log.SiteInvited(site, account);
        return new Invitation(site.Value, code.ToText(), hours) { Warning = DescribeReplacement(host.State, site) };
    }

    /// <summary>Admits a site that has joined and waits.</summary>
    /// <param name="request">The site, and the six words that its people read out.</param>
    /// <param name="account">The caller's account on this machine.</param>
    /// <exception cref="LamellaException">The site is not waiting for admission, or the words are wrong.</exception>
    public async Task<bool> AdmitAsync(AdmissionRequest request, string account)
    {
        var site = RequireSite(request.Site);
        await enrolment.AdmitAsync(site, request.Words);
        log.SiteAdmitted(site, account);
        return true;
    }

    /// <summary>Revokes a site and its join code. A site that was never admitted is not in the ledger; only its code is deleted.</summary>
    /// <param name="request">The site, and the reason.</param>
    /// <param name="account">The caller's account on this machine.</param>
    /// <exception cref="LamellaException">The site does not exist.</exception>
    public async Task<bool> RevokeAsync(RemovalRequest request, string account)
    {
        var (site, reason) = (RequireSite(request.Site), RequireText(request.Reason, "reason"));
        if (!enrolment.DeleteCode(site) || host.State.Sites.GetValueOrDefault(site) is { IsRemoved: false })
            await DoAsync(c => c.Remove(site, reason));
        log.SiteRevoked(site, account, reason);
        return true;
    }

    /// <summary>Stores a file of the model that a study will start from; <see cref="ProposeAsync"/> names it.</summary>
    /// <returns>Its SHA-256.</returns>
    public async Task<string> ImportAsync(Stream file)
    {
        await using var writer = blobs.Create();
        await file.CopyToAsync(writer);
        return writer.Commit();
    }

    /// <summary>Proposes a study and queues its runs. Repeating the request changes nothing.</summary>
    /// <param name="request">The protocol, its purpose, and who proposes it.</param>
    /// <param name="account">The caller's account on this machine.</param>
    /// <returns>The study's current state.</returns>
    /// <exception cref="LamellaException">The protocol is invalid, or the rules do not allow the study.</exception>
    public async Task<StudyView> ProposeAsync(ProposalRequest request, string account)
    {
        var protocol = Read(request.Protocol);
        FederationCoordinator.RequireCurrent(protocol);
        if (Capability.Refused(protocol).FirstOrDefault() is { } simulated)
            throw new LamellaException(ErrorCodes.UsageWrong, simulated.Reason, simulated.Remedy!);
        var purpose = RequireText(request.Purpose, "purpose");
        var by = RequireText(request.By, "name");
        await DoAsync(coordinator =>
        {
            var replaced = request.Replaces is null ? null : FederationViews.Find(coordinator.State, request.Replaces);
            if (replaced is not null)
                protocol = StudyCorrection.Prepare(coordinator.State, replaced, protocol, purpose);

            var study = ProtocolEncoding.Hash(protocol);
            if (!coordinator.State.Studies.ContainsKey(study))
            {
                StartModel.Require(protocol, blobs);
                ModelRelease.RequireOwnStart(coordinator.State, protocol, by, account);
                ModelRelease.RequireRecipients(coordinator.State, protocol);
                if (protocol.Updates is { } earlier)
                    _ = FederationViews.Find(coordinator.State, earlier);
                StudyUpdates.RequireEarlierModel(coordinator.State, protocol);
                encoders.RequireShared(protocol.Inputs.Bags?.Extraction);
                coordinator.Ask(FederationCoordinator.CreateProposal(protocol, purpose, by) with { Replaces = replaced?.Study });
                log.StudyProposed(protocol.Study, by, account);
            }

            if (replaced is { Cancellation: null })
                coordinator.Cancel(replaced.Study, by, $"A new version replaces it: {Readable.Hash(study)}.");

            if (coordinator.State.StatusOf(coordinator.State.Studies[study]) is (StudyStatus.Cancelled or StudyStatus.Failed) and var end)
            {
                throw new LamellaException(ErrorCodes.RequestRefused,
                    $"This protocol was proposed before, and its study {(end == StudyStatus.Failed ? "has failed" : "was cancelled")}.",
                    new NextStep("Correct the protocol. To repeat the study as it is, add this to the command: --set study="
                        + FreeName.Choose(protocol.Study, "", coordinator.State.Studies.Values.Select(s => s.Protocol.Study)))
                    {
                        OnPage = "Correct the protocol, or give the study another short name.",
                    });
            }

            foreach (var run in from strategy in protocol.Strategies
                                from seed in protocol.Seeds
                                select new RunId(study, strategy.Name, seed))
            {
                if (!coordinator.State.Runs.ContainsKey(run))
                    coordinator.Queue(run, by);
            }
        });
        return await views.ShowStudyAsync(ProtocolEncoding.Hash(protocol));
    }

    /// <summary>Cancels a study and its open runs.</summary>
    /// <param name="study">The study: its short name, or the first digits of its hash.</param>
    /// <param name="request">Who cancels it, and why.</param>
    /// <param name="account">The caller's account on this machine.</param>
    /// <exception cref="LamellaException">The study does not exist, or has ended.</exception>
    public Task<bool> CancelAsync(string study, CancelRequest request, string account) => DoAsync(coordinator =>
    {
        var (found, by, reason) = (FederationViews.Find(coordinator.State, study), RequireText(request.By, "name"),
            RequireText(request.Reason, "reason"));
        coordinator.Cancel(found.Study, by, reason);
        log.StudyCancelled(found.Protocol.Study, by, account, reason);
    });

    /// <summary>Asks the hospitals of a study which tissue its model relies on.</summary>
    /// <exception cref="LamellaException">The study cannot get the question, or the kinds of tissue are invalid.</exception>
    internal Task<bool> AskTissueAsync(string study, TissueRequest request, string account) => DoAsync(coordinator =>
    {
        var found = FederationViews.Find(coordinator.State, study);
        if (TileReviewRules.GetBlockingReason(coordinator.State, found) is { } obstacle)
            throw new LamellaException(ErrorCodes.RequestRefused, obstacle, "Choose another study with slides.");
        var kinds = request.Kinds ?? TissueKinds.Offer(found.Protocol);
        var asked = new TissueAsked(found.Study, kinds, RequireText(request.By, "name")) { Class = request.Class };
        var remedy = new NextStep("Separate the kinds after --kinds by spaces, and name a class with --class.");
        if (TileReviewRules.GetRejectionReason(coordinator.State, found, asked) is { } fault)
            throw new LamellaException(ErrorCodes.UsageWrong, fault, remedy with { OnPage = "Correct the form." });
        coordinator.Ask(asked);
        log.TissueAsked(found.Protocol.Study, asked.AskedBy, account);
    });

    /// <summary>Exports the ledger as text; the caller disposes the stream, which deletes its file.</summary>
    public Task<Stream> ExportLedgerAsync() => LedgerText.ExportAsync(folder.NewExport(), host.ReadLedgerAsync);

    /// <summary>Exports the signed passport of a study's model (null: the main one) as a zip file; empty if it has none yet.</summary>
    /// <returns>The file, from its start; the caller disposes it, which deletes it.</returns>
    /// <exception cref="LamellaException">The study does not exist.</exception>
    public Task<Stream> ExportPassportAsync(string study, string? model) => passports.StartNew(() =>
    {
        var place = Directory.CreateDirectory(folder.NewExport());
        try
        {
            var file = new FileStream(folder.NewExport(), FileMode.CreateNew, FileAccess.ReadWrite, FileShare.None, 1 << 16,
                FileOptions.DeleteOnClose);
            if (DeployedStudy.WritePassport(ReadLedger(), FederationViews.Find(host.State, study).Study, model, blobs.OpenRead,
                keys.CreateSigner(), EcdsaP256.Scheme, place.FullName) is not null)
                ZipFile.CreateFromDirectory(place.FullName, file);
            file.Position = 0;
            return (Stream)file;
        }
        finally
        {
            place.Delete(recursive: true);
        }
    });

    /// <summary>Opens the model of a run, or the sums that scale its inputs; the caller disposes the stream.</summary>
    /// <exception cref="LamellaException">No run has this model.</exception>
    public Stream OpenModel(string sha256) => host.State.Runs.Values.Any(r => r.Model == sha256 || r.Aggregates == sha256)
        ? blobs.OpenRead(sha256)
        : throw new LamellaException(ErrorCodes.RequestRefused, $"No run has a model {sha256}.",
            "List the models: ./lamella study status STUDY --at FOLDER --json");

    /// <summary>Reads the ledger page by page, so that the coordinator stays available.</summary>
    private IEnumerable<LedgerEntry> ReadLedger()
    {
        for (var next = 0L; host.ReadLedgerAsync(next, 1000).GetAwaiter().GetResult() is { Count: > 0 } page; next += page.Count)
        {
            foreach (var entry in page)
                yield return entry;
        }
    }

    private Task<bool> DoAsync(Action<FederationCoordinator> act) => host.AskAsync(coordinator =>
    {
        act(coordinator);
        return true;
    });

    private static string? DescribeReplacement(FederationState state, SiteId site)
    {
        var open = string.Join(", ", state.OpenRuns.Select(state.StudyOf).Where(s => s.Protocol.Sites.Any(named => named.Id == site))
            .Select(s => s.Protocol.Study).Distinct());
        return !state.Sites.ContainsKey(site) ? null
            : $"{site} has joined before. It should use this code in its existing folder, or in a copy of it: an empty folder does not "
                + "know which patients have withdrawn consent."
                + (open.Length == 0 ? "" : $" If it joins with a new key, these studies wait until their hospitals approve again: {open}.");
    }

    private static StudyProtocol Read(string protocol)
    {
        try
        {
            return ProtocolEncoding.Decode(Encoding.UTF8.GetBytes(protocol));
        }
        catch (Exception e) when (e is JsonException or NotSupportedException or ArgumentException or InvalidOperationException)
        {
            throw new LamellaException(ErrorCodes.UsageWrong, $"The proposed protocol is invalid: {e.Message}",
                "Use the same version of the program on both sides.", e);
        }
    }

    internal static SiteId RequireSite(string name) =>
        SiteId.IsValid(name) ? new SiteId(name) : throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid site name: '{name}'.",
            "Use lower-case letters, digits and hyphens, as in the protocol.");

    internal static string RequireText(string text, string what) =>
        text.Trim() is { Length: > 0 and <= StatementRules.MaxTextLength } said ? said : throw new LamellaException(
            ErrorCodes.UsageWrong, $"The {what} has {text.Trim().Length} characters; 1 to {StatementRules.MaxTextLength} are allowed.",
            "Shorten or complete the text; it is stored in the ledger.");
}
