using System.Net;
using Grpc.Core;
using Lamella.Transport.Wire;

namespace Lamella.EndToEnd.Tests;

/// <summary>A join code that somebody else has seen and used first.</summary>
public class StolenCodeTests
{
    private static readonly SiteId Cedar = new("cedar");

    [Fact]
    public async Task A_code_that_somebody_else_used_first_gives_them_nothing_and_the_hospital_joins_with_the_next()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        var coordinator = federation.Coordinator;
        var code = coordinator.Invite(Cedar).Code;

        using var thief = await JoinAsync(federation, "thief", code);
        await Assert.ThrowsCodeAsync(ErrorCodes.JoinRefused, () => JoinAsync(federation, "hospital", code));

        // The thief has a certificate: no line, no ledger, no file, no statement, no other certificate.
        using (var channel = CoordinatorChannel.Of(thief))
        {
            var blobs = new BlobRequests(channel.Http, HttpVersion.Version11);
            var hash = new string('a', 64);
            Func<Task>[] calls =
            [
                async () => await new Transport.Wire.Federation.FederationClient(channel.Channel)
                    .Connect().ResponseStream.MoveNext(CancellationToken.None),
                () => blobs.FindAsync(hash, default),
                async () => await blobs.DownloadAsync(hash, 0, default).ToListAsync(),
                () => blobs.UploadAsync(hash, 0, 0, AsyncEnumerable.Empty<ReadOnlyMemory<byte>>(), default),
                async () => await new Enrolment.EnrolmentClient(channel.Channel).RenewAsync(new RenewRequest()),
            ];
            foreach (var call in calls)
                Assert.Equal(ErrorCodes.NotAdmitted, WireFaults.FromWire(await Assert.ThrowsAsync<RpcException>(call))?.Code);
        }

        Assert.Empty(coordinator.State.Sites);
        Assert.Equal(["cedar"], (await coordinator.ShowAsync()).Waiting);

        // The hospital can read out no words that fit; its next code turns the thief away.
        await Assert.ThrowsCodeAsync(ErrorCodes.NotAdmitted, () => coordinator.AdmitAsync(Cedar, "babab babab babab babab babab babab"));
        using var hospital = await JoinAsync(federation, "hospital", coordinator.Invite(Cedar).Code);
        await Assert.ThrowsCodeAsync(ErrorCodes.NotAdmitted, () => coordinator.AdmitAsync(Cedar, thief.Words));
        await coordinator.AdmitAsync(Cedar, hospital.Words.ToUpperInvariant());
        Assert.Equal(Convert.ToBase64String(hospital.Key.ExportSubjectPublicKeyInfo()), coordinator.State.Sites[Cedar].PublicKey);
        Assert.Equal(ErrorCodes.CallerRefused, WireFaults.FromWire(await Assert.ThrowsAsync<RpcException>(async () =>
        {
            using var channel = CoordinatorChannel.Of(thief);
            await new Transport.Wire.Federation.FederationClient(channel.Channel).Connect().ResponseStream.MoveNext(CancellationToken.None);
        }))?.Code);
    }

    [Fact]
    public async Task A_site_that_waits_is_revoked_and_one_that_would_replace_another_is_rejected_with_a_command_that_works()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        var coordinator = federation.Coordinator;
        using (await JoinAsync(federation, "thief", coordinator.Invite(Cedar).Code))
            Assert.True(await coordinator.RevokeAsync(Cedar, "nobody knows them"));
        Assert.Empty((await coordinator.ShowAsync()).Waiting);
        await Assert.ThrowsCodeAsync(ErrorCodes.RequestRefused, () => coordinator.RevokeAsync(Cedar, "again"));

        using (var hospital = await JoinAsync(federation, "hospital", coordinator.Invite(Cedar).Code))
            await coordinator.AdmitAsync(Cedar, hospital.Words);
        using var another = await JoinAsync(federation, "another", coordinator.Invite(Cedar, replace: true).Code);
        var guess = await Assert.ThrowsAsync<LamellaException>(() => coordinator.AdmitAsync(Cedar, "babab babab babab babab babab babab"));
        Assert.EndsWith("cedar --replace", guess.Remedy);
    }

    [Fact]
    public async Task A_site_that_waits_says_what_to_read_out_and_connects_once_it_is_admitted()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        var beta = new SiteId("beta");
        string words;
        using (var identity = await JoinAsync(federation, "beta", federation.Coordinator.Invite(beta).Code))
            words = identity.Words;
        federation.StartSiteAlone("beta");
        var host = federation.HostOf("beta");
        await Eventually.HoldsAsync(async () => (await host.GetStatusAsync()).Of("connected").Code == ErrorCodes.NotAdmitted);
        var status = await host.GetStatusAsync();
        Assert.Contains(words, status.Of("connected").Remedy);
        Assert.Equal(0, status.Entries);

        await federation.Coordinator.AdmitAsync(beta, words);
        await Eventually.HoldsAsync(() => host.IsConnected);
    }

    private static async Task<SiteIdentity> JoinAsync(NetworkFederation federation, string place, string code)
    {
        var folder = new SiteFolder(federation.PathOf(place));
        using var log = new EgressLog(folder.EgressLog, TimeProvider.System);
        return await EgressGate.JoinAsync(JoinCode.Parse(code), folder.Identity, log, null, CancellationToken.None);
    }
}
