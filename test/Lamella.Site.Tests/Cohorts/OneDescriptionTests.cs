namespace Lamella.Site.Tests;

/// <summary>One worker describes a cohort for a review and for all rounds, for as long as the data stay the same.</summary>
public sealed class OneDescriptionTests : IDisposable
{
    private static readonly StudyState Study = SampleStudy.StateOf(PolicedSite.Protocol);
    private static readonly SiteId Me = EgressStudy.Me;

    private readonly PolicedSite site = new();
    private int jobs;

    private SiteCohort Cohort => new CohortStore(site.Folder).Require("all");

    private byte[] RegisterKey => new ReleaseRegister(site.Folder).NameKey;

    [Fact]
    public async Task The_review_answers_what_the_rounds_ask_as_workers_of_their_own_would()
    {
        var cohorts = await ApproveAsync();

        var described = await PrepareRoundAsync(cohorts);

        Assert.Equal(1, jobs);
        var alone = await Start().DescribeAsync(Cohort, RegisterKey, cohorts.UseOf(Study, Me), default);
        Assert.Equal(JsonSerializer.Serialize(alone), JsonSerializer.Serialize(described));
    }

    [Fact]
    public async Task A_site_that_starts_again_needs_one_more_description()
    {
        await ApproveAsync();

        await PrepareRoundAsync(Start());

        Assert.Equal(2, jobs);
    }

    [Fact]
    public async Task A_purge_leaves_no_description_in_memory()
    {
        var cohorts = await ApproveAsync();
        using var worker = new SiteWorker(site.Folder, Me, new CountingExecutor(() => jobs++), cohorts, TimeProvider.System);

        await worker.ReleaseStudyAsync(Study.Study);
        await PrepareRoundAsync(cohorts);

        Assert.Equal(2, jobs);
    }

    [Fact]
    public async Task A_cell_that_changes_after_the_review_stops_the_study_although_length_and_time_are_the_same()
    {
        var cohorts = await ApproveAsync();
        var written = File.GetLastWriteTimeUtc(site.Table);
        File.WriteAllText(site.Table, File.ReadAllText(site.Table).Replace("003;3", "003;4"));
        File.SetLastWriteTimeUtc(site.Table, written);

        var fault = await Assert.ThrowsAsync<LamellaException>(() => PrepareRoundAsync(cohorts));

        Assert.Equal(ErrorCodes.CohortChanged, fault.Code);
    }

    [Fact]
    public async Task A_patient_who_withdraws_after_the_review_is_in_neither_sums_nor_roster()
    {
        var cohorts = await ApproveAsync();
        await cohorts.ExcludeAsync("all", new CohortExclusion("003", "Dr North", "She asked.", DateTimeOffset.UnixEpoch), default);

        var described = await PrepareRoundAsync(cohorts);

        var summed = described.Splits[0].Summed.Select(place => described.Patients[place]).ToList();
        Assert.Contains(PatientPseudonym.Of(RegisterKey, "002"), summed);
        Assert.DoesNotContain(PatientPseudonym.Of(RegisterKey, "003"), summed);
        var roster = new StudyRosters(site.Folder).Find(Study.Study)!.Roster;
        Assert.Equal(roster.NameOf("003"), Assert.Single(roster.Patients, patient => patient.Stamp is null).Name);
    }

    public void Dispose() => site.Dispose();

    private CohortService Start() => new(site.Folder, new CountingExecutor(() => jobs++));

    private async Task<CohortService> ApproveAsync()
    {
        var cohorts = Start();
        var review = await cohorts.ReviewAsync(Cohort, Study, cohorts.UseOf(Study, Me), default);
        new StudyCohorts(site.Folder).Bind(Study.Study, "all", review.Fingerprint);
        return cohorts;
    }

    private async Task<CohortDescription> PrepareRoundAsync(CohortService cohorts)
    {
        var (cohort, fingerprint) = await cohorts.RequireApprovedAsync(Study, Me, default);
        Assert.NotNull(await cohorts.RequireRosterAsync(Study, Me, cohort, fingerprint, default));
        return await cohorts.DescribeAsync(cohort, RegisterKey, Study, Me, default);
    }

    private sealed class CountingExecutor(Action count) : IExecutor
    {
        public string Description => "counts jobs";

        public async Task<JobOutcome> RunAsync(JobFolder job, Action<JobProgress> progress, CancellationToken cancellation)
        {
            count();
            await using var worker = new InProcessExecutor();
            return await worker.RunAsync(job, progress, cancellation);
        }

        public Task ReleaseAsync(JobFolder job) => Task.CompletedTask;

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
