namespace Lamella.Site;

/// <summary>The typed client of a running site, for verbs, pages and the viewer. Each request throws the site's error.</summary>
internal static class SiteRequests
{
    public static Task<SiteStatus> GetSiteAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<SiteStatus>("status", cancellation);

    public static Task<bool> AnswerAsync(this LocalClient client, StudyAnswer answer, CancellationToken cancellation) =>
        client.PostAsync<bool>("answers", answer, cancellation);

    public static Task<bool> PauseAsync(this LocalClient client, PauseRequest request, CancellationToken cancellation) =>
        client.PostAsync<bool>("pause", request, cancellation);

    public static Task<PurgeProof> PurgeAsync(this LocalClient client, PurgeRequest request, CancellationToken cancellation) =>
        client.PostAsync<PurgeProof>("purges", request, cancellation);

    public static Task<RollCall> CallRollAsync(this LocalClient client, RollCallRequest request, CancellationToken cancellation) =>
        client.PostAsync<RollCall>("roll-calls", request, cancellation);

    public static Task<EgressAuditResult> VerifyEgressAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<EgressAuditResult>("egress", cancellation);

    /// <inheritdoc cref="HospitalService.ReadEgress"/>
    public static Task<List<EgressRecord>> GetEgressAsync(this LocalClient client, int before, int most, CancellationToken cancellation) =>
        client.GetAsync<List<EgressRecord>>($"egress/lines?before={before}&most={most}", cancellation);

    public static Task<List<StudyEgress>> GetEgressTotalsAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<List<StudyEgress>>("egress/totals", cancellation);

    public static Task<StudyDetails> GetStudyAsync(this LocalClient client, string study, CancellationToken cancellation) =>
        client.GetAsync<StudyDetails>(RouteOf(study), cancellation);

    public static Task<SiteDossier> GetDossierAsync(this LocalClient client, string study, CancellationToken cancellation) =>
        client.GetAsync<SiteDossier>(RouteOf(study, "/dossier"), cancellation);

    public static Task<DataChoices> GetDataAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<DataChoices>("data", cancellation);

    public static Task<TableOutline> OutlineAsync(this LocalClient client, string table, CancellationToken cancellation) =>
        client.GetAsync<TableOutline>($"data/outline?table={Uri.EscapeDataString(table)}", cancellation);

    /// <summary>Has the likeliest table outlined in the background.</summary>
    public static Task<bool> PrepareOutlineAsync(this LocalClient client, CancellationToken cancellation) =>
        client.PostAsync<bool>("data/outline", true, cancellation);

    public static Task<SiteJob> MapAsync(this LocalClient client, MappingRequest request, CancellationToken cancellation) =>
        client.PostAsync<SiteJob>("jobs/mappings", request, cancellation);

    public static Task<SiteJob> StartCheckAsync(this LocalClient client, ReviewRequest request, CancellationToken cancellation) =>
        client.PostAsync<SiteJob>("jobs/checks", request, cancellation);

    public static Task<SiteJob> StartExtractionAsync(this LocalClient client, ExtractionRequest request, CancellationToken cancellation) =>
        client.PostAsync<SiteJob>("jobs/extractions", request, cancellation);

    public static Task<List<SiteJob>> GetJobsAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<List<SiteJob>>("jobs", cancellation);

    public static Task<bool> CancelJobAsync(this LocalClient client, string id, CancellationToken cancellation) =>
        client.PostAsync<bool>($"jobs/{Uri.EscapeDataString(id)}/cancellation", true, cancellation);

    public static Task<TissueCount> GetTissueAsync(this LocalClient client, string study, CancellationToken cancellation) =>
        client.GetAsync<TissueCount>(RouteOf(study, "/tissue"), cancellation);

    public static Task<TileRelease> SendTissueAsync(this LocalClient client, string study, TileCounts seen,
        CancellationToken cancellation) =>
        client.PostAsync<TileRelease>(RouteOf(study, "/tissue/release"), seen, cancellation);

    public static Task<string> GetPolicyAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<string>("policy", cancellation);

    public static Task<bool> ReplacePolicyAsync(this LocalClient client, PolicyChange change, CancellationToken cancellation) =>
        client.PostAsync<bool>("policy", change, cancellation);

    public static Task<PatientProtection> GetProtectionAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<PatientProtection>("protection", cancellation);

    public static Task<bool> WithdrawAsync(this LocalClient client, Withdrawal request, CancellationToken cancellation) =>
        client.PostAsync<bool>("withdrawals", request, cancellation);

    public static Task<Uri> IssueTicketAsync(this LocalClient client, ViewerVisit visit, CancellationToken cancellation) =>
        client.PostAsync<Uri>("viewer/tickets", visit, cancellation);

    public static Task<ViewerVisit> RedeemTicketAsync(this LocalClient client, string ticket, CancellationToken cancellation) =>
        client.PostAsync<ViewerVisit>("viewer/visits", ticket, cancellation);

    public static Task<bool> IsVisitOpenAsync(this LocalClient client, string ticket, CancellationToken cancellation) =>
        client.PostAsync<bool>("viewer/visits/check", ticket, cancellation);

    public static Task CloseVisitsAsync(this LocalClient client, string account, CancellationToken cancellation) =>
        client.PostAsync<bool>("viewer/sign-outs", account, cancellation);

    public static Task<ViewerErrand<RosterJob>> GetRosterWorkAsync(this LocalClient client, RosterRequest request,
        CancellationToken cancellation) => client.PostAsync<ViewerErrand<RosterJob>>("viewer/rosters", request, cancellation);

    public static Task<ViewerErrand<SlideReportJob>> GetSlideReportWorkAsync(this LocalClient client, string store,
        CancellationToken cancellation) => client.PostAsync<ViewerErrand<SlideReportJob>>("viewer/slide-reports", store, cancellation);

    public static Task<List<ExtractedStore>> GetStoresAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<List<ExtractedStore>>("stores", cancellation);

    public static Task<bool> DeleteStoreAsync(this LocalClient client, string store, CancellationToken cancellation) =>
        client.PostAsync<bool>("stores/deletion", store, cancellation);

    public static Task<ViewerWork> GetViewerWorkAsync(this LocalClient client, string study, CancellationToken cancellation) =>
        client.GetAsync<ViewerWork>("viewer/" + RouteOf(study), cancellation);

    public static Task<TilesJob> GetTilesJobAsync(this LocalClient client, string study, CancellationToken cancellation) =>
        client.GetAsync<TilesJob>("viewer/" + RouteOf(study, "/tiles"), cancellation);

    public static string RouteOf(string study, string part = "") => $"studies/{Uri.EscapeDataString(study)}{part}";
}
