using Lamella.Protocols;
using static Lamella.Site.Tests.EgressStudy;

namespace Lamella.Site.Tests;

/// <summary>Every field of a policy at its limit and one beyond.</summary>
public sealed class PolicyMatrixTests : FolderTests
{
    private const string Hub = "hub.example:7443";
    private static readonly long Parameters = UpdateLayout.Parameters(Protocol);
    private static readonly long Length = StudyTraffic.Of(Protocol).MaxUpdateBytes;
    private static readonly long Bytes = RunLength.BytesOfSite(Protocol);

    // The study: 2 rounds, 1 seed, 10 steps of 4 patients, minimum cell 5.
    private const string Agreed = "privacy: {agreement: Agreement of 1 March}\n";

    private static readonly SitePolicy Wide = new()
    {
        Coordinators = [Hub],
        Studies = ["egress"],
        Purposes = ["research*"],
        Approvers = ["Dr North"],
        Accounts = ["steward"],
        Metrics = [SiteMetrics.TrainingLoss, SiteMetrics.TestMetrics, SiteMetrics.Analyses, SiteMetrics.ExactTotals],
        Agreement = "Agreement of 1 March",
        MinCellSize = 5,
        MinPatients = 20,
        MinBatchSize = 4,
        MaxWidth = 0,
        MaxDropout = 0,
        MaxSeeds = 1,
        MaxRebuiltPatients = 2,
        MaxParameters = Parameters,
        MaxUpdateBytes = Length,
        MaxStudyBytes = Bytes,
    };

    public static IEnumerable<ITheoryDataRow> Studies => new TheoryData<string, Func<SitePolicy, SitePolicy>>
    {
        { "coordinators:", p => p with { Coordinators = ["hub.example:7444"] } },
        { "coordinators:", p => p with { Coordinators = [] } },
        { "studies:", p => p with { Studies = ["egress-2"] } },
        { "studies:", p => p with { Studies = [] } },
        { "purposes:", p => p with { Purposes = ["Research*"] } },
        { "purposes:", p => p with { Purposes = [] } },
        { "smallestCell:", p => p with { MinCellSize = 6 } },
        { "updates.maximumParameters:", p => p with { MaxParameters = Parameters - 1 } },
        { "updates.roundBytes:", p => p with { MaxUpdateBytes = Length - 1 } },
        { "updates.studyBytes:", p => p with { MaxStudyBytes = Bytes - 1 } },
        { "updates.minimumPatients:", p => p with { MinPatients = 41 } },
        { "updates.minBatch:", p => p with { MinBatchSize = 5 } },
        { "updates.maxSeeds:", p => p with { MaxSeeds = 0 } },
        { "updates.minimumSites:", p => p with { MinSites = 3 } },
    };

    public static TheoryData<string, string, string, string[], long> Approvals => new()
    {
        { "", "Dr North", "steward", [SiteMetrics.TrainingLoss, SiteMetrics.TestMetrics], 20 },
        { "approval.names:", "Dr South", "steward", [], 20 },
        { "approval.accounts:", "Dr North", "root", [], 20 },
        { "metrics:", "Dr North", "steward", [SiteMetrics.HoldoutLoss], 20 },
        { "updates.minimumPatients:", "Dr North", "steward", [], 19 },
        { "updates.maxRebuilt:", "Dr North", "steward", [], 40 },
    };

    public static TheoryData<string, long, long, long> Updates => new()
    {
        { "", 20, 10, Length },
        { "updates.minimumPatients:", 19, 10, Length },
        { "", 20, 9, Length },
        { "updates.minimumPatients:", 20, 8, Length },
        { "updates.roundBytes:", 20, 10, Length + 1 },
    };

    [Fact]
    public void At_every_limit_a_study_is_allowed() => Assert.Empty(PolicyRules.OfStudy(Wide, Hub, Study(Protocol)));

    [Theory]
    [MemberData(nameof(Studies), DisableDiscoveryEnumeration = true)]
    internal void One_beyond_a_limit_a_study_is_refused_by_that_field_alone(string field, Func<SitePolicy, SitePolicy> change) =>
        Assert.StartsWith(field, Assert.Single(PolicyRules.OfStudy(change(Wide), Hub, Study(Protocol))));

    [Theory]
    [InlineData("", 8, .5)]
    [InlineData("updates.maxWidth:", 7, .5)]
    [InlineData("updates.maxDropout:", 8, .4)]
    public void A_hidden_layer_that_sees_patients_values_is_bounded(string field, int width, double dropout)
    {
        var protocol = Protocol with { Model = HeadPresets.Create("mlp", new HeadOptions { Hidden = [8], Dropout = .5 }) };
        Check(field, PolicyRules.OfStudy(Wide with
        {
            MaxWidth = width,
            MaxDropout = dropout,
            MaxParameters = 1000,
            MaxUpdateBytes = 10_000,
            MaxStudyBytes = 100_000
        }, Hub, Study(protocol)));
    }

    [Theory]
    [InlineData("", 20)]
    [InlineData("updates.minimumPatients:", 21)]
    public void No_class_outweighs_the_others_so_that_an_update_rests_on_its_patients(string field, double weight) =>
        Check(field,
            PolicyRules.OfStudy(Wide, Hub, Study(Protocol with { Training = Protocol.Training with { ClassWeights = [1, weight] } })));

    [Fact]
    public void A_policy_without_the_totals_refuses_a_study()
    {
        var narrow = Wide with { Metrics = Wide.Metrics.Remove(SiteMetrics.Analyses) };
        var sites = Protocol.Sites.Select(site => site.Id).ToList();
        var ledger = new LedgerBuilder("test", sites);
        var study = ledger.Propose(Protocol, sites);
        Assert.Equal(["metrics: the study requires analyses"], PolicyRules.OfStudy(narrow, Hub, ledger.State.Studies[study]));
    }

    [Fact]
    public void A_study_that_needs_a_figure_which_may_not_leave_is_refused()
    {
        var federated = Protocol with { Inputs = Protocol.Inputs with { Standardise = Standardisation.Federated } };
        var bytes = RunLength.BytesOfSite(federated);
        var roomy = Wide with { MaxUpdateBytes = bytes };
        var reason = Assert.Single(PolicyRules.OfStudy(roomy with { MaxStudyBytes = bytes }, Hub, Study(federated)));
        Assert.Contains(PolicyRules.OfStudy(roomy with { MaxStudyBytes = bytes - 1 }, Hub, Study(federated)),
            r => r.StartsWith("updates.studyBytes:", StringComparison.Ordinal));
        Assert.StartsWith("metrics:", reason);
        Assert.Contains(SiteMetrics.ColumnSums, reason);
    }

    [Theory]
    [MemberData(nameof(Approvals))]
    public void An_approval_is_taken_at_the_limit_and_refused_beyond(string field, string by, string account, string[] metrics,
        long patients) =>
        Check(field, PolicyRules.OfApproval(Wide, Protocol, by, account, [.. metrics], patients, patients == 40 ? 3 : 2));

    [Theory]
    [MemberData(nameof(Updates))]
    public void An_update_leaves_at_the_limit_and_stays_beyond(string field, long samples, long steps, long bytes) => Check(
        field,
        PolicyRules.OfUpdate(Wide, Study(Protocol), 1, new UpdateMade(Blob, bytes, samples, 0, steps, null, null, 0, 0)) is { } against
            ? [against] : []);

    [Theory]
    [InlineData("08:00", "17:00", "08:00", true)]
    [InlineData("08:00", "17:00", "16:59", true)]
    [InlineData("08:00", "17:00", "17:00", false)]
    [InlineData("08:00", "17:00", "07:59", false)]
    [InlineData("18:00", "06:00", "23:59", true)]
    [InlineData("18:00", "06:00", "05:59", true)]
    [InlineData("18:00", "06:00", "06:00", false)]
    [InlineData("00:00", "00:00", "12:00", true)]
    public void Work_begins_within_the_hours_also_over_midnight(string from, string until, string now, bool may) =>
        Assert.Equal(may, PolicyRules.IsWorkingTime(Wide with { WorkFrom = TimeOnly.Parse(from), WorkUntil = TimeOnly.Parse(until) },
            TimeOnly.Parse(now)));

    [Theory]
    [InlineData(true, 28L, true)]
    [InlineData(false, 28L, false)]
    [InlineData(false, null, true)]
    public void A_count_of_a_check_leaves_where_counts_are_told(bool told, long? patients, bool leaves)
    {
        OpenPolicy.Write(PathOf("policy.yaml"), $"tellCounts: {(told ? "true" : "false")}");
        var (policies, study) = (new SitePolicies(PathOf("policy.yaml"), Hub, TimeProvider.System), Study(Protocol));
        var against = policies.GetBlockingReason(study,
            new DataChecked(Me, 1, new LedgerBuilder("test").State.Head, study.Study, "", patients));
        Assert.Equal(leaves, against is null);
        Assert.True(leaves || against!.StartsWith("tellCounts:", StringComparison.Ordinal), against);
    }

    [Theory]
    [InlineData("test-metrics", true)]
    [InlineData("training-loss", false)]
    public void Figures_of_a_model_leave_where_the_policy_lists_them(string metrics, bool leaves)
    {
        File.WriteAllText(PathOf("policy.yaml"), $"{Agreed}coordinators: ['*']\nstudies: ['*']\npurposes: ['*']\n"
            + $"approval: {{names: ['*'], accounts: ['*']}}\nmetrics: [analyses, exact-totals, {metrics}]\n"
            + "updates: {minimumPatients: 1}\n");
        var (policies, study) = (new SitePolicies(PathOf("policy.yaml"), Hub, TimeProvider.System), Study(Protocol));
        var against = policies.GetBlockingReason(study,
            new ModelScored(Me, 1, new LedgerBuilder("test").State.Head, Run, ArmNames.Federated, Blob, 9, "", []));
        Assert.Equal(leaves, against is null);
        Assert.True(leaves || against!.StartsWith("metrics: test-", StringComparison.Ordinal), against);
    }

    [Theory]
    [InlineData("tile-counts", 5, true)]
    [InlineData("test-metrics", 5, false)]
    [InlineData("tile-counts", 6, false)]
    public void Counts_of_tiles_leave_where_the_policy_lists_them_and_allows_such_small_ones(string metrics, int smallestCell, bool leaves)
    {
        File.WriteAllText(PathOf("policy.yaml"), Agreed
            + "coordinators: ['*']\nstudies: ['*']\npurposes: ['*']\napproval: {names: ['*'], accounts: "
            + $"['*']}}\nmetrics: [analyses, exact-totals, {metrics}]\nsmallestCell: {smallestCell}\nupdates: {{minimumPatients: 1}}\n");
        var (policies, study) = (new SitePolicies(PathOf("policy.yaml"), Hub, TimeProvider.System),
            Study(Protocol with { Reporting = new ReportingSpec { MinimumCell = 5 } }));
        var run = Run with { ProtocolSha256 = study.Study };
        Assert.Equal(leaves, policies.GetBlockingReason(study, new TilesReviewed(Me, 1, new LedgerBuilder("test").State.Head, run,
            new TileCounts(9, 1, null, []))) is null);
    }

    [Theory]
    [InlineData(30, 30 * 24 * 60, true)]
    [InlineData(30, (30 * 24 * 60) - 1, false)]
    [InlineData(1, 24 * 60, true)]
    [InlineData(null, 10_000 * 24 * 60, false)]
    public void Data_are_due_to_go_when_the_days_of_the_policy_have_passed_and_never_without(int? days, int minutes, bool isDue)
    {
        var ended = new DateTimeOffset(2026, 3, 1, 8, 0, 0, TimeSpan.Zero);
        Assert.Equal(isDue, PurgeRules.IsDue(days, ended.ToUnixTimeMilliseconds(), ended.AddMinutes(minutes)));
        Assert.False(PurgeRules.IsDue(days, null, ended.AddMinutes(minutes)));
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("retention: 1\n", 1)]
    [InlineData("retention: 36500\n", 36_500)]
    [InlineData("retention: 0\n", -1)]
    [InlineData("retention: 36501\n", -1)]
    public void Retention_is_read_and_one_beyond_its_bounds_is_a_fault(string line, int? days)
    {
        OpenPolicy.Write(PathOf("policy.yaml"));
        File.AppendAllText(PathOf("policy.yaml"), line);
        var policies = new SitePolicies(PathOf("policy.yaml"), Hub, TimeProvider.System);
        if (days == -1)
            Assert.ThrowsCode(ErrorCodes.PolicyInvalid, policies.Read);
        Assert.Equal(days == -1 ? null : days, policies.GetRetentionDays());
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("confinement: required\n", false)]
    [InlineData("confinement: optional\n", true)]
    [InlineData("confinement: none\n", null)]
    public void Work_without_confinement_needs_the_policys_word(string line, bool? allows)
    {
        File.WriteAllText(PathOf("policy.yaml"),
            $"{Agreed}coordinators: ['*']\nstudies: ['*']\npurposes: ['*']\napproval: {{names: ['*'], accounts: ['*']}}\n{line}");
        var policies = new SitePolicies(PathOf("policy.yaml"), Hub, TimeProvider.System);
        Assert.Equal(allows is true, policies.AllowsUnconfinedWork());
        if (allows is null)
            Assert.ThrowsCode(ErrorCodes.PolicyInvalid, policies.Read);
    }

    [Fact]
    public void A_batch_that_is_larger_than_the_cohort_sees_no_more_patients_than_there_are()
    {
        var wide = Protocol with { Training = Protocol.Training with { Batch = 1_000_000, Accumulate = 10_000, RoundSteps = 1 } };
        Assert.Empty(PolicyRules.OfStudy(Wide, Hub, Study(wide)));
        Assert.Null(PolicyObjections.CheckPatients(Wide, wide, 20));
        Assert.StartsWith("updates.minimumPatients:", PolicyObjections.CheckPatients(Wide with { MinPatients = 21 }, wide, 20));
        Assert.StartsWith("updates.minimumPatients:",
            PolicyRules.OfUpdate(Wide with { MinPatients = 21 }, Study(wide), 1, new UpdateMade(Blob, Length, 20, 0, 1, null, null, 0, 0)));
    }

    [Fact]
    public void Bytes_beyond_what_a_number_holds_are_too_many()
    {
        var endless = Protocol with
        {
            Seeds = [.. Enumerable.Range(1, 1000).Select(i => (ulong)i)],
            Training = Protocol.Training with { Rounds = int.MaxValue, EarlyStopping = new EarlyStopping(StoppingData.SiteHoldout, 0.1, 3) }
        };
        Assert.Contains(PolicyRules.OfStudy(Wide, Hub, Study(endless)), a => a.StartsWith("updates.studyBytes:", StringComparison.Ordinal));
        Assert.True(RunLength.BytesOfSite(endless) > 1_000_000_000_000);
    }

    [Fact]
    public void A_change_that_keeps_length_and_time_of_the_file_counts_too()
    {
        var (path, study) = (PathOf("policy.yaml"), Study(Protocol));
        OpenPolicy.Write(path);
        var policies = new SitePolicies(path, Hub, TimeProvider.System);
        Assert.Null(policies.GetBlockingReason(study));
        var (time, edition) = (File.GetLastWriteTimeUtc(path), policies.Version);
        File.WriteAllText(path, File.ReadAllText(path).Replace("studies: [\"*\"]", "studies: [\"x\"]"));
        File.SetLastWriteTimeUtc(path, time);
        Assert.StartsWith("studies:", policies.GetBlockingReason(study));
        Assert.NotEqual(edition, policies.Version);
    }

    [Fact]
    public void A_policy_that_cannot_be_read_or_judged_allows_nothing_and_says_so()
    {
        Directory.CreateDirectory(PathOf("policy.yaml"));
        Assert.NotNull(new SitePolicies(PathOf("policy.yaml"), Hub, TimeProvider.System).GetBlockingReason(Study(Protocol)));
        OpenPolicy.Write(PathOf("open.yaml"));
        var none = Protocol with { Strategies = [] };
        var state = Study(Protocol) with { Protocol = none };
        Assert.NotNull(new SitePolicies(PathOf("open.yaml"), Hub, TimeProvider.System).GetBlockingReason(state));
    }

    [Fact]
    public void All_that_is_against_a_study_is_told_at_once()
    {
        File.WriteAllText(PathOf("policy.yaml"), "coordinators: []\nstudies: []\npurposes: []\napproval: {names: [], accounts: []}\n");
        var policies = new SitePolicies(PathOf("policy.yaml"), Hub, TimeProvider.System);
        var fault = Assert.ThrowsCode(ErrorCodes.PolicyRefused,
            () => policies.Require(Study(Protocol), "Dr North", "steward", [SiteMetrics.TrainingLoss], 5, null));
        foreach (var field in new[] { "coordinators:", "studies:", "purposes:", "approval.names:", "approval.accounts:", "metrics:",
            "updates.minimumPatients:" })
            Assert.Contains(field, fault.Fault);
    }

    [Fact]
    public void Without_a_policy_nothing_is_allowed_and_a_change_of_it_counts_at_once()
    {
        var (path, study) = (PathOf("policy.yaml"), Study(Protocol));
        var policies = new SitePolicies(path, Hub, TimeProvider.System);
        Assert.Contains(path, policies.GetBlockingReason(study));
        OpenPolicy.Write(path);
        Assert.Null(policies.GetBlockingReason(study));
        File.AppendAllText(path, "smallestCel: 7\n");
        Assert.Contains("smallestCel", policies.GetBlockingReason(study));
        Assert.False(policies.CanTrain(study, Run));
    }

    [Fact]
    public void The_policy_a_site_begins_with_is_one()
    {
        DefaultPolicy.WriteIfMissing(PathOf("policy.yaml"), Hub);
        var policy = new SitePolicies(PathOf("policy.yaml"), Hub, TimeProvider.System).Read();
        Assert.Equal([Hub], policy.Coordinators);
        Assert.Equal(new SitePolicy { Coordinators = [], Studies = [], Purposes = [], Approvers = [], Accounts = [] }.MinPatients,
            policy.MinPatients);
        File.WriteAllText(PathOf("policy.yaml"), "mine");
        DefaultPolicy.WriteIfMissing(PathOf("policy.yaml"), Hub);
        Assert.Equal("mine", File.ReadAllText(PathOf("policy.yaml")));
    }

    private static void Check(string field, IReadOnlyList<string> against)
    {
        if (field.Length == 0)
            Assert.Empty(against);
        else
            Assert.StartsWith(field, Assert.Single(against));
    }

    private static StudyState Study(StudyProtocol protocol)
    {
        protocol = protocol with { Reporting = protocol.Reporting with { MinimumCell = 5 } };
        return new StudyState(ProtocolEncoding.Hash(protocol), protocol,
            new StudyProposed(ProtocolEncoding.Hash(protocol), "", "research on response", SiteMetrics.AskedBy(protocol), "Dr Study"));
    }
}
