using System.Runtime.CompilerServices;

namespace Lamella.Site;

/// <summary>Adds cohorts, excludes patients, and describes cohorts. Workers read the tables; the site itself opens none.</summary>
internal sealed class CohortService(SiteFolder folder, IExecutor executor)
{
    /// <summary>Protocols as JSON; the job of every round contains one.</summary>
    private static readonly ConditionalWeakTable<StudyProtocol, StrongBox<JsonElement>> Encoded = [];

    private readonly CohortStore store = new(folder);
    private readonly StudyCohorts bindings = new(folder);
    private readonly StudyRosters rosters = new(folder);
    private readonly CohortDescriptions descriptions = new(folder, executor);

    private WorkerQuestions Questions => new(executor, folder.RequirePrivateJobs());

    /// <summary>
    /// Adds or changes a cohort. Studies that were approved with other data need a new approval. Excluded patients stay excluded.
    /// </summary>
    /// <exception cref="LamellaException">The name or map is invalid, or a file is missing.</exception>
    public async Task<AddedCohort> AddAsync(CohortRequest request, DateTimeOffset now, CancellationToken cancellation)
    {
        using var alone = store.Lock();
        var before = store.Find(request.Name);
        var cohort = new SiteCohort
        {
            Name = request.Name,
            MapText = MapReader.TextOf(request.MapFile),
            MapFile = Path.GetFullPath(request.MapFile),
            Folder = Path.GetFullPath(request.Folder),
            Table = request.Table is null ? null : Path.GetFullPath(request.Table),
            Store = request.Store is null ? null : Path.GetFullPath(request.Store),
            Salt = before?.Salt ?? Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32)),
            Added = now,
            CoversBags = true,

            // The same name keeps its fingerprint, and so its approvals.
            CoversSlideKinds = before?.CoversSlideKinds ?? true,
            Exclusions = before?.Exclusions ?? [],
        };
        // Data can be corrected in place, but the map is stored: an invalid one must not replace the cohort.
        _ = cohort.ToMap();
        var (found, fault) = await TryAsync(DescribeAsync(cohort, cohort.NameKey, null, cancellation));
        // Exclusions apply to the whole hospital, whatever the cohort's name.
        var others = store.List().Where(c => c.Name != request.Name).SelectMany(c => c.Exclusions).DistinctBy(e => e.Patient);
        cohort = cohort with
        {
            Exclusions = [.. cohort.Exclusions,
                .. others.Where(e => cohort.Exclusions.All(x => x.Patient != e.Patient) && Contains(cohort, found, e.Patient) is not false)]
        };
        store.Save(cohort);
        return new AddedCohort(cohort, found?.Fingerprint, fault is null ? "" : $"{fault.Fault} {fault.Remedy}");
    }

    /// <summary>Waits for the description of a cohort, or gets the error of its data.</summary>
    private static async Task<(CohortDescription? Found, LamellaException? Fault)> TryAsync(Task<CohortDescription> description)
    {
        try
        {
            return (await description, null);
        }
        catch (LamellaException fault) when (fault.Code != ErrorCodes.ConfinementMissing)
        {
            return (null, fault);
        }
    }

    /// <summary>
    /// Excludes a patient from every cohort that contains them, and from those that are unreadable now.
    /// </summary>
    /// <exception cref="LamellaException">The cohort or the patient does not exist, the patient is excluded already, or the cohort is
    /// unreadable.</exception>
    public async Task<SiteCohort> ExcludeAsync(string name, CohortExclusion exclusion, CancellationToken cancellation)
    {
        using var alone = store.Lock();
        var cohort = store.Require(name);
        if (cohort.Exclusions.FirstOrDefault(e => e.Patient == exclusion.Patient) is { } before)
            throw new LamellaException(ErrorCodes.RequestRefused, $"That patient was excluded by {before.By} on {before.At:yyyy-MM-dd}.",
                "No action needed.");
        var found = await LookForAsync(exclusion.Patient, cancellation);
        var (_, isThere, fault) = found.Single(f => f.Cohort.Name == name);
        if (fault is not null)
            throw fault;
        if (isThere is false)
            throw new LamellaException(ErrorCodes.RequestRefused, $"Cohort '{name}' has no patient with that id.",
                "Write the id as in the table, with leading zeros.");
        foreach (var (other, _, _) in found.Where(f => f.Contains is not false))
            store.Save(other with { Exclusions = other.Exclusions.Add(exclusion) });
        rosters.Remove(exclusion.Patient);
        ForgetDescriptions();
        return store.Require(name);
    }

    /// <summary>Gets the cohorts that contain a patient who is not excluded; skips cohorts whose table is unreadable.</summary>
    public async Task<IReadOnlyList<SiteCohort>> ContainingAsync(string patient, CancellationToken cancellation) =>
        [.. (await LookForAsync(patient, cancellation)).Where(found => found.Contains is true).Select(found => found.Cohort)];

    /// <summary>Looks for a patient in the cohorts that do not exclude them.</summary>
    /// <returns>Each cohort, and whether it contains the patient; null with the reason if its data are unreadable.</returns>
    private async Task<IReadOnlyList<(SiteCohort Cohort, bool? Contains, LamellaException? Fault)>> LookForAsync(string patient,
        CancellationToken cancellation)
    {
        var all = new List<(SiteCohort, bool?, LamellaException?)>();
        foreach (var cohort in store.List().Where(c => c.Exclusions.All(e => e.Patient != patient)))
        {
            var (found, fault) = await TryAsync(descriptions.GetTableAsync(cohort, cancellation));
            all.Add((cohort, Contains(cohort, found, patient), fault));
        }

        return all;
    }

    /// <summary>Gets whether a patient is in a cohort's table, or was when a study used it; null if the table is unreadable.</summary>
    private bool? Contains(SiteCohort cohort, CohortDescription? found, string patient)
    {
        if (found is null)
            return null;
        return found.Patients.Contains(cohort.NameOf(patient)) || new UpdateOrigins(folder).WasDrawn([cohort], patient);
    }

    /// <param name="nameKey">Key for the patients' pseudonyms; null for none.</param>
    /// <param name="use">The study that uses the cohort; null for none.</param>
    /// <exception cref="LamellaException">A file is missing, or the data do not fit the study.</exception>
    public Task<CohortDescription> DescribeAsync(SiteCohort cohort, byte[]? nameKey, StudyUse? use, CancellationToken cancellation) =>
        descriptions.GetAsync(cohort, nameKey, use, running: null, cancellation);

    /// <summary>Describes a cohort as a study's rounds use it. After a review, this needs no worker.</summary>
    internal Task<CohortDescription> DescribeAsync(SiteCohort cohort, byte[] nameKey, StudyState study, SiteId site,
        CancellationToken cancellation)
    {
        var running = UseOf(study, site);
        return descriptions.GetAsync(cohort, nameKey, running, running, cancellation);
    }

    /// <summary>Describes a cohort for an approval, with the attacks on the study's updates.</summary>
    /// <param name="running">The study as it will run.</param>
    internal Task<CohortDescription> ReviewAsync(SiteCohort cohort, StudyState study, StudyUse running, CancellationToken cancellation)
    {
        // Under differential privacy the sizes of the sets, and their noise, depend on the site's secret.
        var secret = study.Plan.Tariff is null ? null : running.Secret;
        return descriptions.GetAsync(cohort, nameKey: null, running with { Secret = secret, TriesLeak = true }, running, cancellation);
    }

    /// <inheritdoc cref="CohortDescriptions.Forget"/>
    internal void ForgetDescriptions() => descriptions.Forget();

    /// <param name="trained">The patients who trained the model that the study tests, and so are left out.</param>
    /// <exception cref="LamellaException">The worker cannot run.</exception>
    internal async Task<CohortCheck> CheckAsync(StudyProtocol protocol, SiteId site, SiteCohort cohort, TrainedPatients? trained,
        CancellationToken cancellation)
    {
        var job = new CheckJob
        {
            Protocol = JsonOf(protocol),
            Site = site,
            Map = cohort.ToMap(),
            MapFile = cohort.MapFile,
            Trained = trained,
        };
        var found = await Questions.AskAsync(job,
            result => result.Check is { } check && WorkerResultValidator.IsValid(check) ? check : null, null, cancellation);
        if (protocol.Inputs.Bags?.Extraction is not { } extraction
            || found.Faults.FirstOrDefault(fault => fault.Code == ErrorCodes.ContractMismatch) is not { } mismatch)
            return found;
        var remedy = new StudyContractFile(folder, extraction).PrepareRemedy(cohort);
        return found with { Faults = found.Faults.Replace(mismatch, mismatch with { Remedy = remedy }) };
    }

    /// <summary>Counts a cohort's patients for a question, exactly.</summary>
    /// <exception cref="LamellaException">The data are invalid, or the worker cannot run.</exception>
    internal async Task<CountResult> CountAsync(StudyQuestion question, SiteId site, SiteCohort cohort, CancellationToken cancellation)
    {
        try
        {
            return await Questions.AskAsync(new CountJob(question.Encode(), site, cohort.ToMap()),
                result => JobAnswers.Count.Read(result) is { Counts: not null, Doubts.IsDefault: false } found
                    && found.Counts.Fits(question) ? found : null, null, cancellation);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.ContractMismatch && question.Extraction is { } extraction)
        {
            throw new LamellaException(fault.Code, fault.Fault, new StudyContractFile(folder, extraction).PrepareRemedy(cohort), fault);
        }
    }

    /// <summary>Applies a trained model to a cohort.</summary>
    /// <param name="study">The model's study, if this federation had it.</param>
    /// <param name="beside">This federation's studies of the models that are shown beside it.</param>
    /// <exception cref="LamellaException">The model or the data are invalid, or the worker cannot run.</exception>
    internal Task<ModelApplied> ApplyAsync(ExplainRequest request, ModelPassport model, StudyState? study, SiteId site,
        IEnumerable<StudyState> beside, CancellationToken cancellation)
    {
        var cohort = store.Require(request.Cohort);
        var hasPart = study is not null && bindings.Find(study.Study)?.Cohort == cohort.Name;
        var own = !hasPart ? null
            : new JobFolder(folder.JobsOf(study!.Study)).LocalOf(study.Protocol, new RunId(study.Study, model.Strategy, model.Seed));
        string? FindOwn(string name) => own is not null && Path.Combine(own, name) is var path && File.Exists(path) ? path : null;
        var models = new PassportModel(request.Model, FindOwn(JobFolder.LocalModel)) { OwnScaling = FindOwn(StartSpec.ScalingName) };
        var job = new ExplainJobBuilder(models, cohort.ToMap(), cohort.MapFile, request.Output)
            .ForTestPatients(hasPart ? RecordedUseOf(study!, site) : null)
            .WithPage(request.Cases, request.Regions, request.Choices)
            .WithSlides(request.Slides is { } slides ? [slides] : [])
            .PurgedWith([.. beside.Prepend(study).OfType<StudyState>().Select(s => s.Study).Distinct()])
            .Build();
        DurableFile.CreateFolder(job.Output);
        foreach (var hash in job.PurgedWith)
            new PageRecords(folder).Add(hash, new TissuePage(job.Output, TissuePageKind.Cases));
        var fetches = job is { Cases: > 0, Store: not null } && new PolicyFile(folder.Policy).ReadLastValid() is { Archives: [_, ..] };
        var scratch = Path.Combine(folder.RequirePrivateJobs(), WorkerQuestions.Prefix + RandomNumberGenerator.GetHexString(16));
        return FetcherProcess.RunAsync(fetches ? folder.Policy : null, job with { Scratch = scratch },
            (asked, stop) => Questions.AskAsync(asked, result => result.Applied, null, stop), cancellation);
    }

    /// <summary>Gets the patients of all cohorts on whom some runs have trained, as the site's records show; null for none.</summary>
    internal TrainedPatients? GetTrained(ImmutableArray<RunId> runs)
    {
        var origins = new UpdateOrigins(folder);
        var names = runs.SelectMany(run => origins.DrawnOf(run.ProtocolSha256).Where(d => d.Seed == run.Seed))
            .SelectMany(d => d.Train).ToImmutableHashSet();
        if (names.IsEmpty)
            return null;
        var slides = runs.SelectMany(run => rosters.Find(run.ProtocolSha256)?.Roster.ListTrainedSlides(run.Seed) ?? []);
        return new TrainedPatients([.. store.List().Select(c => c.NameKey)], names) { Slides = [.. slides] };
    }

    /// <summary>Gets who trained the study's first model, all of a study that it updates, and earlier withdrawals; null for none.</summary>
    internal TrainedPatients? GetTrained(StudyState study, SiteId site)
    {
        var trained = GetTrained(study.ModelRuns);
        var earlier = FindEarlier(study.Updated, site);
        var withdrawn = ListUncounted(study);
        if (earlier is null && withdrawn.IsEmpty)
            return trained;
        return (trained ?? new TrainedPatients([], [])) with { Earlier = earlier, Withdrawn = withdrawn };
    }

    /// <inheritdoc cref="TrainedPatients.Withdrawn"/>
    private ImmutableArray<string> ListUncounted(StudyState study) =>
        bindings.FindWithdrawn(study.Study) ?? [.. store.ListExcluded().Order(StringComparer.Ordinal)];

    /// <summary>Finds the hospital's patients in a study that is being updated; null if it took no part.</summary>
    private EarlierPatients? FindEarlier(UpdatedStudy? updated, SiteId site)
    {
        if (updated is null)
            return null;
        var drawn = new UpdateOrigins(folder).DrawnOf(updated.Study);
        if (drawn.Count == 0)
            return updated.Sites.Contains(site) ? new EarlierPatients(Recorded: null) : null;
        var names = drawn.SelectMany(draw => draw.Train.Union(draw.Test));
        return new EarlierPatients(new TrainedPatients([.. store.List().Select(cohort => cohort.NameKey)], [.. names]));
    }

    /// <summary>Gets the current fingerprint of a cohort; files are hashed again only after a change.</summary>
    /// <exception cref="LamellaException">A file is missing (<see cref="ErrorCodes.CohortChanged"/>).</exception>
    public async Task<string> FingerprintAsync(SiteCohort cohort, CancellationToken cancellation) =>
        descriptions.FindFingerprint(cohort) ?? (await DescribeAsync(cohort, null, null, cancellation)).Fingerprint;

    /// <summary>Gets the cohort that a study was approved with, and its unchanged fingerprint.</summary>
    /// <exception cref="LamellaException">The study was never approved here, or the cohort's files have changed.</exception>
    internal async Task<(SiteCohort Cohort, string Fingerprint)> RequireApprovedAsync(StudyState study, SiteId site,
        CancellationToken cancellation)
    {
        var approved = (study.Answers.GetValueOrDefault(site) as StudyApproved)?.Cohort;

        // A crash between binding a cohort and signing its approval leaves another cohort than the approved one.
        if (bindings.Find(study.Study) is not { } binding || (approved is not null && approved != binding.Fingerprint))
        {
            throw new LamellaException(
                ErrorCodes.CohortChanged, $"Study {study.Protocol.Study} has no approved cohort at this site.",
                new NextStep("Approve the study with a cohort", "site approve", "FOLDER STUDY --cohort NAME --by NAME --role ROLE"));
        }

        var cohort = store.Require(binding.Cohort);

        // A worker that must hash its files also describes the cohort for the rounds.
        var fingerprint = descriptions.FindFingerprint(cohort)
            ?? (await descriptions.GetAsync(cohort, nameKey: null, use: null, UseOf(study, site), cancellation)).Fingerprint;
        return fingerprint == binding.Fingerprint ? (cohort, binding.Fingerprint)
            : throw new LamellaException(
            ErrorCodes.CohortChanged,
                $"The map, a table or the bags of cohort '{cohort.Name}' have changed since study {study.Protocol.Study} was approved.",
            new NextStep("Approve the study again with the data as they are now, or restore the earlier files. To exclude a patient",
                "site cohort exclude", "FOLDER NAME PATIENT --by NAME"));
    }

    /// <summary>Gets the roster of an approved study, and makes it before the first work on these files.</summary>
    /// <param name="fingerprint">The cohort's approved fingerprint.</param>
    /// <exception cref="LamellaException">The hospital must approve the study again (<see cref="ErrorCodes.CohortChanged"/>).</exception>
    /// <returns>Null if the executor is a program's own, and makes no rosters.</returns>
    internal async Task<StoredRoster?> RequireRosterAsync(StudyState study, SiteId site, SiteCohort cohort, string fingerprint,
        CancellationToken cancellation)
    {
        if (rosters.Find(study.Study) is { } stored && stored.Roster.Fingerprint == fingerprint)
            return stored;
        if ((await DescribeApprovedAsync(study, site, cohort, fingerprint, cancellation)).Roster is not { } roster)
            return null;
        rosters.Save(study.Study, roster);
        return rosters.Find(study.Study);
    }

    /// <summary>Describes how a study uses the cohort that it was approved with, and makes its roster.</summary>
    /// <exception cref="LamellaException">The cohort no longer has that fingerprint.</exception>
    internal async Task<CohortDescription> DescribeApprovedAsync(StudyState study, SiteId site, SiteCohort cohort, string fingerprint,
        CancellationToken cancellation)
    {
        var description = await DescribeAsync(cohort, cohort.NameKey, study, site, cancellation);
        if (description.Fingerprint == fingerprint)
            return description;
        throw new LamellaException(ErrorCodes.CohortChanged, $"Cohort '{cohort.Name}' changed while the worker read it.",
            "Restore the earlier files, or approve the study again.");
    }

    /// <summary>Creates what compares a study's totals on a cohort with those that have left.</summary>
    internal ExactTotalsGuard CreateGuard(FederationState view, StudyState study, SiteId site, SiteCohort cohort,
        CancellationToken cancellation) =>
        new(new ReleaseRegister(folder), view, study, site, key => DescribeAsync(cohort, key, study, site, cancellation));

    /// <summary>Gets a study with the site's own draws, for a job.</summary>
    internal StudyUse UseOf(StudyState study, SiteId site) =>
        new(JsonOf(study.Protocol), site, new StudySecrets(folder).Of(study), TriesLeak: false) { Trained = GetTrained(study, site) };

    /// <summary>Gets a study with the patients who took part in it, for a job after its training.</summary>
    internal StudyUse RecordedUseOf(StudyState study, SiteId site)
    {
        var use = UseOf(study, site) with { Roster = rosters.Find(study.Study)?.Roster };
        if (use.Roster is not null || new UpdateOrigins(folder).DrawnOf(study.Study) is not [.., var drawn])
            return use;

        // The record of draws lacks the patients beyond a map's limit, although the split depends on them.
        if (bindings.Find(study.Study) is not { } binding || store.Require(binding.Cohort).ToMap().Limit is not null)
            return use;
        return use with { Members = new TrainedPatients([.. store.List().Select(c => c.NameKey)], drawn.Train.Union(drawn.Test)) };
    }

    /// <summary>Gets a study's protocol as JSON for a job.</summary>
    internal static JsonElement JsonOf(StudyProtocol protocol) =>
        Encoded.GetValue(protocol, _ => new(JsonElement.Parse(ProtocolEncoding.Encode(protocol)))).Value;
}
