using System.Net.Sockets;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Lamella.Coordinator;

/// <summary>Says why a message was not sent.</summary>
/// <param name="IsPermanent">Whether the same attempt would fail again.</param>
/// <param name="Advice">What an administrator should check.</param>
internal sealed record MailFailure(string Reason, bool IsPermanent, string Advice)
{
    /// <summary>In SMTP, a reply from 500 is a permanent refusal, and one from 400 a temporary one (RFC 5321, section 4.2.1).</summary>
    private const int FirstPermanentReply = 500;

    /// <returns>Null for a fault that is neither the server's nor the network's.</returns>
    public static MailFailure? Find(Exception fault) => fault switch
    {
        AuthenticationException => new($"it refuses the login: {fault.Message}", !IsTemporary(fault.InnerException),
            "Check the account and its password. Lamella has no OAuth, so Microsoft 365 needs a relay."),
        SmtpCommandException refusal => new($"{(int)refusal.StatusCode} {refusal.Message}", !IsTemporary(refusal), Advise(refusal)),
        ParseException => new(fault.Message, IsPermanent: true, "Correct the recipient's address."),
        SslHandshakeException => new($"its certificate is not trusted, or TLS failed. {fault.Message}", IsPermanent: false,
            "Use the name in the server's certificate. If it has an authority of its own, name that PEM file."),
        NotSupportedException => new(fault.Message, IsPermanent: false,
            "The server must offer STARTTLS. If it offers no login, leave out the account."),
        ServiceNotAuthenticatedException => new($"it wants a login: {fault.Message}", IsPermanent: true,
            "Ask the server's administrator to let this machine send without an account, or name one."),
        SocketException or IOException or TimeoutException or ProtocolException => new(fault.Message, IsPermanent: false,
            "Check the server's name and port, and whether a firewall blocks it."),
        _ => null,
    };

    private static bool IsTemporary(Exception? fault) =>
        fault is SmtpCommandException { StatusCode: < (SmtpStatusCode)FirstPermanentReply };

    private static string Advise(SmtpCommandException refusal) => refusal.ErrorCode == SmtpErrorCode.SenderNotAccepted
        ? "Ask the server's administrator to let this machine send from that address."
        : "Check the recipient's address, and whether the server relays for this machine under the name of its greeting.";
}
