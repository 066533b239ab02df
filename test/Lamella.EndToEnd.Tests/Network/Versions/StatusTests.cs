namespace Lamella.EndToEnd.Tests;

/// <summary>What coordinator and site say about each other.</summary>
public sealed class StatusTests : IAsyncDisposable
{
    private readonly NetworkFederation federation = new();

    private string Folder => federation.PathOf("coordinator");

    [Fact]
    public async Task The_coordinator_names_a_connected_site_whose_copy_no_longer_grows()
    {
        var time = new ManualTime();
        await using var watched = new NetworkFederation { Time = time };
        await watched.StartCoordinatorAsync();
        using var identity = await watched.IdentityOfAsync("beta");
        using var line = await RawLine.OpenAsync(identity, Head.Empty);
        await Eventually.HoldsAsync(() => watched.Coordinator.Connected.Count == 1);

        HealthFinding? found = null;
        await Eventually.HoldsAsync(async () =>
        {
            await line.ReportAsync(new SiteReport(identity.Site, Head.Empty, null));
            time.Advance(TimeSpan.FromMinutes(1));
            found = (await watched.Coordinator.ShowAsync()).Health.Single(f => f.Check == "copies");
            return found.Verdict == HealthVerdict.Warn;
        });

        Assert.StartsWith("LML9091 Stopped accepting the ledger: beta", found!.Describe());
    }

    [Fact]
    public async Task A_sites_status_names_its_last_fault()
    {
        await federation.StartAsync("alpha");
        var working = await federation.HostOf("alpha").GetStatusAsync();
        Assert.Equal((null, null, null), (working.WhyDown, working.Stopped, working.LastFault));

        federation.HostOf("alpha").Faults.Report(SiteFaults.Worker, new LamellaException(ErrorCodes.WorkerDied, "It died.", "Wait."));

        Assert.Equal($"{ErrorCodes.WorkerDied}: It died. Wait.", (await federation.HostOf("alpha").GetStatusAsync()).LastFault);
    }

    [Fact]
    public async Task A_command_that_cannot_read_the_running_programs_answer_asks_for_a_restart()
    {
        await federation.StartCoordinatorAsync();
        using var client = CoordinatorVerb.CreateClient(Folder);

        var fault = await Assert.ThrowsAsync<LamellaException>(() => client.GetAsync<SiteStatus>("status", CancellationToken.None));

        Assert.StartsWith("Restart it", fault.Remedy);
    }

    public ValueTask DisposeAsync() => federation.DisposeAsync();
}
