namespace Lamella.Site;

/// <summary>Leads a data steward from a proposed study to its approval: matches a table, checks the study and writes its dossier.</summary>
internal sealed class StudyService(SiteHost host, SiteAdministration administration, SiteDossiers dossiers, SiteJobs jobs,
    MatchedCohorts matched, SiteFolder folder, SiteIdentity identity, SitePolicies policies)
{
    /// <param name="study">The study's hash, or its first digits.</param>
    /// <exception cref="LamellaException">The study does not exist.</exception>
    public async Task<StudyDetails> ShowAsync(string study)
    {
        var found = await host.GetStudyAsync(study);
        var view = await host.RunAsync(agent => agent.View);
        var answer = view.Studies[found.Study].Answers.GetValueOrDefault(identity.Site);
        var check = jobs.Find<CheckedStudy>(SubjectOf(found.Study));
        var situation = await administration.GetSituationAsync(found.Study);
        var isCheckValid = found.Purged is null && !IsOutdated(check?.Result, check?.Job);
        return new StudyDetails(identity.Site.Value, view.Federation, found, new StudyCohorts(folder).Find(found.Study)?.Cohort,
            [.. new CohortStore(folder).List().Select(cohort => cohort.Name)])
        {
            Matched = answer is null ? matched.Find(view, view.Studies[found.Study]) : null,
            Situation = situation,
            LacksAgreement = found.Against is not null && LacksAgreement(view.Studies[found.Study]),
            CheckJob = check?.Job,
            IsRequestRejected = await host.RunAsync(agent => agent.IsRequestRejected(found.Study)),
            Checked = isCheckValid ? Update(check?.Result, found, answer, situation) : null,
            FirstApproval = administration.FindFirstApproval(found.Study),
            Signed = answer is StudyApproved signed ? new SignedTerms(signed.Approver, signed.Metrics, signed.SendsOwnModel is true) : null,
            IsCheckCurrent = check?.Result?.Dossier is { } read && read.Review.LastAnswer == answer?.Number,
        };
    }

    /// <summary>Gets the dossier of the last check with the study's current status; without a check, that of the approved cohort.</summary>
    /// <exception cref="LamellaException">The study has neither, or its data do not fit any more.</exception>
    public async Task<SiteDossier> GetDossierAsync(string study, CancellationToken cancellation) => await ShowAsync(study) switch
    {
        { Checked.Dossier: { } dossier } => dossier with { History = await administration.GetHistoryAsync(dossier.Review.Study) },
        { Cohort: { } cohort } details => await dossiers.CreateAsync(new ReviewRequest(details.Study.Study, cohort), cancellation),
        _ => throw new LamellaException(ErrorCodes.RequestRefused, "The study has no dossier yet.", "Check it with your data first."),
    };

    /// <summary>Writes a map, adds it as the study's own cohort, and starts the check.</summary>
    /// <exception cref="LamellaException">A choice is not in the data folder, or the map is invalid.</exception>
    public async Task<SiteJob> MapAsync(MappingRequest request, string account, CancellationToken cancellation)
    {
        var study = await host.GetStudyAsync(request.Study);
        var cohort = await matched.AddAsync(request, study.Name, study.Study, cancellation);
        return await CheckAsync(new ReviewRequest(study.Study, cohort), account);
    }

    /// <summary>Starts the check with the table and columns that were matched for a question.</summary>
    /// <exception cref="LamellaException">The study, the cohort or the bags do not exist.</exception>
    public async Task<SiteJob> ReuseAsync(ReuseRequest request, string account, CancellationToken cancellation)
    {
        var (study, earlier) = (await host.GetStudyAsync(request.Study), new CohortStore(folder).Require(request.Cohort));
        var cohort = await matched.CopyAsync(earlier, request.Bags, study.Name, study.Study, cancellation);
        return await CheckAsync(new ReviewRequest(study.Study, cohort), account);
    }

    /// <summary>Starts to check a study with a cohort, and to write its dossier.</summary>
    /// <exception cref="LamellaException">The study does not exist, or is being checked.</exception>
    public async Task<SiteJob> CheckAsync(ReviewRequest request, string account)
    {
        var study = await host.GetStudyAsync(request.Study);
        return jobs.Start(SubjectOf(study.Study), $"Check the data for \u201C{study.Title}\u201D", account,
            async (progress, stop) =>
        {
            progress(new JobProgress(0, 2));
            var check = await administration.CheckAsync(new CheckRequest(study.Study, request.Cohort, ReportsResult: true), stop);
            progress(new JobProgress(1, 2));
            var dossier = check.Code.Length == 0 ? await dossiers.CreateAsync(request with { Study = study.Study }, stop) : null;
            var disk = DiskCheck.Judge(DiskCheck.GetFreeSiteBytes(folder.FullName), check.Result.Bytes);
            return (dossier is null ? "The data do not fit the study." : "The data fit the study.",
                new CheckedStudy(request.Cohort, check, disk, dossier));
        });
    }

    private static string SubjectOf(string study) => $"check {study}";

    /// <summary>Gets whether a check counts a patient who has been excluded since.</summary>
    private bool IsOutdated(CheckedStudy? check, SiteJob? job)
    {
        var cohort = new CohortStore(folder).List().FirstOrDefault(cohort => cohort.Name == check?.Cohort);
        return cohort is not null && cohort.Exclusions.Any(exclusion => exclusion.At > job?.Started);
    }

    private bool LacksAgreement(StudyState study) =>
        !study.IsRetired && FindPolicy() is not null && PrivacyLimits.LacksAgreement(policies.Read(), study.Protocol, identity.Site);

    /// <summary>Puts the current policy and answer into a check's dossier. What was found in the data depends on neither.</summary>
    private CheckedStudy? Update(CheckedStudy? check, SiteStudy study, SiteStatement? answer, HospitalSituation situation)
    {
        if (check?.Dossier is not { } dossier)
            return check;
        var review = dossier.Review with { Policy = FindPolicy() ?? dossier.Review.Policy, LastAnswer = answer?.Number };
        dossier = dossier with { Study = study, Review = review };
        var totals = study.Status.IsOpen() ? dossier.Situation.Totals : null;
        return check with { Dossier = dossier with { Situation = situation with { Totals = totals } } };
    }

    /// <summary>Gets the policy's text; null if it is invalid, which <see cref="SiteStudy.Against"/> reports.</summary>
    private string? FindPolicy()
    {
        try
        {
            return policies.ReadText();
        }
        catch (LamellaException)
        {
            return null;
        }
    }
}

/// <summary>Describes a study to the person who decides on it.</summary>
/// <param name="Cohort">The cohort that it was approved with; null before.</param>
/// <param name="Cohorts">The names of all cohorts.</param>
internal sealed record StudyDetails(string Site, string Federation, SiteStudy Study, string? Cohort, IReadOnlyList<string> Cohorts)
{
    /// <summary>Gets what was matched for a question with the same variables; null for nothing, and after a decision.</summary>
    public EarlierMatch? Matched { get; init; }

    public HospitalSituation Situation { get; init; } = new();

    /// <summary>Gets whether the policy forbids the study until it records the consortium's agreement.</summary>
    public bool LacksAgreement { get; init; }

    /// <summary>Gets the last check since the site started; null for none.</summary>
    public SiteJob? CheckJob { get; init; }

    /// <summary>Gets its result; null unless it is done.</summary>
    public CheckedStudy? Checked { get; init; }

    /// <summary>Gets the approval that waits for a second person; null for none.</summary>
    public StudyAnswer? FirstApproval { get; init; }

    /// <summary>Gets whether the check was made after the hospital's last answer.</summary>
    public bool IsCheckCurrent { get; init; }

    /// <summary>Gets whether the coordinator has rejected the hospital's request for a change.</summary>
    public bool IsRequestRejected { get; init; }

    /// <summary>Gets the hospital's approval; null unless that is its last answer.</summary>
    public SignedTerms? Signed { get; init; }
}

/// <summary>Says who has approved a study, and which metrics may leave.</summary>
internal sealed record SignedTerms(string By, ImmutableArray<string> Metrics, bool SendsOwnModel);

/// <summary>Contains what a check has found.</summary>
/// <param name="Dossier">Null if the data do not fit the study.</param>
internal sealed record CheckedStudy(string Cohort, StudyCheck Check, HealthFinding Disk, SiteDossier? Dossier);

/// <summary>Requests a cohort for a study from a form.</summary>
/// <param name="Map">What was matched; its table is one of the <see cref="DataChoices"/>.</param>
/// <param name="Bags">The chosen bags; null for none.</param>
/// <param name="MoreLines">Further keys of the map, as YAML.</param>
internal sealed record MappingRequest(string Study, SiteMap Map, string? Bags, string MoreLines);
