using Lamella.Transport.Wire;

namespace Lamella.EndToEnd.Tests;

/// <summary>A site and a coordinator of different releases refuse each other, and both say which needs the upgrade.</summary>
public class VersionTests
{
    [Theory]
    [InlineData("9.1.0", "The site needs an upgrade")]
    [InlineData("0.6.0", "The coordinator needs an upgrade")]
    public async Task A_site_of_another_release_is_refused_and_connects_by_itself_after_the_upgrade(string coordinator, string fault)
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        (await federation.IdentityOfAsync("beta")).Dispose();
        await federation.StopCoordinatorAsync();
        federation.CoordinatorVersion = new ProgramVersion(coordinator);
        await federation.StartCoordinatorAsync();
        await federation.StartSiteAsync("beta");

        await Eventually.HoldsAsync(() => federation.HostOf("beta").Disconnection is not null);
        var status = await federation.HostOf("beta").GetStatusAsync();
        Assert.False(status.IsConnected);
        Assert.Equal(0, status.Entries);
        Assert.StartsWith($"LML9004 {fault}", status.Of("connected").Describe());
        Assert.Contains("upgrade.md", status.Of("connected").Remedy);
        Assert.StartsWith($"LML9004: {fault}", (await federation.ViewOfAsync("beta")).LastRefusal);
        Assert.Matches("^LML9004 .*beta", (await federation.Coordinator.ShowAsync()).Health.Single(f => f.Check == "versions").Describe());

        // Only the release must be the same.
        await federation.StopCoordinatorAsync();
        federation.CoordinatorVersion = new ProgramVersion($"{Version.Parse(ProgramVersion.Current.Text).ToString(2)}.99");
        await federation.StartCoordinatorAsync();
        await Eventually.HoldsAsync(() => federation.HostOf("beta").IsConnected && federation.Coordinator.Connected.Count == 1);
        Assert.Null((await federation.ViewOfAsync("beta")).LastRefusal);
    }

    [Fact]
    public async Task A_site_of_another_release_cannot_join_and_keeps_its_code()
    {
        await using var federation = new NetworkFederation { CoordinatorVersion = new ProgramVersion("9.1.0") };
        await federation.StartCoordinatorAsync();
        var code = JoinCode.Parse(federation.Coordinator.Invite(new SiteId("beta")).Code);

        await Assert.ThrowsCodeAsync(ErrorCodes.VersionRefused,
            () => SiteEnrolment.JoinAsync(code, federation.PathOf("identity"), null, (_, _) => { }, default), "runs Lamella 9.1");

        var view = await federation.Coordinator.ShowAsync();
        Assert.Empty(view.Waiting);
        Assert.Equal(["beta"], view.Invited);
    }

    [Fact]
    public async Task A_site_leaves_a_coordinator_of_another_release_that_welcomes_it()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        (await federation.IdentityOfAsync("beta")).Dispose();
        await federation.StopCoordinatorAsync();
        await using var hub = await ScriptedCoordinator.StartAsync(CoordinatorFolder.Open(federation.PathOf("coordinator")),
            async (frames, answers) =>
            {
                await frames.MoveNext(CancellationToken.None);
                await answers.WriteAsync(new HubFrame { Welcome = new Welcome { Program = "9.7.0" } });
                while (await frames.MoveNext(CancellationToken.None))
                    Assert.Fail("The site goes on.");
            });
        federation.StartSiteAlone("beta");
        await Eventually.HoldsAsync(() => federation.HostOf("beta").Disconnection is { Code: ErrorCodes.VersionRefused });
        Assert.StartsWith("The site needs an upgrade", federation.HostOf("beta").Disconnection!.Fault);
        Assert.False(federation.HostOf("beta").IsConnected);
    }

    [Fact]
    public void The_version_keeps_its_field_so_that_any_two_releases_can_name_each_other()
    {
        Assert.Equal((3, 6, 2), (Hello.ProgramFieldNumber, JoinRequest.ProgramFieldNumber, Welcome.ProgramFieldNumber));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Large_files_travel_also_through_a_firewall_that_admits_only_http2(bool isHttp2Only)
    {
        using var study = SmallFederation.OfLargeModel();
        var simulated = await study.RunAsync();
        await using var relay = new ShapedRelay(new ConnectionShape { IsHttp2Only = isHttp2Only });
        await using var federation = new NetworkFederation(study).Behind(relay);
        await federation.BeginAsync();
        await federation.EndWithAsync(simulated.Result.Model);

        Assert.Empty((await federation.HostOf("alpha").CheckEgressAsync()).Mismatches);
    }
}
