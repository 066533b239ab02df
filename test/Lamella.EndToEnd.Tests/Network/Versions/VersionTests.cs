using Lamella.Transport.Wire;

namespace Lamella.EndToEnd.Tests;

/// <summary>Programs too far apart in age: both ends say so at once, and which of the two is to be upgraded.</summary>
public class VersionTests
{
    [Theory]
    [InlineData(1, 2, true)]
    [InlineData(2, 1, true)]
    [InlineData(1, 2, false)]
    [InlineData(2, 1, false)]
    [InlineData(2, 2, false)]
    public async Task Sites_and_coordinator_of_either_version_end_in_the_same_model(uint coordinator, uint sites, bool isLarge)
    {
        using var study = isLarge ? SmallFederation.OfLargeModel() : new SmallFederation { Training = SmallFederation.Sgd(2, 1) };
        var simulated = await study.RunAsync();
        await using var federation = new NetworkFederation(study)
        {
            CoordinatorVersion = ProtocolVersion.Current with { Highest = coordinator },
            SitesSpeak = ProtocolVersion.Current with { Highest = sites },
        };
        await federation.BeginAsync();
        await federation.EndWithAsync(simulated.Result.Model);

        // Only in version 2 do small files travel without a request. The final model, which the site may be fetching by now, needs one.
        var audit = await federation.HostOf("alpha").CheckEgressAsync();
        Assert.Empty(audit.Mismatches);
        Assert.Equal(coordinator == 1 || sites == 1, audit.Kinds.Any(k => k.Kind == EgressKinds.Request.Name && k.Count > 1));
    }

    [Fact]
    public async Task Behind_a_firewall_that_admits_only_http2_files_travel_as_in_version_1()
    {
        using var study = SmallFederation.OfLargeModel();
        await using var relay = new ShapedRelay(new ConnectionShape { IsHttp2Only = true });
        await using var federation = new NetworkFederation(study).Behind(relay);
        await federation.BeginAsync();
        Assert.Equal(RunStatus.Completed, (await federation.EndAsync()).Status);
    }

    [Fact]
    public async Task A_site_facing_a_newer_hub_says_that_its_own_program_is_to_be_upgraded_and_comes_up_by_itself_once_they_fit()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        (await federation.IdentityOfAsync("beta")).Dispose();
        await federation.StopCoordinatorAsync();
        federation.CoordinatorVersion = new ProtocolVersion(3, 4, "9.1");
        await federation.StartCoordinatorAsync();
        await federation.StartSiteAsync("beta");

        await Eventually.HoldsAsync(() => federation.HostOf("beta").Disconnection is not null);
        var status = await federation.HostOf("beta").GetStatusAsync();
        Assert.False(status.IsConnected);
        Assert.Equal("LML9004", status.Of("connected").Code);
        Assert.EndsWith("Upgrade the program of the site to that of the coordinator, 9.1.", status.Of("connected").Remedy);
        Assert.StartsWith("LML9004", (await federation.ViewOfAsync("beta")).LastRefusal);

        await federation.StopCoordinatorAsync();
        federation.CoordinatorVersion = new ProtocolVersion(1, 3, "9.2");
        await federation.StartCoordinatorAsync();
        await Eventually.HoldsAsync(() => federation.HostOf("beta").IsConnected && federation.Coordinator.Connected.Count == 1);
        Assert.Null((await federation.ViewOfAsync("beta")).LastRefusal);
    }

    [Fact]
    public async Task A_site_with_a_newer_program_is_refused_at_once_and_both_ends_say_that_the_coordinators_is_to_be_upgraded()
    {
        await using var federation = new NetworkFederation { SitesSpeak = new ProtocolVersion(4, 5, "9.9") };
        await federation.StartCoordinatorAsync();
        await federation.StartSiteAsync("beta");

        await Eventually.HoldsAsync(() => federation.HostOf("beta").Disconnection is not null);
        var status = await federation.HostOf("beta").GetStatusAsync();
        Assert.Equal("LML9004", status.Of("connected").Code);
        Assert.EndsWith("Upgrade the program of the coordinator to that of the site, 9.9.", status.Of("connected").Remedy);
        Assert.StartsWith("LML9004", (await federation.ViewOfAsync("beta")).LastRefusal);
        Assert.Empty(federation.Coordinator.Connected);
    }

    [Fact]
    public async Task A_site_does_not_go_on_with_a_hub_that_chose_a_version_it_does_not_speak()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        (await federation.IdentityOfAsync("beta")).Dispose();
        await federation.StopCoordinatorAsync();
        await using var hub = await ScriptedCoordinator.StartAsync(CoordinatorFolder.Open(federation.PathOf("coordinator")),
            async (frames, answers) =>
            {
                await frames.MoveNext(CancellationToken.None);
                await answers.WriteAsync(new HubFrame { Welcome = new Welcome { Protocol = 7, Program = "9.7" } });
                while (await frames.MoveNext(CancellationToken.None))
                    Assert.Fail("The site goes on.");
            });
        federation.StartSiteAlone("beta");
        await Eventually.HoldsAsync(() => federation.HostOf("beta").Disconnection is { Code: ErrorCodes.VersionRefused });
        Assert.Equal("Upgrade the program of the site to that of the coordinator, 9.7.", federation.HostOf("beta").Disconnection!.Remedy);
        Assert.False(federation.HostOf("beta").IsConnected);
    }
}
