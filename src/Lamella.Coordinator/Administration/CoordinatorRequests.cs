namespace Lamella.Coordinator;

/// <summary>The typed client of a coordinator, for verbs and pages. Each request throws the coordinator's error.</summary>
internal static class CoordinatorRequests
{
    public static Task<FederationView> GetFederationAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<FederationView>("status", cancellation);

    public static Task<Invitation> InviteAsync(this LocalClient client, InviteRequest request, CancellationToken cancellation) =>
        client.PostAsync<Invitation>("invitations", request, cancellation);

    public static Task<bool> AdmitAsync(this LocalClient client, AdmissionRequest request, CancellationToken cancellation) =>
        client.PostAsync<bool>("admissions", request, cancellation);

    public static Task<bool> RevokeAsync(this LocalClient client, RemovalRequest request, CancellationToken cancellation) =>
        client.PostAsync<bool>("removals", request, cancellation);

    public static Task<StudyView> ProposeAsync(this LocalClient client, StudyProtocol protocol, string purpose, string by,
        CancellationToken cancellation) => client.ProposeAsync(
        new ProposalRequest(Encoding.UTF8.GetString(ProtocolEncoding.Encode(protocol)), purpose, by), cancellation);

    public static Task<StudyView> ProposeAsync(this LocalClient client, ProposalRequest request, CancellationToken cancellation) =>
        client.PostAsync<StudyView>("studies", request, cancellation);

    public static Task<bool> AskTissueAsync(this LocalClient client, string study, TissueRequest request, CancellationToken cancellation) =>
        client.PostAsync<bool>(RouteOf(study, "/tissue"), request, cancellation);

    public static Task<bool> CancelAsync(this LocalClient client, string study, CancelRequest request, CancellationToken cancellation) =>
        client.PostAsync<bool>(RouteOf(study, "/cancellation"), request, cancellation);

    public static Task<StudyView> GetStudyAsync(this LocalClient client, string study, CancellationToken cancellation) =>
        client.GetAsync<StudyView>(RouteOf(study), cancellation);

    /// <summary>Lists the studies, the oldest first.</summary>
    public static Task<List<ListedStudy>> ListStudiesAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<List<ListedStudy>>("studies", cancellation);

    public static Task<StudyProposal> GetProposalAsync(this LocalClient client, string study, CancellationToken cancellation) =>
        client.GetAsync<StudyProposal>(RouteOf(study, "/proposal"), cancellation);

    public static Task<StudyProgress> GetProgressAsync(this LocalClient client, string study, CancellationToken cancellation) =>
        client.GetAsync<StudyProgress>(RouteOf(study, "/progress"), cancellation);

    /// <summary>Gets a study after each change, until it has ended.</summary>
    public static IAsyncEnumerable<StudyView> WatchStudyAsync(this LocalClient client, string study, CancellationToken cancellation) =>
        client.WatchAsync<StudyView>(RouteOf(study, "/changes"), cancellation);

    /// <summary>Copies the zip file of a model (null: the main one) with its passport; nothing if it has none yet.</summary>
    public static Task CopyPassportAsync(this LocalClient client, string study, string? model, Stream to, CancellationToken cancellation) =>
        client.CopyAsync(RouteOf(study, model is null ? "/passport" : $"/passport?model={Uri.EscapeDataString(model)}"), to, cancellation);

    public static Task CopyModelAsync(this LocalClient client, string sha256, Stream to, CancellationToken cancellation) =>
        client.CopyAsync($"models/{Uri.EscapeDataString(sha256)}", to, cancellation);

    /// <summary>Uploads a file of the model that a study will start from.</summary>
    public static Task ImportModelAsync(this LocalClient client, Stream file, CancellationToken cancellation) =>
        client.UploadAsync("models", file, cancellation);

    public static Task CopyLedgerAsync(this LocalClient client, Stream to, CancellationToken cancellation) =>
        client.CopyAsync("ledger", to, cancellation);

    /// <summary>Gets the newest entries before an index; null selects all.</summary>
    public static Task<LedgerExcerpt> SearchLedgerAsync(this LocalClient client, string? study, string? site, long? before,
        CancellationToken cancellation) => client.GetAsync<LedgerExcerpt>(
        $"ledger/entries?study={Uri.EscapeDataString(study ?? "")}&site={Uri.EscapeDataString(site ?? "")}"
        + $"&before={before ?? long.MaxValue}",
        cancellation);

    private static string RouteOf(string study, string part = "") => $"studies/{Uri.EscapeDataString(study)}{part}";
}
