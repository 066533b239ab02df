namespace Lamella.Site.Tests;

/// <summary>A data steward reads her own hospital's risk, and her approval spends no more than she has read.</summary>
public sealed class StewardRiskTests : FolderTests
{
    private static readonly SiteId[] Sites = [.. Enumerable.Range(0, 12).Select(number => new SiteId($"h{number:00}"))];
    private static readonly SiteId Own = Sites[0];

    private readonly LedgerBuilder ledger = new("test", Sites);

    private ConfirmedKeys Keys => new(new SiteFolder(PathOf()));

    /// <summary>The costs are 6/3, 4/1 and 6/1 times that of epsilon 5, whose mu is 1.12.</summary>
    [Theory]
    [InlineData(2, 2, 1, "adds all the noise itself")]
    [InlineData(12, 12, 3, "6 honest hospitals of the 12 in a sum. Confirmed as real: 3, counting this one. If")]
    [InlineData(12, 12, 3, "has epsilon 7.5, at which 62 %")]
    [InlineData(12, 8, 3, "has epsilon 11.5, at which 83 %")]
    [InlineData(12, 12, 1, "has epsilon 14.9, at which 93 %")]
    public void The_guarantee_is_also_stated_for_the_confirmed_hospitals_alone(int named, int quorum, int confirmed, string words)
    {
        var study = Propose("drafted-private", Sites[..named], $"quorum={{sites: {quorum}}}");
        Confirm(Sites[1..confirmed]);

        Assert.Contains(words, Assert.Single(ListConditions(study)).Words);
        Assert.All(["epsilon 5", "at most 44 %", "at most 83 %"], bound => Assert.Contains(bound, Brief(study).Risk.Words));
    }

    [Fact]
    public void A_hospital_that_only_tests_relies_on_its_own_group()
    {
        var external = Sites[..4].Select(site => $"sites.{site}.role=external");
        var study = Propose("drafted-private", Sites, [.. external]);
        Confirm(Sites[4..]);

        Assert.Contains("2 honest hospitals of the 4 in a sum. Confirmed as real: 1", Assert.Single(ListConditions(study)).Words);
    }

    [Theory]
    [InlineData(12, 5, false)]
    [InlineData(12, 6, true)]
    [InlineData(10, 3, false)]
    [InlineData(10, 4, true)]
    public void A_policy_that_counts_confirmed_hospitals_needs_them_for_all_the_noise(int present, int confirmed, bool isAllowed)
    {
        var study = Propose("drafted-private", Sites, "quorum={sites: 8}");
        ledger.Append(new AttemptOpened(study, 1, [.. Sites[..present]], ""));
        Confirm(Sites[..confirmed]);
        var policy = DefaultPolicy.CreateText("hub").Replace("\nupdates:", "\nupdates:\n  confirmedSites: true");
        File.WriteAllText(PathOf(SiteFolder.PolicyName), policy);
        var policies = new SitePolicies(PathOf(SiteFolder.PolicyName), "hub", TimeProvider.System) { Site = Own };

        var reason = policies.GetBlockingReason(ledger.State.Studies[study]);

        Assert.StartsWith(isAllowed ? "none" : "updates.confirmedSites: differential privacy needs the noise of 1 hospital",
            reason ?? "none");
    }

    [Theory]
    [InlineData("drafted-private")]
    [InlineData("private")]
    public void A_second_attempt_with_noise_needs_an_approval_that_names_the_whole_cost(string way)
    {
        var study = Propose(way, Sites[..3], "secureAggregation={attempts: 3}");
        ledger.Append(new AttemptOpened(study, 1, [.. Sites[..3]], ""));
        Assert.Null(AttemptRules.GetUncoveredReason(ledger.State.Studies[study], Own));

        using var key = new MaskKey(SHA256.HashData("own"u8));
        ledger.AppendStatement(Own, (number, seen) => new MaskKeyOffered(Own, number, seen, study, 1, key.PublicKey));
        ledger.Append(new AttemptOpened(study, 2, [.. Sites[..3]], ""));

        Assert.StartsWith("must approve again", AttemptRules.GetUncoveredReason(ledger.State.Studies[study], Own));
        Assert.Contains("In all, the study then has at most epsilon 7.5", ListConditions(study).First().Words);
        Assert.Contains("invented the others, the study has epsilon 11.5", ListConditions(study).Last().Words);
        Assert.All(["7.5 over 2 attempts", "at most 97 %"], bound => Assert.Contains(bound, Brief(study).Risk.Words));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_the_hospital_that_joins_a_repeated_study_reads_that_the_difference_describes_it(bool isUpdate)
    {
        var first = Propose("drafted", Sites[1..4]);
        ledger.Append(new AttemptOpened(first, 1, [.. Sites[1..4]], ""));
        var second = Propose("drafted", Sites[..4], isUpdate ? $"updates='{Readable.Hash(first)}'" : "study=second");

        Assert.Contains("describes this hospital's patients alone", DescribeMembers(second, Own));
        Assert.DoesNotContain("difference", DescribeMembers(second, Sites[1]));
    }

    [Theory]
    [InlineData(6, "about 18 patients of the rarer class, too few for differential privacy")]
    [InlineData(400, "You can ask the researcher for it")]
    [InlineData(null, "Ask for differential privacy only if all hospitals together have")]
    public void Differential_privacy_is_suggested_only_where_the_answers_show_enough_patients(int? positives, string advice)
    {
        var study = Propose("drafted-two", Sites[..3]);
        var protocol = ledger.State.Studies[study].Protocol;
        if (positives is not null)
            Count(StudyQuestion.Of(protocol) with { Study = "asked" }, positives.Value);
        var membership = new MembershipRisk(100, 90, 40) { WorstOutcomes = new OutcomeRisk(95, 60) };
        var situation = Read(study, Own);

        var brief = new StudyBrief(protocol, Own, situation) { Trial = new HospitalTrial(100, null, membership) }.Write();

        Assert.True(brief.IsGrave);
        Assert.Contains(advice, brief.Lines[^1].Words);
        Assert.InRange(situation.Alternative!.Split(' ').Length, 1, 40);
        Assert.Equal([false, true], situation.Protections.Select(choice => choice.IsChosen));
    }

    private void Count(StudyQuestion question, int positives)
    {
        var hash = ProtocolEncoding.HashText(question.Encode());
        var values = question.Predictors.Select(variable => ImmutableArray.Create(new long[1 + variable.Codes.Length]));
        var counts = new QuestionCounts([.. question.Reasons.Select(_ => 0L)], [3 * positives, positives], [.. values]);
        ledger.Append(new QuestionAsked(hash, question.Encode(), "research", "researcher"));
        foreach (var site in question.Sites.Select(spec => spec.Id))
            ledger.AppendStatement(site, (number, seen) => new QuestionAnswered(site, number, seen, hash, "steward", "", counts));
    }

    private string Propose(string way, SiteId[] sites, params string[] settings)
    {
        var named = string.Join(", ", sites.Select(site => $"{{id: {site}}}"));
        return ledger.Propose(TrainingWays.Of(way, [$"sites=[{named}]", .. settings]), sites);
    }

    private void Confirm(SiteId[] sites)
    {
        var keys = sites.ToImmutableSortedDictionary(site => site.Value, site => ledger.State.Sites[site].PublicKey);
        Keys.Replace(new KeyConfirmation("steward", "steward", DateTimeOffset.UnixEpoch, keys));
    }

    private HospitalSituation Read(string study, SiteId site) =>
        new SituationReader(ledger.State, ledger.State.Studies[study], site).Read(Keys);

    private DossierBrief Brief(string study, SiteId? site = null) =>
        new StudyBrief(ledger.State.Studies[study].Protocol, site ?? Own, Read(study, site ?? Own)).Write();

    private string DescribeMembers(string study, SiteId site) =>
        Brief(study, site).Lines.Single(line => line.Name == "What members can learn").Words;

    private IEnumerable<DossierLine> ListConditions(string study) =>
        ledger.State.Studies[study].Protocol.Texts.ListConditions(Own, Read(study, Own));
}
