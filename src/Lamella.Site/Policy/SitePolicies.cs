namespace Lamella.Site;

/// <summary>
/// Applies a site's policy. Changes of its file take effect at once. If it is missing or invalid, everything is forbidden. Thread-safe.
/// </summary>
internal sealed class SitePolicies : IWorkPolicy
{
    private readonly PolicyFile file;
    private readonly TimeProvider time;
    private readonly PurgeRecords? purges;
    private readonly ConfirmedKeys? confirmed;
    private readonly StudyCohorts? bindings;

    /// <param name="coordinator">The coordinator's address, host:port.</param>
    /// <param name="purges">The purged studies; null for none.</param>
    public SitePolicies(string path, string coordinator, TimeProvider time, PurgeRecords? purges = null)
    {
        (file, Coordinator, this.time, this.purges) = (new PolicyFile(path), coordinator, time, purges);
        var folder = SiteFolder.Locate(Path.GetDirectoryName(Path.GetFullPath(path))!);
        confirmed = new ConfirmedKeys(folder);
        bindings = new StudyCohorts(folder);
    }

    private SitePolicies(SitePolicy policy, TimeProvider time) => (file, Coordinator, this.time) = (new PolicyFile(policy), "", time);

    /// <summary>Gets the coordinator's address, host:port.</summary>
    public string Coordinator { get; }

    /// <summary>Gets the site that applies the policy; null if unknown, and then the rules must hold for every site.</summary>
    internal SiteId? Site { get; init; }

    /// <summary>Applies a policy's limits to a simulation, which has no address, purpose or working hours.</summary>
    public static SitePolicies ForSimulation(SitePolicy policy, SiteId site, TimeProvider time) =>
        new(policy with { Coordinators = ["*"], Studies = ["*"], Purposes = ["*"], WorkFrom = null, WorkUntil = null }, time)
        {
            Site = site,
        };

    /// <summary>Gets the text of the valid policy.</summary>
    /// <exception cref="LamellaException">See <see cref="Read"/>.</exception>
    public string ReadText() => file.Read().Text;

    /// <exception cref="LamellaException">The policy is missing (<see cref="ErrorCodes.PolicyRefused"/>) or invalid (<see
    /// cref="ErrorCodes.PolicyInvalid"/>).</exception>
    public SitePolicy Read() => file.Read().Policy;

    /// <summary>Gets the maximum bytes per second for files; null for no limit. While the file is invalid, the last valid value.</summary>
    public long? GetMaxBytesPerSecond() => file.ReadLastValid()?.MaxBytesPerSecond;

    /// <summary>
    /// Gets how many days after a study's end its data are deleted; null for never. While the file is invalid, null, because deleted data
    /// cannot be restored.
    /// </summary>
    public int? GetRetentionDays()
    {
        try
        {
            return Read().RetentionDays;
        }
        catch (LamellaException)
        {
            return null;
        }
    }

    /// <summary>Gets the maximum number of processors for work; null for all. While the file is invalid, the last valid value.</summary>
    public int? GetMaxCores() => file.ReadLastValid()?.MaxCores;

    /// <summary>Lists the archives of slides. While the file is invalid, the last valid ones, from which nothing is fetched.</summary>
    internal ImmutableArray<SlideArchive> ListArchives() => file.ReadLastValid()?.Archives ?? [];

    /// <summary>Gets whether work may start without a sandbox. While the file is invalid, the last valid value.</summary>
    public bool AllowsUnconfinedWork() => file.ReadLastValid()?.AllowsUnconfinedWork is true;

    /// <summary>Gets the reason why the policy forbids a study; null when it allows it.</summary>
    public string? GetBlockingReason(StudyState study)
    {
        try
        {
            var reading = file.Read();
            var against = reading.ObjectionsByStudy.GetOrAdd(study.Study,
                _ => PolicyRules.OfStudy(reading.Policy, Coordinator, study, Site));
            if (against.Count > 0 && IsExemptFromDemand(reading.Policy, study))
                against = PolicyRules.OfStudy(reading.Policy.AssumeAgreement(), Coordinator, study, Site);
            if (against.Count > 0)
                return string.Join("; ", against);
            return PolicyObjections.OfSum(reading.Policy, study) ?? FindUnconfirmed(reading.Policy, study);
        }
        catch (LamellaException fault)
        {
            return $"{fault.Fault} {fault.Remedy}";
        }
        catch (Exception fault)
        {
            // After any error the study is forbidden, and people can still reject or revoke it.
            return $"checking the policy failed ({fault.GetType().Name}), so the study is forbidden";
        }
    }

    /// <summary>Gets the reason why the policy forbids answering a question; null when it allows it.</summary>
    internal string? GetBlockingReason(QuestionState asked)
    {
        try
        {
            return PolicyRules.OfQuestion(Read(), Coordinator, asked).ToList() is [_, ..] against ? string.Join("; ", against) : null;
        }
        catch (LamellaException fault)
        {
            return $"{fault.Fault} {fault.Remedy}";
        }
    }

    /// <exception cref="LamellaException">The policy forbids a question, or a person's answer to it.</exception>
    internal void Require(QuestionState asked, string person, string account)
    {
        if (PolicyRules.OfQuestion(Read(), Coordinator, asked).Concat(PolicyRules.OfPerson(Read(), person, account)).ToList()
            is [_, ..] against)
            throw new LamellaException(ErrorCodes.PolicyRefused,
                $"This hospital's policy forbids the answer: {string.Join("; ", against)}.",
                $"Decline the question, or ask the people responsible for the policy to change '{file.Path}'.");
    }

    /// <exception cref="LamellaException">The policy does not let this person approve.</exception>
    internal void RequireApprover(string person, string account)
    {
        if (PolicyRules.OfPerson(Read(), person, account).FirstOrDefault() is { } against)
            throw new LamellaException(ErrorCodes.PolicyRefused, $"This hospital's policy forbids the approval: {against}.",
                $"Ask a person whom '{file.Path}' names.");
    }

    public bool HasEnded(StudyState study) => purges?.Contains(study.Study) is true;

    public int Version => file.Edition;

    public bool CanScore(StudyState study, RunId run) => CanTrain(study, run) && Read().Metrics.Contains(SiteMetrics.TestMetrics);

    public bool CanTrain(StudyState study, RunId run) => PolicyRules.OfRun(study, run) is null && GetBlockingReason(study) is null
        && PolicyRules.IsWorkingTime(Read(), TimeOnly.FromDateTime(time.GetLocalNow().DateTime));

    public string? GetBlockingReason(StudyState study, SiteStatement statement) => statement switch
    {
        UpdateSubmitted or ModelScored or OwnModelSent or OwnModelsTested or TilesReviewed or DataChecked when HasEnded(study) =>
            "the study's data were purged here",
        UpdateSubmitted u => PolicyRules.OfRun(study, u.Run) ?? GetBlockingReason(study)
            ?? CheckTotals(study, u) ?? CheckLimits(study, u),
        ModelScored m => PolicyRules.OfRun(study, m.Run) ?? GetBlockingReason(study) ?? GetBlockingReason(SiteMetrics.TestMetrics),
        OwnModelSent => GetBlockingReason(study) ?? PolicyRules.OfOwnModel(Read()),
        OwnModelsTested => GetBlockingReason(study) ?? GetBlockingReason(SiteMetrics.TestMetrics),
        TilesReviewed t => PolicyRules.OfRun(study, t.Run) ?? GetBlockingReason(study) ?? PolicyRules.OfTissue(Read(), study.Protocol),
        MaskKeyOffered => GetBlockingReason(study),
        DataChecked { Code.Length: > 0 } check when !KnownCodes.Contains(check.Code) => "its error code is unknown",
        DataChecked { TrainingPatients: not null } => GetBlockingReason(study)
            ?? (Read().SharesPatientCounts ? null : "tellCounts: the number of patients must not be sent to the coordinator"),
        _ => null,
    };

    /// <summary>Gets the attempt without the hospitals that only test, which hide no update; null if nobody trains under masks.</summary>
    private static AttemptState? FindTrainingAttempt(StudyState study)
    {
        if (study.Attempt is not { } attempt || study.Protocol.IsEvaluation)
            return null;
        return attempt with { Sites = attempt.Sites.RemoveRange(attempt.Sites.Keys.Where(study.IsTester)) };
    }

    /// <summary>An approval from before differential privacy was the default stays in force, unless the policy states an epsilon.</summary>
    private bool IsExemptFromDemand(SitePolicy policy, StudyState study)
    {
        var isApproved = Site is { } own && study.Answers.GetValueOrDefault(own) is StudyApproved;
        return isApproved && policy.MaxEpsilon is null && bindings?.Find(study.Study) is { IsUnderDemand: false };
    }

    private string? FindUnconfirmed(SitePolicy policy, StudyState study)
    {
        if (confirmed is null)
            return null;
        if (PolicyRules.OfAttempt(policy, FindTrainingAttempt(study), confirmed) is { } tooFew)
            return tooFew;

        var sites = Site is { } own ? [own] : study.SummingSites;
        return sites.Select(site => PolicyRules.OfNoise(policy, study, site, confirmed)).FirstOrDefault(reason => reason is not null);
    }

    private string? CheckLimits(StudyState study, UpdateSubmitted u)
    {
        // The minimum of patients is about training. The tally has limits of its own for held-out patients.
        if (study.IsTester(u.Site) && study.Plan[u.Run.Strategy].KindOf(u.Round) == RoundKind.Tally)
            return PolicyRules.OfSize(Read(), u.Bytes);
        var made = new UpdateMade(
            u.Update, u.Bytes, u.Samples, u.FirstStep, u.Steps, u.Loss, u.HoldoutLoss, u.HoldoutSamples, u.BytesReceived);
        return PolicyRules.OfUpdate(Read(), study with { Protocol = study.Protocol.ForModel(u.Run.Strategy) }, u.Round, made);
    }

    /// <summary>A policy may have been narrowed since the approval.</summary>
    private string? CheckTotals(StudyState study, UpdateSubmitted update)
    {
        if (study.Plan[update.Run.Strategy].KindOf(update.Round) != RoundKind.Tally)
            return null;
        if (study.Answers.GetValueOrDefault(update.Site) is not StudyApproved approval || !approval.Metrics.Contains(SiteMetrics.Analyses))
            return null;

        var approved = approval.Metrics.Intersect([SiteMetrics.Analyses, SiteMetrics.ExactTotals]);
        return approved.Select(GetBlockingReason).FirstOrDefault(reason => reason is not null);
    }

    private string? GetBlockingReason(string metric) => Read().Metrics.Contains(metric) ? null : $"metrics: {metric} is not in the list";

    /// <summary>Throws if the policy forbids a study or a person's approval of it.</summary>
    /// <param name="person">The approver's name.</param>
    /// <param name="account">The approver's account on this machine.</param>
    /// <param name="metrics">The allowed metrics.</param>
    /// <param name="minPatients">Number of training patients in the smallest split.</param>
    /// <param name="rebuiltPatients">Number of patients whose row the simulated attack reconstructed; null without updates.</param>
    /// <param name="risk">What the hospital's audit measured; null for nothing.</param>
    /// <exception cref="LamellaException">The policy forbids it (<see cref="ErrorCodes.PolicyRefused"/>); the message lists all
    /// reasons.</exception>
    internal void Require(StudyState study, string person, string account, ImmutableArray<string> metrics, long minPatients,
        int? rebuiltPatients, MembershipRisk? risk = null)
    {
        var policy = Read();
        var against = PolicyRules.OfStudy(policy, Coordinator, study, Site)
            .Concat(PolicyRules.OfApproval(policy, study.Protocol, person, account, metrics, minPatients, rebuiltPatients))
            .Concat(PolicyLimits.OfAudit(policy, risk).Select(o => o.Reason)).ToList();
        if (against.Count == 0)
            return;

        var fault = $"This hospital's policy forbids the approval: {string.Join("; ", against)}.";
        if (PrivacyLimits.LacksAgreement(policy, study.Protocol, Site ?? study.Protocol.MainSites[0]))
            throw new LamellaException(ErrorCodes.PolicyRefused, fault, PrivacyChoices.RecordAgreement);
        throw new LamellaException(ErrorCodes.PolicyRefused, fault,
            $"Reject the study, or ask the people responsible for the policy to change '{file.Path}'.");
    }
}
