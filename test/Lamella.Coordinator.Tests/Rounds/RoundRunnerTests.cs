namespace Lamella.Coordinator.Tests;

public class RoundRunnerTests
{
    [Fact]
    public void A_round_with_every_site_is_complete_and_on_record()
    {
        using var federation = new ScriptedFederation { Rounds = 1 };
        var result = federation.Go();
        Assert.Equal(RunStatus.Completed, result.Status);
        var round = Assert.Single(federation.Recorded);
        Assert.Equal(["a", "b", "c"], round.Sites.Select(s => s.Site.Value));
        Assert.All(round.Sites, s => Assert.Equal(ParticipationKind.Contributed, s.Kind));
        Assert.All(round.Sites, s => Assert.True(s.BytesIn > 0 && s.BytesOut > 0));
        Assert.Equal(result.Model, round.ModelSha256);
        Assert.NotEqual(round.BaseModelSha256, round.ModelSha256);
        Assert.Null(federation.Verify().Flaw);
    }

    [Fact]
    public void A_failing_site_is_excluded_with_its_reason_and_the_run_is_degraded_never_a_success()
    {
        using var federation = new ScriptedFederation
        {
            Quorum = new QuorumSpec { Sites = 3 },
            Sites = [new("a", 10), new("b", 20) { Fails = _ => "LML6002" }, new("c", 30), new("d", 40)]
        };
        Assert.Equal(RunStatus.CompletedDegraded, federation.Go().Status);
        Assert.Equal(4, federation.Recorded.Count);
        Assert.Equal("LML6002", Assert.Single(federation.Events().OfType<WorkFailed>()).Code);
        Assert.Equal("b can no longer take part", federation.Events().OfType<AttemptOpened>().Last().Reason);
        Assert.All(federation.Recorded, r => Assert.Equal("is not in attempt 2", r.Sites[1].Reason));
    }

    [Fact]
    public void A_quorum_that_nobody_can_reach_any_more_fails_the_run_and_leaves_the_model_as_it_was()
    {
        using var federation = new ScriptedFederation
        {
            Sites = [new("a", 10), new("b", 20), new("c", 30) { Fails = round => round == 3 ? "LML2005" : null }]
        };
        var result = federation.Go();
        Assert.Equal(RunStatus.Failed, result.Status);
        Assert.Contains("c: LML2005", result.Reason);
        Assert.Equal(2, federation.Recorded.Count);
        Assert.Equal(federation.Recorded[1].ModelSha256, result.Model);
    }

    public static TheoryData<string, string> BadUpdates => new()
    {
        { "cut", "a masked file of this round has" }, { "samples", "21 samples" }, { "base", "another model" }, { "steps", "steps" },
    };

    [Theory]
    [MemberData(nameof(BadUpdates))]
    public void A_malformed_update_is_refused_by_name_and_changes_nothing(string what, string expected)
    {
        var bad = new ScriptedSite("b", 20)
        {
            Sends = bytes => what == "cut" ? bytes[..^4] : bytes,
            Says = r => what switch
            {
                "samples" => r with { Samples = 21 },
                "base" => r with { Base = new string('f', 64) },
                "steps" => r with { Steps = 0 },
                _ => r,
            },
        };
        var quorum = new QuorumSpec { Sites = 3 };
        using var with =
            new ScriptedFederation { Rounds = 2, Quorum = quorum, Sites = [new("a", 10), bad, new("c", 30), new("d", 40)] };
        using var without = new ScriptedFederation
        {
            Rounds = 2,
            Quorum = quorum,
            Sites = [new("a", 10), new("b", 20) { Fails = _ => "LML2005" }, new("c", 30), new("d", 40)]
        };
        var result = with.Go();
        Assert.Equal(ParticipationKind.Excluded, with.Recorded[0].Sites[1].Kind);
        Assert.Contains(expected, Assert.Single(with.Events().OfType<UpdateRejected>()).Reason);
        Assert.Equal(without.Go().Model, result.Model);
    }

    [Fact]
    public void Superseded_updates_and_models_do_not_pile_up()
    {
        using var federation =
            new ScriptedFederation { Rounds = 20, Spec = new FedAdamSpec { Name = "FedAdam", ServerLearningRate = 0.1 } };
        federation.Go();
        Assert.InRange(federation.BlobCount(), 1, 5);
    }
}
