using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Lamella.EndToEnd.Tests;

/// <summary>Hospitals behind proxies: those that let TLS through, and those that do not and what the site then says.</summary>
public class ProxyTests
{
    [Theory]
    [InlineData(null)]
    [InlineData("hospital:p@ss:word")]
    public async Task A_study_runs_through_a_proxy_without_and_with_basic_authentication(string? credentials)
    {
        using var study = SmallFederation.OfLargeModel();
        var simulated = await study.RunAsync();
        await using var proxy = new ConnectProxy { Credentials = credentials };
        await using var federation = new NetworkFederation(study) { Proxy = Through(proxy, credentials) };
        await federation.BeginAsync();
        await federation.EndWithAsync(simulated.Result.Model);
        // At least: joining, the stream, and files.
        Assert.True(proxy.Passed.Count >= 3, $"{proxy.Passed.Count}");
        Assert.All(proxy.Passed, d => Assert.Equal(federation.Settings.PublicAddress, d));
    }

    [Fact]
    public async Task Wrong_credentials_have_a_code_when_joining_and_when_running_and_the_coordinator_hears_nothing()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        (await federation.IdentityOfAsync("beta")).Dispose();
        await using var proxy = new ConnectProxy { Credentials = "hospital:right" };
        federation.Proxy = Through(proxy, "hospital:wrong");

        var joining = await Assert.ThrowsAsync<LamellaException>(() => federation.IdentityOfAsync("gamma"));
        federation.StartSiteAlone("beta");
        await Eventually.HoldsAsync(() => federation.HostOf("beta").Disconnection is not null);
        var status = await federation.HostOf("beta").GetStatusAsync();

        Assert.Equal(ErrorCodes.ProxyRefused, joining.Code);
        Assert.Contains("HTTP 407", joining.Fault);
        Assert.Equal("LML9008", status.Of("connected").Code);
        Assert.DoesNotContain("wrong", $"{status.Of("connected")}");
        Assert.Empty(proxy.Passed);
    }

    [Fact]
    public async Task A_proxy_that_forbids_the_destination_has_a_code_and_the_destination_to_ask_for()
    {
        await using var proxy = new ConnectProxy { RejectsEverything = true };
        await using var federation = new NetworkFederation { Proxy = Through(proxy, null) };
        await federation.StartCoordinatorAsync();
        var fault = await Assert.ThrowsCodeAsync(ErrorCodes.ProxyRefused, () => federation.IdentityOfAsync("beta"));
        Assert.Contains("HTTP 403", fault.Fault);
        Assert.Contains($"CONNECT to {federation.Settings.PublicAddress}", fault.Remedy);
    }

    [Fact]
    public async Task A_proxy_that_looks_into_TLS_is_refused_by_name_and_reads_nothing()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        (await federation.IdentityOfAsync("beta")).Dispose();
        using var certificate = InspectionCertificate();
        await using var proxy = new ConnectProxy { InspectionCertificate = certificate };
        federation.Proxy = Through(proxy, null);

        var joining = await Assert.ThrowsAsync<LamellaException>(() => federation.IdentityOfAsync("gamma"));
        federation.StartSiteAlone("beta");
        await Eventually.HoldsAsync(() => federation.HostOf("beta").Disconnection is not null);
        var running = federation.HostOf("beta").Disconnection!;

        Assert.All([joining, running], fault =>
        {
            Assert.Equal(ErrorCodes.TlsIntercepted, fault.Code);
            Assert.Contains("CN=Hospital inspection authority", fault.Fault);
            Assert.Contains(federation.Settings.PublicAddress, fault.Remedy);
        });
        Assert.Equal(0, proxy.BytesSeen);
        Assert.Empty(federation.Coordinator.Connected);
    }

    [Fact]
    public async Task A_server_without_HTTP2_before_the_coordinator_has_a_code_and_words()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        (await federation.IdentityOfAsync("beta")).Dispose();
        await federation.StopCoordinatorAsync();
        await using var old = await ScriptedCoordinator.StartAsync(
            CoordinatorFolder.Open(federation.PathOf("coordinator")), (_, _) => throw new InvalidOperationException("Nobody gets here."),
            HttpProtocols.Http1);
        federation.StartSiteAlone("beta");
        await Eventually.HoldsAsync(() => federation.HostOf("beta").Disconnection is not null);
        var why = federation.HostOf("beta").Disconnection!;
        Assert.True(why.Code == ErrorCodes.Http2Missing, $"{why.InnerException}");
        Assert.Contains(federation.Settings.PublicAddress, why.Fault);
    }

    [Fact]
    public async Task A_server_that_agrees_on_no_protocol_at_all_has_the_same_code()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        using var certificate = ScriptedCoordinator.CertificateOf(CoordinatorFolder.Open(federation.PathOf("coordinator")));
        await using var proxy = new ConnectProxy { InspectionCertificate = certificate, OffersHttp2 = false };
        federation.Proxy = Through(proxy, null);
        var fault = await Assert.ThrowsAsync<LamellaException>(() => federation.IdentityOfAsync("beta"));
        Assert.True(fault.Code == ErrorCodes.Http2Missing, $"{fault.InnerException}");
    }

    private static IWebProxy Through(ConnectProxy proxy, string? credentials)
    {
        var user = credentials is null ? "" : string.Join(':', credentials.Split(':', 2).Select(Uri.EscapeDataString)) + "@";
        return new SiteSettings { Proxy = $"http://{user}127.0.0.1:{proxy.Port}" }.ToProxy()!;
    }

    /// <summary>What a proxy shows that opens TLS: a server's certificate of an authority of the hospital's own.</summary>
    internal static X509Certificate2 InspectionCertificate()
    {
        using var authority = CertificateAuthority.Create("Hospital inspection", TimeProvider.System.GetUtcNow());
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var issued = authority.IssueServer(key, ["127.0.0.1"], TimeProvider.System.GetUtcNow(), TimeSpan.FromDays(1));
        using var whole = issued.CopyWithPrivateKey(key);
        return X509CertificateLoader.LoadPkcs12(whole.Export(X509ContentType.Pkcs12), null);
    }
}
