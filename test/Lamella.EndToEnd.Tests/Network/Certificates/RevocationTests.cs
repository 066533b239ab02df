using Google.Protobuf;
using Grpc.Core;

namespace Lamella.EndToEnd.Tests;

/// <summary>A revoked site: all its connections are closed, and both sides say why.</summary>
public class RevocationTests
{
    private static readonly TimeSpan Longest = Eventually.Longest;

    [Fact]
    public async Task A_revoked_site_is_cut_off_at_once_and_both_ends_and_the_ledger_say_why()
    {
        // The clocks are stopped, so nothing can wait for the next heartbeat.
        await using var federation = new NetworkFederation { Time = new ManualTime(), SiteTime = new ManualTime() };
        SiteRemoved? told = null;
        federation.OnEvent = e => told = e as SiteRemoved ?? told;
        await federation.StartAsync("alpha", "beta");

        await RevokeAsync(federation, "beta");
        await Eventually.HoldsAsync(() => !federation.HostOf("beta").IsConnected && federation.HostOf("beta").Disconnection is not null);

        var status = await federation.HostOf("beta").GetStatusAsync();
        Assert.False(status.IsConnected);
        Assert.Equal(ErrorCodes.CallerRefused, status.Of("connected").Code);
        Assert.Contains("the key was lost", status.Of("connected").Found);
        var seen = await federation.ViewOfAsync("beta");
        Assert.Equal((false, "the key was lost"), (seen.IsConnected, seen.Removal));
        Assert.Equal((new SiteId("beta"), "the key was lost"), (told!.Site, told.Reason));
        Assert.True((await federation.ViewOfAsync("alpha")).IsConnected);
    }

    [Fact]
    public async Task A_revoked_site_that_starts_again_is_not_let_in_and_a_new_code_lets_it_in()
    {
        await using var federation = new NetworkFederation();
        await federation.StartAsync("beta");
        await RevokeAsync(federation, "beta");
        await federation.StopSiteAsync("beta");
        await federation.StartSiteAsync("beta");
        await Eventually.HoldsAsync(() => federation.HostOf("beta").Disconnection is { Code: ErrorCodes.CallerRefused });
        Assert.Contains("the key was lost", (await federation.ViewOfAsync("beta")).LastRefusal);

        await federation.StopSiteAsync("beta");
        Directory.Delete(federation.PathOf("beta"), recursive: true);
        await federation.StartSiteAsync("beta");
        await federation.UntilUpAsync("beta");
        Assert.Equal((true, null, null),
            await federation.ViewOfAsync("beta") is var view ? (view.IsConnected, view.Removal, view.LastRefusal) : default);
    }

    [Fact]
    public async Task An_upload_that_is_open_ends_with_the_identity_too()
    {
        using var study = new SmallFederation { Training = SmallFederation.Sgd(rounds: 1000, steps: 4) };
        await using var federation = new NetworkFederation(study);
        await federation.BeginAsync();
        RunPhase Phase() => federation.Coordinator.State.RunOf(study.RunId).Phase;

        // Stopped sooner, the site might not have sent its approval and its mask key.
        await Eventually.HoldsAsync(() => federation.Coordinator.State.StudyOf(study.RunId).Attempt is { HasAllKeys: true });
        await federation.StopSiteAsync("beta");
        await Eventually.HoldsAsync(() => Phase() is RunPhase.Collecting or RunPhase.Waiting, otherwise: () => $"{Phase()}");
        using var identity = SiteIdentity.Open(new SiteFolder(federation.PathOf("beta")).Identity);
        using var channel = CoordinatorChannel.Of(identity);
        using var upload = new Transport.Wire.Blobs.BlobsClient(channel.Channel).Upload();
        await upload.RequestStream.WriteAsync(new Transport.Wire.UploadFrame
        {
            Start = new Transport.Wire.UploadStart { Blob = WireMapping.HashToWire(new string('a', 64)), Offset = 0, Length = 100 },
        });
        await upload.RequestStream.WriteAsync(new Transport.Wire.UploadFrame { Data = ByteString.CopyFrom(new byte[10]) });
        await Eventually.HoldsAsync(() => Directory.Exists(federation.PathOf("coordinator", "uploads"))
            && Directory.EnumerateFiles(federation.PathOf("coordinator", "uploads"), "beta.*").Any());
        await RevokeAsync(federation, "beta");
        // The stream is idle: only the coordinator can end it.
        var fault = await Assert.ThrowsAsync<RpcException>(() => upload.ResponseAsync.WaitAsync(Longest));
        Assert.Equal(ErrorCodes.CallerRefused, WireFaults.FromWire(fault)?.Code);
        Assert.Contains("the key was lost", WireFaults.FromWire(fault)!.Fault);
    }

    private static Task<bool> RevokeAsync(NetworkFederation federation, string site) =>
        federation.Coordinator.RevokeAsync(new SiteId(site), "the key was lost");
}
