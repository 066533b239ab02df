namespace Lamella.Evidence;

/// <summary>Writes the results and the report of a deployed study from a copy of its ledger. Needs no network and no key.</summary>
internal static class DeployedStudy
{
    /// <summary>
    /// Validates a ledger and writes a study's results and report. The same ledger gives the same bytes.
    /// </summary>
    /// <param name="ledger">The ledger, from its first entry; it is read twice.</param>
    /// <param name="study">The study's short name, its hash, or the first digits of the hash.</param>
    /// <param name="folder">The output folder; created if missing. Existing files with these names are replaced.</param>
    /// <param name="command">The command that recreates the report.</param>
    /// <returns>The path of the report; for a retired study, of its <see cref="RetiredResults"/>.</returns>
    /// <exception cref="LamellaException">The ledger is invalid or does not contain the study.</exception>
    public static string Write(IEnumerable<LedgerEntry> ledger, string study, string folder, string command)
    {
        var verdict = LedgerAudit.Run(ledger);
        if (verdict.Flaw is { } flaw)
            throw flaw;
        var history = DeployedHistory.Read(ledger, study);
        if (history.Study.IsRetired)
            return RetiredResults.Write(history.State, history.Study, folder);
        return StudyFiles.Write(folder, DescribeModels(history, command, verdict.ProvesIdentity)).ReportFile;
    }

    /// <summary>Writes the passport of one of a study's models; with null, of the primary one. Returns null before it was tested.</summary>
    public static PassportFolder? WritePassport(IEnumerable<LedgerEntry> ledger, string study, string? model, Func<string, Stream> open,
        ISigner signer, ISignatureScheme scheme, string folder)
    {
        var history = DeployedHistory.Read(ledger, study);
        var passport = history.Study.IsRetired ? RetiredResults.CreatePassport(history.State, history.Study, model) : DescribeModel();
        if (passport is null)
            return null;
        var state = history.Runs.First(r => r.Strategy == passport.Strategy && r.Seed == passport.Seed).State;
        using var weights = open(state.Model!);
        using var totals = state.Aggregates is { } sums ? open(sums) : null;
        return PassportFolder.Write(folder, passport, history.Study.Protocol, weights, totals is null ? null
            : ColumnSums.Read(totals, history.Study.Protocol.ForModel(passport.Strategy), "The totals"), signer, scheme.Name);

        ModelPassport? DescribeModel()
        {
            var found = DescribeModels(history, "", scheme.ProvesIdentity).Find(m => model is null ? m.IsPrimary : m.Name == model);
            return found is null ? null : ModelPassport.Of(found);
        }
    }

    /// <summary>Gets a name that changes whenever the study's report would.</summary>
    internal static string EditionOf(FederationState state, StudyState study) =>
        $"{study.Runs.Max(run => state.RunOf(run).EndIndex)}-{study.Runs.Select(state.RunOf).Sum(CountScores)}-"
        + $"{study.TileReviews.Count + (study.AskedTissue is null ? 0 : 1)}-{study.Answers.Values.Sum(answer => answer.Number)}";

    private static int CountScores(RunState run) => run.Scores.Length + run.OwnModelTests.Length;

    private static List<ReportModel> DescribeModels(DeployedHistory whole, string command, bool provesIdentity) =>
        [.. CompareModels(whole, command, provesIdentity).Select(model => AddTissue(whole, model))];

    /// <summary>Adds the tile review to the report of the reviewed model, and to the study's main report.</summary>
    private static ReportModel AddTissue(DeployedHistory whole, ReportModel model)
    {
        var study = whole.Study;
        if (TissueQuestion.FindRun(whole.State, study)?.Run is not { } run)
            return model;
        var isReviewed = model.Protocol.Strategies.Any(strategy => strategy.Name == run.Strategy);
        if (!isReviewed && !model.IsPrimary)
            return model;
        var reviews = study.TileReviews.Values.Where(review => review.Run == run)
            .Select(review => new SiteTiles(review.Site, review.Counts));
        var tissue = new TissueEvidence(TissueQuestion.Of(study), [.. reviews], isReviewed ? null : run.Strategy);
        var canAsk = study.Cancellation is null && TissueQuestion.ReadsTiles(study.Protocol.ForModel(run.Strategy));
        return canAsk || !tissue.Reviews.IsEmpty ? model with { Tissue = tissue } : model;
    }

    private static List<ReportModel> CompareModels(DeployedHistory whole, string command, bool provesIdentity)
    {
        var seen = SeenResults.Find(whole.Study.Protocol, whole.ListFinishedBefore());
        var models = whole.EachModel().Select(history => Describe(history, command, provesIdentity))
            .Select(model => model with { Course = model.Course with { Seen = seen } });
        return ModelComparer.Compare(whole.Study.Protocol, [.. models], [.. whole.ListEarlierTrainings().Select(Count)]);
    }

    private static StudyCounts Count(DeployedHistory study) =>
        new StudyCountsReader([.. study.EachModel().Select(model => Describe(model, command: "", provesIdentity: false))]).Read();

    private static ImmutableArray<FederatedRun> RunsOf(DeployedHistory history) =>
        [.. history.Runs.Select(r => new FederatedRun(r.Strategy, r.Seed, r.Rounds, r.State.Status,
            r.State.Reason.Length > 0 ? r.State.Reason : r.State.WaitingReason))];

    private static ReportModel Describe(DeployedHistory history, string command, bool provesIdentity)
    {
        var figures = new DeployedResults(history);
        var tally = history.Runs.IsEmpty ? null : StudyTally.Read(history.Study, history.Runs[0].State);
        return new ReportModel
        {
            Protocol = history.Study.Protocol,
            Results = figures.Results(),
            Figures = figures.Measure(),
            Sites = [.. history.Study.Protocol.Sites.OrderBy(s => s.Id).Select(s => Site(history, s))],
            Runs = RunsOf(history),
            Tally = tally,
            Course = new StudyCourse
            {
                Curves = [.. history.Runs.SelectMany(r => r.Rounds.Where(o => o.Round > 0)
                    .Select(o => new LearningCurvePoint(ArmNames.Federated, r.Strategy, r.Seed, o.Round, o.Loss, o.HoldoutLoss)))],
                RerunCommand = command,
                DroppedColumns = [.. history.Runs.SelectMany(r => r.State.Masks?.Dropped ?? []).Distinct()],
                Attempts = history.Study.Attempt?.Number ?? 0,
                Failures = [.. history.Study.Failures.Select(failure => new SiteFailure(failure.Key, failure.Value))],
                Deployment = DescribeLedger(history, provesIdentity),
                Written = history.Runs.Max(r => r.Ended) is { } last ? Date(last) : "",
            },
        };
    }

    private static SiteSummary Site(DeployedHistory history, SiteSpec site)
    {
        var trained = history.Runs.Select(r => r.State.Samples.GetValueOrDefault(site.Id)).DefaultIfEmpty().Max();
        var tested = history.Runs.SelectMany(r => r.State.Scores).Where(s => s.Site == site.Id).Select(s => s.Patients)
            .DefaultIfEmpty().Max();
        return new SiteSummary(site.Id, (int)trained, (int)tested, []);
    }

    private static Deployment DescribeLedger(DeployedHistory history, bool proves)
    {
        var sites = history.Study.Protocol.Sites.Select(s => s.Id).Order().ToList();
        return new()
        {
            Federation = history.State.Federation,
            Head = history.State.Head,
            CoordinatorKey = Fingerprint(history.State.CoordinatorKey),
            ProvesIdentity = proves,
            ProposalEntry = history.Proposal.Entry,
            ProposalDate = Date(history.Proposal.Time),
            Consents = [.. sites.Select(s => Consent(history, s))],
            ScoringStatuses = [.. sites.Select(s => CreateScoringStatus(history, s))],
        };
    }

    private static SiteConsent Consent(DeployedHistory history, SiteId site)
    {
        var when = history.AnsweredAt(site) is { } at ? Date(at) : "";
        var key = history.State.Sites.GetValueOrDefault(site) is { } standing ? Fingerprint(standing.PublicKey)[..16] : "";
        return history.Study.Answers.GetValueOrDefault(site) switch
        {
            StudyApproved x =>
                new SiteConsent(site, x.Expires is { } end ? $"approved until {Date(end)}" : "approved", x.Approver, x.Role, when, key),
            StudyRefused x => new SiteConsent(site, "rejected", x.RefusedBy, "", when, key),
            ApprovalRevoked x => new SiteConsent(site, "revoked", x.RevokedBy, "", when, key),
            _ => new SiteConsent(site, "no answer", "", "", "", key),
        };
    }

    private static SiteScoringStatus CreateScoringStatus(DeployedHistory history, SiteId site)
    {
        var ended = history.Ended.ToList();
        var arms = ArmNames.ScoredBySites(history.Study.Protocol, history.Study.TrainingSites.Contains(site));
        var own = arms.Contains(ArmNames.OwnModels) ? ended.Select(r => r.Seed).Distinct().ToList() : [];
        var asked = ended.ConvertAll(run => run.FindScore(site));
        List<ModelScored> signed = [.. asked.Concat(own.Select(seed => history.Own(site, seed))).OfType<ModelScored>()];
        return new SiteScoringStatus(site, signed.Count, asked.Count + own.Count,
            signed.Select(t => t.Withheld).FirstOrDefault(w => w.Length > 0) ?? "");
    }

    private static string Date(long time) => DateTimeOffset.FromUnixTimeMilliseconds(time).ToString("d MMMM yyyy");

    /// <summary>Gets the SHA-256 of a key's bytes, or of its text if it is not base64, as in simulations.</summary>
    private static string Fingerprint(string key)
    {
        var bytes = new byte[key.Length];
        var der = Convert.TryFromBase64String(key, bytes, out var length) ? bytes.AsSpan(0, length) : Encoding.UTF8.GetBytes(key);
        return Convert.ToHexStringLower(SHA256.HashData(der));
    }
}
