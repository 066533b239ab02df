namespace Lamella.Federation.Tests;

public sealed class NormLimitTests
{
    private static readonly SiteId[] Sites = [new("a"), new("b"), new("c")];
    private static readonly StudyProtocol Network = SampleStudy.Of("s", Sites);
    private static readonly StudyProtocol Regression = Network with { Strategies = [new LbfgsSpec { Name = "fit" }] };

    [Theory]
    [InlineData(1.4, false)]
    [InlineData(29, false)]
    [InlineData(140, true)]
    public void A_gradient_is_measured_by_its_hospitals_first_one(double norm, bool isRejected) =>
        Assert.Equal(isRejected, Rejects(Regression, [0.01, 0.02, norm], first: [0.5, 0.6, 3]));

    [Theory]
    [InlineData(60, false)]
    [InlineData(1e6, true)]
    public void A_first_gradient_may_come_from_values_in_another_unit(double norm, bool isRejected) =>
        Assert.Equal(isRejected, Rejects(Regression, [0.5, 0.6, norm]));

    [Theory]
    [InlineData(1, false)]
    [InlineData(11, true)]
    public void An_update_may_stay_as_long_as_all_were_at_first(double norm, bool isRejected) =>
        Assert.Equal(isRejected, Rejects(Network, [0.01, 0.02, norm], first: [1, 1, 5]));

    [Fact]
    public void A_large_hospital_goes_further_only_where_a_round_is_a_pass()
    {
        var passes = Network with { Training = Network.Training with { RoundSteps = 0, RoundEpochs = 1 } };

        Assert.Equal((false, true), (Rejects(passes, [1, 1, 20], lastPatients: 500), Rejects(Network, [1, 1, 20], lastPatients: 500)));
    }

    [Fact]
    public void Hospitals_without_events_are_no_measure() =>
        Assert.False(Rejects(Network with { Task = new SurvivalTask("t", "e") }, [0, 0, 1]));

    private static bool Rejects(StudyProtocol protocol, double[] norms, double[]? first = null, int lastPatients = 20)
    {
        var run = new RunState(new RunId("", protocol.Strategies[0].Name, 1))
        {
            FirstNorms = Sites.Zip(first ?? []).ToImmutableSortedDictionary(s => s.First, s => s.Second),
        };
        var sites = Sites.Zip(norms, (site, norm) => new SiteInRound(site, SiteStage.Accepted, "",
            new UpdateSubmitted(site, 1, Head.Empty, run.Run, 9, "", "", 1, site == Sites[^1] ? lastPatients : 20, 0, 1, norm, null, 0, 0),
                norm));
        var round = new RoundState(9, RoundKind.Training, "", []) { Sites = sites.ToImmutableSortedDictionary(s => s.Site, s => s) };
        return NormLimits.FindOutliers(protocol, run, round) is not null;
    }
}
