using System.Net;
using System.Security.Cryptography.X509Certificates;
using Google.Protobuf;
using Grpc.Core;

namespace Lamella.Transport;

/// <summary>Gets a site's first certificate, and renews it.</summary>
internal static class SiteEnrolment
{
    /// <summary>
    /// Joins: uses the key from the credential or makes one in the folder, exchanges the code for a certificate, and saves it.
    /// </summary>
    /// <param name="proxy">The hospital's proxy; null: none.</param>
    /// <param name="onSending">Receives the size and SHA-256 of the request before it is sent.</param>
    /// <exception cref="LamellaException">The code is invalid, or the coordinator does not answer.</exception>
    public static async Task<SiteIdentity> JoinAsync(JoinCode code, string folder, IWebProxy? proxy, Action<long, string> onSending,
        CancellationToken cancellation)
    {
        var key = SiteKeyFile.OpenOrMake(folder);
        using var channel = CoordinatorChannel.Of(code, proxy);
        try
        {
            var request = new Wire.JoinRequest
            {
                Program = ProgramVersion.Current.Text,
                Site = code.Site.Value,
                Secret = ByteString.CopyFrom(code.Secret),
                Request = ByteString.CopyFrom(SigningRequest.Make(key, code.Site.Value)),
            };
            ReportSending(onSending, request);
            var reply = await new Wire.Enrolment.EnrolmentClient(channel.Channel).JoinAsync(request, cancellationToken: cancellation);
            var identity = SiteIdentity.Save(
                folder, key, X509CertificateLoader.LoadCertificate(reply.Certificate.Span),
                X509CertificateLoader.LoadCertificate(reply.Authority.Span), code.Address, reply.LedgerKey);
            (identity.JoinedUnderKnownName, identity.JoinedAsAdmitted) = (reply.KnownName, reply.Admitted);
            return identity;
        }
        catch (RpcException fault)
        {
            throw channel.Translate(fault);
        }
    }

    /// <summary>Renews the certificate for the same key, on a connection of its own.</summary>
    public static async Task RenewAsync(SiteIdentity identity, IWebProxy? proxy, Action<long, string> onSending,
        CancellationToken cancellation)
    {
        using var channel = CoordinatorChannel.Of(identity, proxy);
        try
        {
            var request = new Wire.RenewRequest { Request = ByteString.CopyFrom(SigningRequest.Make(identity.Key, identity.Site.Value)) };
            ReportSending(onSending, request);
            var reply = await new Wire.Enrolment.EnrolmentClient(channel.Channel).RenewAsync(request, cancellationToken: cancellation);
            identity.Renew(X509CertificateLoader.LoadCertificate(reply.Certificate.Span));
        }
        catch (RpcException fault)
        {
            throw channel.Translate(fault);
        }
    }

    private static void ReportSending(Action<long, string> onSending, IMessage request)
    {
        var bytes = request.ToByteArray();
        onSending(bytes.Length, Convert.ToHexStringLower(SHA256.HashData(bytes)));
    }
}
