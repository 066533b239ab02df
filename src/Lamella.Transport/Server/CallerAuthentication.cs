using System.Security.Cryptography.X509Certificates;
using Grpc.Core;
using Microsoft.AspNetCore.Http;

namespace Lamella.Transport;

/// <summary>Identifies callers: checks the certificate of the connection against the ledger at every call.</summary>
internal sealed class CallerAuthentication(IEnrolmentHandler enrolment, ISiteInbox lines, TimeProvider time)
{
    public SiteId RequireSite(ServerCallContext context)
    {
        try
        {
            return Identify(CertificateOf(context.GetHttpContext()));
        }
        catch (LamellaException fault)
        {
            throw WireFaults.ToWire(fault);
        }
    }

    /// <summary>Identifies the site of a long-running call; the caller disposes the guard with the call.</summary>
    /// <param name="refused">Receives the reason when the certificate becomes invalid.</param>
    public CertificateWatch WatchCertificate(ServerCallContext context, Action<LamellaException>? refused = null)
    {
        try
        {
            return WatchCertificate(context.GetHttpContext(), refused, context.CancellationToken);
        }
        catch (LamellaException fault)
        {
            throw WireFaults.ToWire(fault);
        }
    }

    /// <summary>Identifies the site of a long-running request; the caller disposes the guard with the request.</summary>
    /// <exception cref="LamellaException">The certificate is missing or invalid.</exception>
    public CertificateWatch WatchCertificate(HttpContext context, Action<LamellaException>? refused, CancellationToken connection)
    {
        var certificate = CertificateOf(context);
        return new CertificateWatch(Identify(certificate), certificate, Identify, refused, time, connection);
    }

    private static X509Certificate2 CertificateOf(HttpContext context) => context.Connection.ClientCertificate
        ?? throw new LamellaException(ErrorCodes.CallerRefused, "The call has no certificate.",
            "Join the federation first: ./lamella site join FOLDER");

    /// <summary>Identifies a site; the coordinator also reports a rejected certificate of this federation.</summary>
    private SiteId Identify(X509Certificate2 certificate)
    {
        try
        {
            return enrolment.Identify(certificate);
        }
        catch (LamellaException fault)
        {
            if (fault.Code != ErrorCodes.NotAdmitted && enrolment.FindSiteName(certificate) is { } site)
                lines.OnRejected(site, fault);
            throw;
        }
    }
}
