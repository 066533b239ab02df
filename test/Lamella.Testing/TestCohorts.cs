namespace Lamella.Testing;

/// <summary>A site's cohorts, described by the worker's own code in the test's process; each call waits for its result.</summary>
internal sealed class TestCohorts(SiteFolder folder)
{
    private readonly CohortService service = new(folder, new InProcessExecutor());
    private readonly CohortStore store = new(folder);

    /// <summary>The product's own service.</summary>
    public CohortService Service => service;

    public SiteCohort Add(string name, string mapFile, string data, string? table, string? bags, DateTimeOffset now) =>
        Wait(service.AddAsync(new CohortRequest(name, mapFile, data, table, bags), now, CancellationToken.None)).Cohort;

    /// <summary>Excludes a patient.</summary>
    public SiteCohort Exclude(string name, CohortExclusion exclusion) =>
        Wait(service.ExcludeAsync(name, exclusion, CancellationToken.None));

    public IReadOnlyList<SiteCohort> FindContaining(string patient) => Wait(service.ContainingAsync(patient, CancellationToken.None));

    public SiteCohort Require(string name) => store.Require(name);

    /// <summary>A cohort; null when it does not exist.</summary>
    public SiteCohort? Find(string name) => store.Find(name);

    public IReadOnlyList<SiteCohort> List() => store.List();

    /// <summary>A cohort's fingerprint as its files are now.</summary>
    public string Fingerprint(SiteCohort cohort) => Wait(service.FingerprintAsync(cohort, CancellationToken.None));

    /// <summary>Binds a study to a cohort as its files are now.</summary>
    public void Bind(string study, string name) => new StudyCohorts(folder).Bind(study, name, Fingerprint(Require(name)));

    /// <summary>The cohort that a study was approved with.</summary>
    /// <param name="approved">The fingerprint in the ledger's approval; null: it names none.</param>
    public SiteCohort Of(string study, string? approved = null)
    {
        // The service would otherwise read the cohort with the protocol below, which does not fit it.
        if (new StudyCohorts(folder).Find(study) is { } binding)
            Fingerprint(Require(binding.Cohort));

        var site = new SiteId("north");
        var approval = new StudyApproved(site, 1, default!, study, "research", [], "Steward", "data steward", null, 1, 1000);
        var state = SampleStudy.StateOf(SampleStudy.Of("test", [site]));
        state = state with { Study = study, Answers = state.Answers.SetItem(site, approval with { Cohort = approved }) };
        return Wait(service.RequireApprovedAsync(state, site, CancellationToken.None)).Cohort;
    }

    /// <summary>Records that something was made of a cohort as it is now.</summary>
    public void AddOrigin(RunId run, string what, StudyProtocol protocol, SiteId site, SiteCohort cohort)
    {
        var use = new StudyUse(System.Text.Json.JsonElement.Parse(ProtocolEncoding.Encode(protocol)), site, null,
            TriesLeak: false);
        var found = Wait(service.DescribeAsync(cohort, cohort.NameKey, use, CancellationToken.None));
        var origins = new UpdateOrigins(folder);
        origins.NoteDrawn(run.ProtocolSha256, found);
        origins.Note(run.ProtocolSha256, new UpdateOrigin(what, cohort.Name, found.Fingerprint, cohort.Exclusions.Length));
    }

    private static T Wait<T>(Task<T> task) => task.GetAwaiter().GetResult();
}
