using System.Security.Cryptography.X509Certificates;

namespace Lamella.Site;

/// <summary>Checks that the server is the coordinator; detects devices that inspect TLS by the issuer of their certificate.</summary>
/// <param name="probe">Connects to the coordinator.</param>
internal sealed class PinCheck(CoordinatorProbe probe) : IDoctorCheck
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    public string Name => "coordinator";

    public string? Prerequisite => "tls";

    public async Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        var answer = await probe.HandshakeAsync(cancellation);
        var intercepted = HandshakeFaults.Intercepted(probe.Address, answer.Issuer);
        return answer switch
        {
            { IsCoordinator: false } => HealthFinding.Of(Name, intercepted),
            { IsCoordinator: true, HasName: false } => HealthFinding.Of(Name, HandshakeFaults.Renamed(probe.Address, answer.Host)),
            { HasName: false } => new HealthFinding(
                Name, HealthVerdict.Fail, $"The certificate of {probe.Address} is for another host name.",
                "Use the coordinator's address from the join code.", ErrorCodes.TlsIntercepted),
            { IsCoordinator: true } => new HealthFinding(Name, HealthVerdict.Pass,
                "The server's certificate was issued by this federation; there is no TLS inspection."),
            { IsOfThisMachine: true } => new HealthFinding(
                Name, HealthVerdict.Warn, $"This looks like TLS inspection: the certificate of {probe.Address} was issued by "
                    + $"'{answer.Issuer}', which this machine trusts.", intercepted.Remedy, ErrorCodes.TlsIntercepted),
            _ => new HealthFinding(
                Name, HealthVerdict.Warn, "The coordinator's identity is not verified before joining. Certificate issued by "
                    + $"'{answer.Issuer}', key SHA-256 {answer.KeySha256[..16]}.",
                $"'site join' verifies it. If the issuer is a device of the hospital, ask the network team to exclude {probe.Address} from "
                    + "TLS inspection."),
        };
    }

    /// <summary>Throws unless the coordinator of an authority's federation answers at an address, and has its name.</summary>
    internal static async Task RequireCoordinatorAsync(string address, string? proxy, X509Certificate2 authority,
        CancellationToken cancellation)
    {
        try
        {
            var answer = await new CoordinatorProbe(address, proxy is null ? null : new Uri(proxy), authority).HandshakeAsync(cancellation)
                .WaitAsync(Patience, cancellation);
            if (answer.IsCoordinator is not true)
                throw new LamellaException(ErrorCodes.TlsIntercepted,
                    $"The server at {address} is not this site's coordinator: its certificate was issued by '{answer.Issuer}'.",
                    "Check the address, and that the network does not inspect TLS there. Another federation needs a folder of its own.");
            if (!answer.HasName)
                throw HandshakeFaults.Renamed(address, answer.Host);
        }
        catch (TimeoutException fault)
        {
            throw new LamellaException(ErrorCodes.Unreachable, $"The server at {address} does not answer.",
                $"Allow outgoing TCP connections to {address} in the firewall.", fault);
        }
    }
}
