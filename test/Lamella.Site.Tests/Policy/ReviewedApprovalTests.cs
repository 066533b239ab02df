namespace Lamella.Site.Tests;

/// <summary>What was read is what is signed, and the ledger is told no more of it than the policy lets out.</summary>
public sealed class ReviewedApprovalTests : IDisposable
{
    private readonly PolicedSite site = new();
    private readonly string study;

    public ReviewedApprovalTests()
    {
        study = site.Ledger.Propose(PolicedSite.Protocol, EgressStudy.Other);
        site.Hear();
    }

    public static TheoryData<string> Changes => ["a row of the table", "a patient who withdrew", "the policy", "another cohort"];

    public void Dispose() => site.Dispose();

    [Fact]
    public void An_approval_without_the_totals_is_not_signed()
    {
        var answer = PolicedSite.Approval(PolicedSite.Protocol) with { Metrics = [SiteMetrics.TestMetrics] };

        var refusal = Assert.ThrowsCode(ErrorCodes.UsageWrong, () => site.Answer(answer, "steward"), "every report");

        Assert.Equal("Approve the study with 'analyses', or reject it.", refusal.Remedy);
        Assert.Empty(site.Agent.Unsent);
    }

    [Theory]
    [MemberData(nameof(Changes))]
    public void What_has_changed_since_it_was_read_is_not_signed(string change)
    {
        var read = site.Review(study);
        Assert.Equal(read.Hash, site.Review(study).Hash);
        var cohort = "all";
        switch (change)
        {
            case "a row of the table":
                File.AppendAllText(site.Table, "\n010;10;no;test");
                break;
            case "a patient who withdrew":
                new TestCohorts(site.Folder).Exclude("all", new CohortExclusion("001", "Dr North", "consent withdrawn", site.Hands.Now));
                break;
            case "the policy":
                File.AppendAllText(site.Folder.Policy, "\nretention: 30\n");
                break;
            default:
                cohort = "other";
                new TestCohorts(site.Folder).Add(cohort, Path.Combine(Path.GetDirectoryName(site.Table)!, "map.yaml"),
                    Path.GetDirectoryName(site.Table)!, null, null, site.Hands.Now);
                break;
        }

        var answer = PolicedSite.Approval(PolicedSite.Protocol) with { Cohort = cohort, Dossier = read.Hash };
        Assert.ThrowsCode(ErrorCodes.ReviewOutdated,
            () => site.Approvals.Submit(site.Agent, answer, site.Review(study, cohort), "steward"));
        Assert.Empty(site.Agent.Unsent);
        Assert.False(File.Exists(site.Folder.Answers));
    }

    [Fact]
    public void An_approval_stays_valid_when_a_later_program_would_write_another_dossier()
    {
        var earlier = site.Review(study) with { Program = "0.5.0", Membership = new MembershipRisk(90, 100, 13) };
        var answer = PolicedSite.Approval(PolicedSite.Protocol) with { Dossier = earlier.Hash };
        Assert.True(site.Approvals.Submit(site.Agent, answer, earlier, "steward"));

        var today = site.Review(study) with { LastAnswer = earlier.LastAnswer };

        Assert.NotEqual(earlier.Hash, today.Hash);
        var approval = site.Agent.View.Studies[study].ApprovalOf(EgressStudy.Me, site.Hands.Now.ToUnixTimeMilliseconds());
        Assert.Equal("all", new TestCohorts(site.Folder).Of(study, approval!.Cohort).Name);
    }

    [Fact]
    public void An_approval_that_names_nothing_that_was_read_is_not_signed()
    {
        var answer = PolicedSite.Approval(PolicedSite.Protocol);
        Assert.ThrowsCode(ErrorCodes.ReviewOutdated, () => site.Approvals.Submit(site.Agent, answer, site.Review(study), "steward"));
        Assert.ThrowsCode(ErrorCodes.ReviewOutdated, () => site.Approvals.Submit(site.Agent, answer, null, "steward"));
        Assert.Empty(site.Agent.Unsent);
    }

    [Fact]
    public void No_work_starts_on_the_cohort_of_an_approval_that_was_bound_but_not_signed()
    {
        var (cohorts, home) = (new TestCohorts(site.Folder), Path.GetDirectoryName(site.Table)!);
        string? Approved() => ((StudyApproved)site.Agent.View.Studies[study].Answers[EgressStudy.Me]).Cohort;
        site.Answer(PolicedSite.Approval(PolicedSite.Protocol), "steward");
        Assert.Equal("all", cohorts.Of(study, Approved()).Name);

        // The outbox cannot be written: the second approval binds its cohort, and is not signed.
        cohorts.Add("other", Path.Combine(home, "map.yaml"), home, null, null, site.Hands.Now);
        var inTheWay = Directory.CreateDirectory(Path.Combine(home, "outbox" + DurableFile.TemporaryExtension));
        Assert.ThrowsCode(ErrorCodes.DiskFull,
            () => site.Answer(PolicedSite.Approval(PolicedSite.Protocol) with { Cohort = "other" }, "steward"));
        Assert.Equal("other", new StudyCohorts(site.Folder).Find(study)?.Cohort);
        Assert.ThrowsCode(ErrorCodes.CohortChanged, () => cohorts.Of(study, Approved()));

        inTheWay.Delete();
        site.Answer(PolicedSite.Approval(PolicedSite.Protocol) with { Cohort = "other" }, "steward");
        Assert.Equal("other", cohorts.Of(study, Approved()).Name);
    }

    [Theory]
    [InlineData(false, 6, 10)]
    [InlineData(true, 1, 6)]
    public void The_ledger_is_told_the_number_of_patients_only_where_the_policy_tells_counts(bool tells, long least, long most)
    {
        if (tells)
            File.AppendAllText(site.Folder.Policy, "\ntellCounts: true\n");
        Assert.Equal(6, site.Review(study).MaxPatients);
        Assert.True(site.Answer(PolicedSite.Approval(PolicedSite.Protocol), "steward"));
        var told = Assert.IsType<StudyApproved>(Assert.Single(site.Agent.Unsent).Statement);
        Assert.Equal((least, most), (told.LeastSamples, told.MostSamples));
    }

    [Theory]
    [InlineData(0, 10)]
    [InlineData(10, 10)]
    [InlineData(11, 20)]
    [InlineData(21, 50)]
    [InlineData(51, 100)]
    [InlineData(1001, 2000)]
    public void Sizes_are_told_in_coarse_steps(long patients, long told) =>
        Assert.Equal((5, told), PolicyRules.GetReportedPatients(
            new SitePolicy { Coordinators = [], Studies = [], Purposes = [], Approvers = [], Accounts = [], MinPatients = 5 }, patients));
}
