namespace Lamella.Site;

/// <summary>Tests TLS 1.3 and HTTP/2 with the server.</summary>
/// <param name="probe">Connects to the coordinator.</param>
internal sealed class TlsCheck(CoordinatorProbe probe) : IDoctorCheck
{
    public string Name => "tls";

    public string? Prerequisite => "proxy";

    public async Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        var answer = await probe.HandshakeAsync(cancellation);
        return answer.IsHttp2
            ? new HealthFinding(Name, HealthVerdict.Pass, "TLS 1.3, HTTP/2 (ALPN h2).")
            : HealthFinding.Of(Name, HandshakeFaults.Http2Missing(probe.Address));
    }
}
