namespace Lamella.Site;

/// <summary>
/// Handles answers to studies, one at a time: checks an approval against the dossier that was read and against the policy, waits for a
/// second person if the policy requires it, binds the cohort, and records who answered with which account.
/// </summary>
/// <param name="cohortService">Describes the hospital's cohorts.</param>
internal sealed class StudyApprovals(SiteFolder folder, SiteId site, SitePolicies policies, CohortService cohortService, TimeProvider time)
{
    private static readonly JsonSerializerOptions Json = new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

    /// <summary>Maximum length of a name or role, and of a reason, in characters.</summary>
    private const int MaxNameLength = 200, MaxReasonLength = 2000;

    private readonly StudyCohorts cohorts = new(folder);
    private readonly CohortStore all = new(folder);
    private readonly PurgeRecords purges = new(folder);
    private readonly LostRecords lost = new(folder, site);

    /// <summary>Gets the function that reads the site's copy of the ledger; null: the budget ignores other approvals.</summary>
    internal Func<Task<FederationState>>? ReadView { get; init; }

    /// <summary>Gets a study that the site has received and not purged.</summary>
    /// <exception cref="LamellaException">The study does not exist, is retired, or was purged.</exception>
    public StudyState Find(SiteAgent agent, string hash)
    {
        var study = agent.RequireStudy(hash);
        RetiredStudies.RefuseWork(study.Protocol);
        return purges.Find(hash) is { } purged
            ? throw new LamellaException(
                ErrorCodes.RequestRefused, $"The data of study {study.Protocol.Study} were deleted here on {purged.Asked:yyyy-MM-dd}.",
                "To continue, ask the researcher to propose it as a new study.")
            : study;
    }

    /// <summary>Gets the information that an approval of a study depends on now.</summary>
    /// <exception cref="LamellaException">The cohort or the policy does not exist, or the data do not fit the study.</exception>
    public async Task<StudyReview> ReviewAsync(StudyState study, string cohort, CancellationToken cancellation)
    {
        var own = all.Require(cohort);

        var running = cohortService.UseOf(study, site);
        var use = await cohortService.ReviewAsync(own, study, running, cancellation);
        return new StudyReview
        {
            Study = study.Study,
            Purpose = study.Proposal.Purpose,
            Coordinator = policies.Coordinator,
            Cohort = own.Name,
            Fingerprint = use.Fingerprint,
            Patients = [.. use.Splits.Select(s => new SplitSize(s.Seed, s.Train, s.Test))],
            Withdrawn = own.Exclusions.Length,
            Remaining = use.Remaining,
            Uncounted = running.Trained?.Withdrawn ?? [],
            Leak = use.Leak,
            Membership = use.Membership,
            MinTrained = use.Splits.Min(s => s.Trained),
            ReleaseConflict = await FindReleaseConflictAsync(study, own, cancellation),
            Policy = policies.ReadText(),
            Program = ProgramVersion.Current.Text,
            LastAnswer = study.Answers.GetValueOrDefault(site)?.Number,
        };
    }

    /// <summary>Accepts an answer to a study.</summary>
    /// <param name="review">What an approval depends on now; null for other answers.</param>
    /// <param name="account">The caller's account on this machine.</param>
    /// <returns>Whether the answer is in force; false when a second person must approve.</returns>
    /// <exception cref="LamellaException">The study does not exist, or the policy forbids the approval.</exception>
    public bool Submit(SiteAgent agent, StudyAnswer answer, StudyReview? review, string account)
    {
        RequireWords(answer);
        switch (answer.Kind)
        {
            case StudyAnswerKind.Approve:
                var study = Find(agent, answer.Study);
                if (study.Cancellation is not null)
                    throw new LamellaException(ErrorCodes.RequestRefused,
                        $"Nothing was signed: study {study.Protocol.Study} was cancelled.",
                        new NextStep("List the studies", "site status", ShellWord.Quote(folder.FullName)));
                if (review is null || answer.Dossier != review.Hash)
                {
                    throw new LamellaException(
                        ErrorCodes.ReviewOutdated,
                        "Nothing was signed: the study, cohort, patients, policy, dossier or program have changed since the review.",
                        new NextStep("Review the study again", "site review",
                            $"{ShellWord.Quote(folder.FullName)} {study.Protocol.Study} --cohort {answer.Cohort} --out dossier"));
                }

                // A3 apply the policy
                answer = answer with { Metrics = MissingMetrics.LimitConsent(study.Protocol, site, answer.Metrics) };
                policies.Require(study, answer.By, account, answer.Metrics, review.MinTrained ?? review.MinPatients, review.Leak?.Rebuilt,
                    review.Membership);
                RequireTotals(study, answer);
                RequireOwnModelAllowed(study, answer, review);
                if (review.ReleaseConflict is { } conflict)
                    throw conflict.ToException();
                if (!HasEnough(answer, account, out var first))
                {
                    Note(answer, account, "approves, first of two");
                    return false;
                }

                // Bind the cohort before the first order can arrive. The ledger gets both approvers.
                cohorts.Bind(answer.Study, review.Cohort, review.Fingerprint, review.Uncounted);
                var (by, role) = first is null ? (answer.By, answer.Role) : ($"{first.By}; {answer.By}", $"{first.Role}; {answer.Role}");
                var (least, most) = PolicyRules.GetReportedPatients(
                    policies.Read(), study.Protocol, review.MinTrained ?? review.MinPatients, review.GetReportedPatients(study.Plan));
                var metrics = answer.Metrics;
                if (lost.HasLostSplit(agent.View, study))
                {
                    lost.RememberLostSplit(study);
                    metrics = metrics.RemoveAll(LostRecords.TestFigures.Contains);
                }

                agent.Approve(answer.Study, review.Purpose, metrics, by, role, answer.Expires, least, most, review.Fingerprint,
                    FindReceivingKey(study), answer.SendsOwnModel);
                break;
            case StudyAnswerKind.ApproveRecipient:
                policies.RequireApprover(answer.By, account);
                if (!HasEnough(answer, account, out var earlier))
                {
                    Note(answer, account, "approves a recipient, first of two");
                    return false;
                }

                var people = earlier is null ? answer.By : $"{earlier.By}; {answer.By}";
                agent.ApproveRecipient(agent.RequireStudy(answer.Study).Study, new SiteId(answer.Recipient!), people);
                break;
            case StudyAnswerKind.Refuse:
                agent.Reject(agent.RequireStudy(answer.Study).Study, answer.By, answer.Reason);
                break;
            case StudyAnswerKind.RequestChange:
                agent.RequestChange(Find(agent, answer.Study).Study, answer.By, answer.Reason);
                break;
            case StudyAnswerKind.Revoke:
                agent.Revoke(agent.RequireStudy(answer.Study).Study, answer.By, answer.Reason);
                break;
            default:
                throw new LamellaException(ErrorCodes.UsageWrong, "Invalid answer to a study.",
                    "Approve, reject or revoke it, or ask for a change.");
        }

        Forget(answer.Study);
        Note(answer, account, answer.Kind.ToString());
        return true;
    }

    /// <summary>Accepts a decision on a question by the same rules for people as one on a study.</summary>
    /// <param name="send">Sends it under the names of all who have signed.</param>
    /// <returns>Whether it was sent; false when a second person must sign.</returns>
    /// <exception cref="LamellaException">The policy forbids it, or a text is invalid.</exception>
    internal bool Submit(QuestionState asked, StudyAnswer answer, string account, Action<string> send)
    {
        RequireWords(answer);
        FirstApproval? first = null;
        if (answer.Kind == StudyAnswerKind.Approve)
        {
            policies.Require(asked, answer.By, account);
            if (!HasEnough(answer, account, out first))
            {
                Note(answer, account, "answers a question, first of two");
                return false;
            }
        }

        send(first is null ? answer.By : $"{first.By}; {answer.By}");
        Forget(answer.Study);
        Note(answer, account, answer.Kind == StudyAnswerKind.Approve ? "answers a question" : "declines a question");
        return true;
    }

    /// <summary>Gets the approval that waits for a second person; null for none.</summary>
    internal StudyAnswer? FindFirst(string study) =>
        JsonFile.Read<FirstApproval>(FirstFile(study), Json) is { } first ? first.Answer with { By = first.By, Role = first.Role } : null;

    /// <summary>Gets the reason why earlier releases or the privacy budget forbid a study; null if they do not.</summary>
    internal async Task<JobRefusal?> FindReleaseConflictAsync(StudyState study, SiteCohort cohort, CancellationToken cancellation)
    {
        var releases = new ReleaseRegister(folder);
        if (!study.TrainingSites.Contains(site) && !IsCharged(study))
            return null;

        try
        {
            var view = ReadView is null ? null : await ReadView();
            if (view is not null)
                lost.RequireSumsKnown(view, study);
            if (!IsCharged(study) && !(study.Protocol is { NeedsSums: true, Inputs.HasExactSums: true } && releases.HasSums))
                return null;

            var found = await cohortService.DescribeAsync(cohort, releases.NameKey, study, site, cancellation);
            var patients = found.Splits[0].Summed.Select(p => found.Patients[p]);
            foreach (var model in study.Protocol.EachModel().Where(m => m.NeedsSums && m.Inputs.HasExactSums))
                releases.Find(model, cohort.ToMap(), patients);
            if (IsCharged(study))
                new PrivacyBudget(folder) { GetLimit = () => policies.Read().Budget }
                    .RequireCovered(study, patients, view is null ? [] : FindOthersWithNoise(view, study.Study));
            return null;
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.SumsReleased or ErrorCodes.BudgetSpent)
        {
            return JobRefusal.Of(fault);
        }
    }

    /// <summary>Finds the approved studies, besides one, to which the hospital has promised a part of its privacy budget.</summary>
    internal StudyState[] FindOthersWithNoise(FederationState view, string study) =>
        [.. view.OpenRuns.Select(view.StudyOf).DistinctBy(s => s.Study).Where(s => s.Study != study && IsCharged(s)
            && s.ApprovalOf(site, time.GetUtcNow().ToUnixTimeMilliseconds()) is not null)];

    /// <summary>Gets whether a study spends the privacy budget of this hospital's patients.</summary>
    private bool IsCharged(StudyState study) => study.Plan.HasGuarantee(site);

    private string? FindReceivingKey(StudyState study) =>
        OwnModelRules.Applies(study.Protocol) && new StudySecrets(folder).Of(study) is { } secret
            ? OwnModelCipher.GetReceivingKey(secret) : null;

    private void RequireOwnModelAllowed(StudyState study, StudyAnswer answer, StudyReview review)
    {
        if (!answer.SendsOwnModel)
            return;
        if (review.FindOwnModelObstacle(study.Protocol, site, policies.Read()) is { } obstacle)
            throw new LamellaException(ErrorCodes.PolicyRefused, $"Nothing was signed: the own model cannot leave ({obstacle}).",
                "Approve the study without sending the own model.");
    }

    private void RequireTotals(StudyState study, StudyAnswer answer)
    {
        if (SiteMetrics.ListTotals(study.Protocol, site).Except(answer.Metrics).FirstOrDefault() is not { } lacking)
            return;
        throw new LamellaException(ErrorCodes.UsageWrong,
            $"Nothing was signed: every report is written from {MissingMetrics.Describe([lacking])}.",
            $"Approve the study with '{lacking}', or reject it.");
    }

    /// <summary>Validates the texts for the ledger.</summary>
    private static void RequireWords(StudyAnswer answer)
    {
        Require("name", answer.By, MaxNameLength);
        if (answer.Kind == StudyAnswerKind.Approve)
            Require("role", answer.Role, MaxNameLength);
        else if (answer.Kind != StudyAnswerKind.ApproveRecipient)
            Require("reason", answer.Reason, MaxReasonLength);
        else if (!SiteId.IsValid(answer.Recipient))
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid short name: '{answer.Recipient}'.", "Name a member hospital.");

        static void Require(string what, string text, int most)
        {
            if (string.IsNullOrWhiteSpace(text) || text.Length > most)
                throw new LamellaException(ErrorCodes.UsageWrong, $"The {what} has {text.Length} characters; 1 to {most} are allowed.",
                    "Shorten or complete the text; it is stored in the ledger.");
        }
    }

    /// <summary>Gets whether enough people have approved the same; if the policy requires two, also the first approval.</summary>
    private bool HasEnough(StudyAnswer answer, string account, out FirstApproval? first)
    {
        first = null;
        if (policies.Read().RequiredApprovers < 2)
            return true;
        var mine = new FirstApproval(answer with { By = "", Role = "" }, answer.By, answer.Role, account);
        if (JsonFile.Read<FirstApproval>(FirstFile(answer.Study), Json) is { } before && Same(before.Answer, mine.Answer))
        {
            first = before;
            if (first.By != mine.By && first.Account != mine.Account)
                return true;
            throw new LamellaException(
                ErrorCodes.PolicyRefused,
                $"This hospital's policy requires two people. '{first.By}' has already approved, with account '{first.Account}'.",
                "Ask another person to approve, with their own account.");
        }

        JsonFile.Replace(FirstFile(answer.Study), mine, Json);
        return false;
    }

    private static bool Same(StudyAnswer one, StudyAnswer other) =>
        JsonSerializer.Serialize(one, Json) == JsonSerializer.Serialize(other, Json);

    private void Forget(string study)
    {
        if (File.Exists(FirstFile(study)))
            File.Delete(FirstFile(study));
    }

    private string FirstFile(string study) => Path.Combine(folder.Studies, study + ".first");

    /// <summary>Logs who answered, with their account, which the ledger does not have.</summary>
    private void Note(StudyAnswer answer, string account, string what)
    {
        DurableFile.CreateFolder(folder.Studies);
        using var file = new FileStream(folder.Answers, FileMode.Append, FileAccess.Write);
        DurableFile.Append(file, [.. JsonSerializer.SerializeToUtf8Bytes(new AnswerLogEntry(time.GetUtcNow(), answer.Study, what, answer.By,
            account, answer.Cohort, answer.Reason, answer.Dossier), Json), (byte)'\n']);
    }

    private sealed record FirstApproval(StudyAnswer Answer, string By, string Role, string Account);

    private sealed record AnswerLogEntry(DateTimeOffset At, string Study, string What, string By, string Account, string Cohort,
        string Reason, string Dossier);
}
