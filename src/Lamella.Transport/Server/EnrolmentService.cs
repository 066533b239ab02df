using Google.Protobuf;
using Grpc.Core;

namespace Lamella.Transport;

/// <summary>Enrols sites: the only service that can be called without a certificate.</summary>
internal sealed class EnrolmentService(IEnrolmentHandler enrolment, CallerAuthentication callers, ProgramVersion version)
    : Wire.Enrolment.EnrolmentBase
{
    public override async Task<Wire.CertificateReply> Join(Wire.JoinRequest request, ServerCallContext context)
    {
        try
        {
            ProgramVersion.RequireSameRelease(new ProgramVersion(request.Program), version);
            var certificate = await enrolment.JoinAsync(request.Site, request.Secret.Memory, request.Request.Memory);
            var reply = Reply(certificate);
            (reply.KnownName, reply.Admitted) = (enrolment.FindSiteName(certificate) is not null, enrolment.Find(certificate) is not null);
            return reply;
        }
        catch (LamellaException fault)
        {
            throw WireFaults.ToWire(fault);
        }
    }

    public override async Task<Wire.CertificateReply> Renew(Wire.RenewRequest request, ServerCallContext context)
    {
        var site = callers.RequireSite(context);
        try
        {
            return Reply(await enrolment.RenewAsync(site, request.Request.Memory));
        }
        catch (LamellaException fault)
        {
            throw WireFaults.ToWire(fault);
        }
    }

    private Wire.CertificateReply Reply(System.Security.Cryptography.X509Certificates.X509Certificate2 certificate) =>
        new()
        {
            Certificate = ByteString.CopyFrom(certificate.RawData),
            Federation = enrolment.Federation,
            Authority = ByteString.CopyFrom(enrolment.Authority.RawData),
            LedgerKey = enrolment.LedgerKey
        };
}
