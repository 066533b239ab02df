using Lamella.Protocols;

namespace Lamella.Site.Tests;

public sealed class PrivacyLimitsTests
{
    [Theory]
    [InlineData("", 3, "", "")]
    [InlineData("", 2, "", "")]
    [InlineData("", 2, "privacy={epsilon: 5}", "")]
    [InlineData("updates: {minimumSites: 2}", 2, "", "")]
    [InlineData("updates: {minimumSites: 4}", 5, "quorum.sites=3", "updates.minimumSites")]
    [InlineData("updates: {minimumSites: 3}", 3, "secureAggregation.perturbation=off", "updates.exactSums")]
    [InlineData("updates: {minimumSites: 3, exactSums: true}", 3, "secureAggregation.perturbation=off", "")]
    [InlineData("privacy: {epsilon: 2}", 3, "", "privacy.epsilon")]
    [InlineData("privacy: {epsilon: 2}", 3, "privacy={epsilon: 5}", "privacy.epsilon")]
    [InlineData("", 3, "privacy={epsilon: 12}", "privacy.budget")]
    public void A_policy_demands_sites_perturbation_or_noise_and_its_remedy_works(string keys, int sites, string setting, string refused)
    {
        var policy = PolicyReader.ParseOrThrow(
            $"coordinators: [a]\nstudies: [a]\npurposes: [a]\napproval: {{names: [a], accounts: [a]}}\n{keys}", "policy.yaml");
        string[] settings = setting.Length == 0 ? [] : [setting];

        var objections = PrivacyLimits.Of(policy, Read(sites, settings)).ToList();

        Assert.Equal(refused, string.Concat(objections.Select(o => o.Reason.Split(':')[0])));
        foreach (var objection in objections)
        {
            var pasted = System.Text.RegularExpressions.Regex.Matches(objection.Remedy, @"'[^']+'|\S+=\S+").Select(m => m.Value.Trim('\''));
            Assert.Empty(PrivacyLimits.Of(policy, Read(sites, [.. settings, .. pasted])));
        }
    }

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
