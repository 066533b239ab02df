namespace Lamella.Site.Tests;

/// <summary>What policies object to in each way of training changes only on purpose.</summary>
public sealed class RecordedObjectionTests
{
    private static readonly SitePolicy Starting = DefaultPolicy.Starting;

    private static readonly (string Name, SitePolicy Policy)[] Policies =
    [
        ("starting", Starting),
        ("two sites", Starting with { MinSites = 2 }),
        ("three sites", Starting with { MinSites = 3 }),
        ("exact sums", Starting with { MinSites = 3, AllowsExactSums = true }),
        ("epsilon", Starting with { MaxEpsilon = 2 }),
        ("budget", Starting with { Budget = 3 }),
        ("no metrics", Starting with { Metrics = [] }),
        ("small files", Starting with { MaxParameters = 1, MaxUpdateBytes = 1, MaxStudyBytes = 1, MaxSeeds = 1 }),
        ("large hospitals", Starting with { MinPatients = 40 }),
    ];

    [Fact]
    public void Policies_object_to_what_is_recorded() => TrainingWays.CompareWithRecord("test/Lamella.Site.Tests/Policy/objections.txt",
        protocol =>
            from named in Policies
            from objection in PolicyLimits.OfProtocol(named.Policy, protocol).Concat(new[] { 3, 12, 70 }.SelectMany(patients =>
                PolicyLimits.OfHospital(named.Policy, protocol, new SiteId("north"), patients, named.Name == "starting" ? patients : 0)))
            select $"{named.Name}: {objection.Reason} | {objection.Remedy}");
}
