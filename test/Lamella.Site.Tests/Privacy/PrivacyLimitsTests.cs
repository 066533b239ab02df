using System.Text.RegularExpressions;
using Lamella.Protocols;

namespace Lamella.Site.Tests;

public sealed class PrivacyLimitsTests
{
    private const string Agreed = "privacy: {agreement: Agreement of 1 March}\n";

    [Theory]
    [InlineData("", 3, "", "privacy.epsilon")]
    [InlineData("", 1, "", "privacy.epsilon")]
    [InlineData("", 2, "privacy={epsilon: 8}", "")]
    [InlineData("", 3, "privacy={epsilon: 9}", "privacy.epsilon")]
    [InlineData("privacy: {epsilon: 10}", 3, "privacy={epsilon: 9}", "privacy.epsilon")]
    [InlineData("privacy: {epsilon: 2}", 3, "privacy={epsilon: 5}", "privacy.epsilon")]
    [InlineData(Agreed, 2, "", "")]
    [InlineData(Agreed, 3, "privacy={epsilon: 9}", "")]
    [InlineData(Agreed, 3, "privacy={epsilon: 12}", "privacy.budget")]
    [InlineData(Agreed + "updates: {minimumSites: 2}", 2, "", "")]
    [InlineData(Agreed + "updates: {minimumSites: 4}", 5, "quorum.sites=3", "updates.minimumSites")]
    [InlineData(Agreed + "updates: {minimumSites: 3}", 3, "secureAggregation.perturbation=off", "updates.exactSums")]
    [InlineData(Agreed + "updates: {minimumSites: 3, exactSums: true}", 3, "secureAggregation.perturbation=off", "")]
    public void A_policy_demands_sites_perturbation_or_noise_and_its_remedy_works(string keys, int sites, string setting, string refused)
    {
        var policy = PolicyReader.ParseOrThrow(
            $"coordinators: [a]\nstudies: [a]\npurposes: [a]\napproval: {{names: [a], accounts: [a]}}\n{keys}", "policy.yaml");
        string[] settings = setting.Length == 0 ? [] : [setting];

        var objections = Judge(policy, Read(sites, settings)).ToList();

        Assert.Equal(refused, string.Concat(objections.Select(o => o.Reason.Split(':')[0])));
        foreach (var objection in objections)
        {
            var pasted = Regex.Matches(objection.Remedy, @"'[^']+=[^']+'|\S+=\S+").Select(m => m.Value.Trim('\''));
            Assert.Empty(Judge(policy, Read(sites, [.. settings, .. pasted])));
        }
    }

    [Theory]
    [InlineData(new long[] { 60, 1, 1 }, false)]
    [InlineData(new long[] { 4, 500, 5 }, false)]
    [InlineData(new long[] { 5, 5, 5 }, true)]
    [InlineData(new long[] { 1, 10, 10 }, true)]
    public void A_sum_needs_ten_patients_without_its_largest_hospital(long[] hospitals, bool isAllowed) =>
        Assert.Equal(isAllowed, PolicyObjections.CheckSum(StartingPolicy.Agreed, hospitals) is null);

    [Fact]
    public void The_tissue_counts_of_a_private_study_leave_only_under_the_agreement()
    {
        var study = Read(3, ["privacy={epsilon: 8}"]);

        Assert.StartsWith("privacy.agreement", PolicyRules.OfTissue(StartingPolicy.Value, study));
        Assert.Null(PolicyRules.OfTissue(StartingPolicy.Agreed, study));
    }

    private static IEnumerable<Objection> Judge(SitePolicy policy, StudyProtocol study) =>
        PrivacyLimits.OfMasks(policy, study).Append(PrivacyLimits.OfEpsilon(policy, study, study.MainSites[0])).OfType<Objection>();

    private static StudyProtocol Read(int sites, string[] settings)
    {
        var reading = ProtocolReader.Read($$"""
            study: masked
            title: Masked
            seeds: [1]
            sites: [{{string.Join(", ", Enumerable.Range(0, sites).Select(i => $"{{id: h{i}}}"))}}]
            dictionary: [{name: x, type: code, codes: [a, b], knownAt: diagnosis}, {name: y, type: code, codes: [a, b], knownAt: later}]
            task: {kind: binary, outcome: y, positive: a}
            inputs: {clinical: all}
            split: {kind: column}
            model: {head: logistic}
            training: {rounds: 20, roundEpochs: 1, batch: 16, optimiser: {learningRate: 0.1} }
            strategies: [{kind: lbfgs}]
            secureAggregation: {}
            analyses: {version: 2}
            """, settings);
        Assert.Empty(reading.Faults);
        return reading.Protocol!;
    }
}
