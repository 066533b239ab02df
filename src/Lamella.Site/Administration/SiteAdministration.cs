using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>
/// Carries out the commands of a hospital's administrators, from the command line and the local socket. It computes the numbers that a
/// decision depends on, and does not trust the caller's.
/// </summary>
/// <param name="site">The site, running or not.</param>
/// <param name="purger">Purges studies.</param>
internal sealed class SiteAdministration(
    ISiteAccess site, SiteId id, SiteFolder folder, SitePolicies policies, CohortService cohorts, StudyPurger purger, TimeProvider time,
    ILogger log)
{
    private readonly StudyApprovals approvals = new(folder, id, policies, cohorts, time)
    {
        ReadView = () => site.RunAsync(agent => agent.View),
    };

    private readonly TileReleases tiles = new(folder, id);
    private readonly TileReviews reviews = new(folder, id, cohorts);

    /// <summary>Gets the information that an approval of a study depends on now.</summary>
    /// <exception cref="LamellaException">The study or cohort does not exist, or the data do not fit the study.</exception>
    public async Task<StudyReview> ReviewAsync(ReviewRequest request, CancellationToken cancellation) =>
        await approvals.ReviewAsync(await site.RunAsync(agent => approvals.Find(agent, request.Study)), request.Cohort,
            cancellation);

    /// <summary>Gets what the hospital's other studies and its last roll call mean for a study.</summary>
    /// <exception cref="LamellaException">The study does not exist, or a file of the site is damaged.</exception>
    internal Task<DossierHistory> GetHistoryAsync(string study) =>
        site.RunAsync(agent => StudyHistory.Read(agent.View, agent.RequireStudy(study), id, folder));

    /// <summary>Gets what the ledger and the last roll call add to a study's protocol.</summary>
    internal async Task<HospitalSituation> GetSituationAsync(string study)
    {
        var reader = await site.RunAsync(agent => new SituationReader(agent.View, agent.RequireStudy(study), id));
        return reader.Read(new ConfirmedKeys(folder));
    }

    /// <summary>Predicts whether a study's totals will be exact; null if its protocol does not permit it, or it has ended.</summary>
    /// <param name="patients">The hospital's training patients, or its test patients if it only tests.</param>
    internal async Task<TotalsForecast?> ForecastTotalsAsync(string hash, string cohort, long patients, CancellationToken cancellation)
    {
        var view = await site.RunAsync(agent => agent.View);
        var study = view.Studies[hash];
        if (study.Plan.HasGuarantee(id) || !view.StatusOf(study).IsOpen())
            return null;

        var earlier = await cohorts.CreateGuard(view, study, id, new CohortStore(folder).Require(cohort), cancellation).ForecastAsync();
        return new TotalsForecast(IsSmall: patients < study.Protocol.Reporting.MinimumCell, earlier);
    }

    /// <summary>Gets the approval that waits for a second person; null for none.</summary>
    internal StudyAnswer? FindFirstApproval(string study) => approvals.FindFirst(study);

    /// <summary>Approves, rejects or revokes a study.</summary>
    /// <param name="account">The caller's account on this machine.</param>
    /// <returns>Whether the answer is in force; false when a second person must approve.</returns>
    /// <exception cref="LamellaException">The study does not exist, or the policy does not allow the approval.</exception>
    public async Task<bool> AnswerAsync(StudyAnswer answer, string account, CancellationToken cancellation)
    {
        // A2 describe the data
        var review = answer.Kind == StudyAnswerKind.Approve
            ? await ReviewAsync(new ReviewRequest(answer.Study, answer.Cohort), cancellation) : null;
        var (isInForce, study) = await site.RunAsync(agent =>
            (approvals.Submit(agent, answer, review, account), agent.RequireStudy(answer.Study).Protocol.Study));
        log.Answered(study, isInForce ? answer.Kind.ToString() : "first approval of two", answer.By, account);
        return isInForce;
    }

    /// <summary>
    /// Checks a study with a cohort. On request, sends the coordinator an error code, and the number of patients if the policy allows it.
    /// </summary>
    /// <exception cref="LamellaException">The study or cohort does not exist, or the worker cannot run.</exception>
    public async Task<StudyCheck> CheckAsync(CheckRequest request, CancellationToken cancellation)
    {
        var study = await site.RunAsync(agent => approvals.Find(agent, request.Study));
        var cohort = new CohortStore(folder).Require(request.Cohort);
        var found = await cohorts.CheckAsync(study.Protocol, id, cohort, cohorts.GetTrained(study, id), cancellation);
        if (found.Faults.IsEmpty && await approvals.FindReleaseConflictAsync(study, cohort, cancellation) is { } conflict)
            found = found with { Faults = [conflict] };
        var (code, patients) = (found.Faults.Select(f => f.Code).FirstOrDefault(""),
            found.Splits.Select(s => s.Drawn).DefaultIfEmpty(0).Min());
        var against = policies.GetBlockingReason(study) ?? PolicyLimits
            .OfHospital(policies.Read(), study.Protocol, id, found.MinTrained ?? patients, found.Leak?.Rebuilt)
            .Concat(PolicyLimits.OfAudit(policies.Read(), found.Membership)).FirstOrDefault()?.Reason;
        long? reported = code.Length == 0 && policies.Read().SharesPatientCounts && !study.Plan.HasGuarantee(id)
            && policies.GetBlockingReason(study) is null ? patients : null;
        if (request.ReportsResult && StudyCheck.MayLeave(code))
        {
            await site.RunAsync(agent =>
            {
                agent.SubmitCheck(request.Study, code, reported);
                return true;
            });
        }

        log.Checked(study.Protocol.Study, code.Length == 0 ? "no problems" : code);
        var counted = patients > 0 ? patients : found.Splits.Take(1).Sum(split => split.Test.Values.Sum());
        var totals = code.Length == 0 ? await ForecastTotalsAsync(study.Study, cohort.Name, counted, cancellation) : null;
        return new StudyCheck(found, against, code, reported)
        {
            Warning = MissingMetrics.GetWarning(policies.Read(), study.Protocol),
            Totals = totals?.Describe(study.Protocol.Reporting.MinimumCell),
        };
    }

    /// <summary>
    /// Applies a trained model to a cohort. If this hospital took part in its study, only the study's test patients are used.
    /// </summary>
    /// <exception cref="LamellaException">Model or cohort are invalid, or another coordinator signed the model.</exception>
    public async Task<ModelApplied> ExplainAsync(ExplainRequest request, string account, CancellationToken cancellation)
    {
        List<(ModelPassport Passport, StudyState? Study)> models = [];
        foreach (var place in request.Choices.Passports.Prepend(request.Model))
            models.Add(await OpenAsync(place));
        var applied = await cohorts.ApplyAsync(request, models[0].Passport, models[0].Study, id,
            [.. models.Skip(1).Select(m => m.Study).OfType<StudyState>()], cancellation);
        log.ModelApplied(account, string.Join(", ", models.Select(m => m.Passport.Study)), request.Cohort, request.Output);
        return applied;

        async Task<(ModelPassport Passport, StudyState? Study)> OpenAsync(string place)
        {
            var model = PassportFolder.Open(place);
            var (coordinator, known) = await site.RunAsync(agent =>
                (agent.View.CoordinatorKey, agent.View.Studies.GetValueOrDefault(model.Passport.ProtocolSha256)));
            return model.Key == coordinator || (known is null && request.IsForeign) ? (model.Passport, known)
                : throw new LamellaException(ErrorCodes.PassportInvalid,
                    $"This federation's coordinator did not sign the model in '{place}'.",
                    "Get it from the coordinator's administrator. For a model of another federation that you trust, add --foreign.");
        }
    }

    /// <summary>Pauses or resumes new work, also after restarts. Running work continues.</summary>
    public async Task<bool> PauseAsync(PauseRequest request)
    {
        folder.IsPaused = request.Pause;
        await site.RunAsync(agent =>
        {
            agent.IsPaused = request.Pause;
            agent.Tick();
            return true;
        });
        log.Paused(request.Pause);
        return request.Pause;
    }

    /// <summary>Creates the job that draws or tests the tiles of a blinded reading. It contains the study's secret.</summary>
    /// <exception cref="LamellaException">The site has no data of the study, or its tiles cannot be reviewed.</exception>
    public Task<TilesJob> CreateTilesJobAsync(TileReviewRequest request) =>
        site.RunAsync(agent => reviews.CreateJob(agent, request));

    /// <summary>Gets the counts of decisive tiles that a study would get.</summary>
    /// <exception cref="LamellaException">The study is unknown, or the answers are about other tiles.</exception>
    public Task<TileRelease> GetTileCountsAsync(TileCountsRequest request) => site.RunAsync(agent => tiles.Find(agent, request));

    /// <summary>Signs and sends the counts that a person has seen.</summary>
    /// <exception cref="LamellaException">They have changed since, or approval or policy do not allow it.</exception>
    public async Task<TileRelease> SendTileCountsAsync(TileCountsRequest request, string account)
    {
        var (release, study) = await site.RunAsync(agent =>
            (tiles.Send(agent, request), agent.RequireStudy(request.Study).Protocol.Study));
        log.TileCountsSent(study, account);
        return release;
    }

    /// <summary>Deletes an ended study's data, and creates a proof.</summary>
    /// <exception cref="LamellaException">The study is unknown or has not ended here, or its work does not stop.</exception>
    public async Task<PurgeProof> PurgeAsync(PurgeRequest request, string account, CancellationToken cancellation)
    {
        var proof = await purger.PurgeAsync(request.Study, account, cancellation);
        foreach (var line in proof.Words)
            log.Purged(line);
        return proof;
    }

    /// <summary>Adds or changes a cohort.</summary>
    /// <exception cref="LamellaException">The name or map is invalid, or a file is missing.</exception>
    public async Task<AddedCohort> AddCohortAsync(CohortRequest request, CancellationToken cancellation)
    {
        var added = await cohorts.AddAsync(request, time.GetUtcNow(), cancellation);
        log.CohortChanged(added.Cohort.Name);
        return added;
    }

    /// <summary>Excludes a patient from every cohort that contains them. No further update rests on them.</summary>
    /// <exception cref="LamellaException">The cohort or the patient does not exist, or the patient is excluded already.</exception>
    public Task<SiteCohort> ExcludePatientAsync(ExclusionRequest request, CancellationToken cancellation) =>
        HoldUpdatesAsync(() => ExcludeAsync(request, cancellation));

    /// <summary>Records that a person has entered the withdrawals again after the site's records were lost.</summary>
    /// <returns>The number of excluded patients.</returns>
    internal Task<int> ConfirmWithdrawalsAsync(string person) => site.RunAsync(agent =>
    {
        new LostRecords(folder, id).Confirm(agent.View, person, time.GetUtcNow());
        return new CohortStore(folder).ListExcluded().Count;
    });

    /// <summary>Excludes a patient, in whichever cohorts they are.</summary>
    /// <exception cref="LamellaException">No cohort contains the patient, or the patient is excluded already.</exception>
    internal async Task<bool> WithdrawAsync(Withdrawal request, CancellationToken cancellation)
    {
        await HoldUpdatesAsync(async () =>
        {
            var cohort = await FindCohortAsync(request.Patient, cancellation);
            return await ExcludeAsync(new ExclusionRequest(cohort.Name, request.Patient, request.By, request.Reason), cancellation);
        });
        return true;
    }

    private async Task<SiteCohort> FindCohortAsync(string patient, CancellationToken cancellation)
    {
        if (await cohorts.ContainingAsync(patient, cancellation) is [var first, ..])
            return first;
        return new CohortStore(folder).List().FirstOrDefault(cohort => cohort.Exclusions.Any(earlier => earlier.Patient == patient))
            ?? throw new LamellaException(ErrorCodes.RequestRefused, "No readable cohort of this hospital has a patient with that id.",
                "Write the id as in the table, with leading zeros.");
    }

    private async Task<SiteCohort> ExcludeAsync(ExclusionRequest request, CancellationToken cancellation)
    {
        var exclusion = new CohortExclusion(request.Patient, request.By, request.Reason, time.GetUtcNow());
        var cohort = await cohorts.ExcludeAsync(request.Cohort, exclusion, cancellation);
        log.CohortChanged(cohort.Name);
        return cohort;
    }

    /// <summary>A worker must first find the patient, which can take as long as many rounds. Meanwhile, no update leaves.</summary>
    private async Task<SiteCohort> HoldUpdatesAsync(Func<Task<SiteCohort>> exclude)
    {
        await site.RunAsync(agent =>
        {
            agent.BeginExclusion();
            return true;
        });
        SiteCohort? excluding = null;
        try
        {
            excluding = await exclude();
            return excluding;
        }
        finally
        {
            await site.RunAsync(agent =>
            {
                agent.EndExclusion(isStored: excluding is not null);
                return true;
            });
        }
    }
}
