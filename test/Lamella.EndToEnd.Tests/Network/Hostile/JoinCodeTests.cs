using Google.Protobuf;
using Grpc.Core;
using Lamella.Transport.Wire;

namespace Lamella.EndToEnd.Tests;

/// <summary>Join codes that do not count, and names that no site may have.</summary>
[Collection(nameof(HostileGround))]
public class JoinCodeTests(HostileGround ground)
{
    public static TheoryData<string> Names =>
    [
        "", ".", "..", "../coordinator", "alpha/../beta", "/etc/passwd", "alpha\0", "alpha\n", "..\\..\\x", "Alpha", "%2e%2e%2fx", "-x",
        new string('a', 41), new string('a', 8000), "älpha", "@coordinator",
    ];

    [Fact]
    public async Task A_code_counts_once_and_for_its_own_name()
    {
        var code = JoinCode.Parse(ground.Federation.Coordinator.Invite(new SiteId("eve")).Code);
        await ground.WhileOthersWorkAsync(async () =>
        {
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            using var other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            Assert.StartsWith(ErrorCodes.JoinRefused, await JoinAsync("alpha", code.Secret, other));
            Assert.Null(await JoinAsync("eve", code.Secret, key));
            // The answer may have been lost: the same key may ask again.
            Assert.Null(await JoinAsync("eve", code.Secret, key));
            Assert.StartsWith(ErrorCodes.JoinRefused, await JoinAsync("eve", code.Secret, other));
        });
    }

    [Fact]
    public async Task A_code_that_has_expired_does_not_count()
    {
        var time = new ManualTime();
        await using var federation = new NetworkFederation { Time = time };
        await federation.StartCoordinatorAsync();
        var code = JoinCode.Parse(federation.Coordinator.Invite(new SiteId("eve")).Code);
        time.Advance(TimeSpan.FromHours(72.1));
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        Assert.StartsWith(ErrorCodes.JoinRefused, await JoinAsync("eve", code.Secret, key, federation.Settings.PublicAddress));
        Assert.Empty(federation.Coordinator.State.Sites);
    }

    [Fact]
    public async Task No_code_from_before_lets_a_site_in_that_was_turned_out()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        var (coordinator, address) = (federation.Coordinator, federation.Settings.PublicAddress);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var eve = new SiteId("eve");
        var used = JoinCode.Parse(coordinator.Invite(eve).Code);
        Assert.Null(await JoinAsync("eve", used.Secret, key, address));
        await coordinator.AdmitAsync(eve, WordsOf(key, federation));
        await coordinator.RevokeAsync(eve, "stolen");
        Assert.StartsWith(ErrorCodes.JoinRefused, await JoinAsync("eve", used.Secret, key, address));

        // A new code lets the same key wait, and no more than that.
        var unused = JoinCode.Parse(coordinator.Invite(eve).Code);
        Assert.Null(await JoinAsync("eve", unused.Secret, key, address));
        Assert.True(coordinator.State.Sites[eve].IsRemoved);
        unused = JoinCode.Parse(coordinator.Invite(eve, replace: true).Code);
        await coordinator.RevokeAsync(eve, "stolen again");
        Assert.StartsWith(ErrorCodes.JoinRefused, await JoinAsync("eve", unused.Secret, other, address));
        await Assert.ThrowsCodeAsync(ErrorCodes.RequestRefused, () => coordinator.AdmitAsync(eve, WordsOf(key, federation)));
        Assert.True(coordinator.State.Sites[eve].IsRemoved);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_name_that_no_site_may_have_is_refused(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        Assert.StartsWith("LML9002: ", await JoinAsync(name, new byte[16], key));
        Assert.Empty(ground.Federation.Broken);
    }

    private static string WordsOf(ECDsa key, NetworkFederation federation)
    {
        using var authority = CoordinatorFolder.Open(federation.PathOf("coordinator")).OpenAuthority();
        return SixWords.Of(key.ExportSubjectPublicKeyInfo(), authority.Certificate.RawData);
    }

    /// <summary>The refusal, with its code; null when the code was taken.</summary>
    private async Task<string?> JoinAsync(string site, byte[] secret, ECDsa key, string? address = null)
    {
        using var channel = HostileDialling.Channel(address ?? ground.Federation.Settings.PublicAddress, null);
        try
        {
            await new Enrolment.EnrolmentClient(channel).JoinAsync(new JoinRequest
            {
                Program = ProgramVersion.Current.Text,
                Site = site,
                Secret = ByteString.CopyFrom(secret),
                Request = ByteString.CopyFrom(SigningRequest.Make(key, "x")),
            });
            return null;
        }
        catch (RpcException fault)
        {
            return WireFaults.FromWire(fault) is { } told ? $"{told.Code}: {told.Fault}" : $"without a code: {fault.Status}";
        }
    }
}
