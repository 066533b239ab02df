using System.Text.RegularExpressions;

namespace Lamella.Site.Tests;

public sealed class BatchRemedyTests
{
    [Theory]
    [InlineData("steps", 10, "training.roundSteps=1")]
    [InlineData("steps", 40, "training.roundSteps=2")]
    [InlineData("steps", 25, "training.roundSteps=3")]
    [InlineData("steps-kinds", 12, "training.roundSteps=50")]
    [InlineData("several", 13, "models.network.training.roundSteps=1")]
    public void The_advised_batch_is_the_same_at_every_hospital_and_passes_at_all(string way, int minPatients, string steps)
    {
        var policy = DefaultPolicy.Starting with { MinPatients = minPatients, MinOwnPatients = null };

        var remedies = ListRemedies(policy, TrainingWays.Of(way, steps));

        var settings = remedies.SelectMany(remedy => Regex.Matches(remedy, @"\S+=\S+")).Select(match => match.Value);
        var setting = Assert.Single(settings.Distinct());
        Assert.All(remedies, remedy => Assert.EndsWith($"Set {setting}", remedy));
        Assert.Empty(ListRemedies(policy, TrainingWays.Of(way, steps, setting)));
    }

    private static List<string> ListRemedies(SitePolicy policy, StudyProtocol protocol)
    {
        var sizes = Enumerable.Range((int)policy.MinPatients, 200);
        var ofHospitals = sizes.SelectMany(patients => PolicyLimits.OfHospital(policy, protocol, new SiteId("north"), patients, 0));
        var objections = PolicyLimits.OfProtocol(policy, protocol).Concat(ofHospitals);
        return [.. objections.Where(one => one.Reason.StartsWith("updates.minimumPatients")).Select(one => one.Remedy)];
    }
}
